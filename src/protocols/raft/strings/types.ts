/**
 * All that must be said about Raft, in every language. The keys are unions taken from the code, so a rule, property, note,
 * scenario or setting without words does not compile, and neither do words that ask a note for a term that it has not.
 */
import type { PropertyParams } from '#protocols/raft/verify/properties.ts';
import type { RaftRule } from '#protocols/raft/verify/rules.ts';
import type { ScenarioId } from '#protocols/raft/scenarios/scenarios.ts';
import type { NoteParams } from '#protocols/raft/node/notes.ts';
import type { RAFT_SETTINGS, RaftSetting } from '#protocols/raft/node/settings.ts';
import type { RaftTimer } from '#protocols/raft/node/state.ts';
import type { ValueOf, StringsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { englishView } from './en-view.ts';

export type RaftStrings = StringsOf<{
  rules: RaftRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: RaftSetting;
  values: ValueOf<typeof RAFT_SETTINGS>;
  timers: RaftTimer;
  view: ViewStrings;
}>;

/** What the view says beside a node, on a message and in the panels: every language has what English has. */
export type ViewStrings = typeof englishView;
