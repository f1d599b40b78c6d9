/**
 * All that must be said about Paxos, in every language. The keys are unions taken from the code, so a rule, property, note,
 * scenario or setting without words does not compile, and neither do words that ask a note for a term that it has not.
 */
import type { PropertyParams } from '#protocols/paxos/verify/properties.ts';
import type { PaxosRule } from '#protocols/paxos/verify/rules.ts';
import type { ScenarioId } from '#protocols/paxos/scenarios/scenarios.ts';
import type { NoteParams } from '#protocols/paxos/node/notes.ts';
import type { PAXOS_SETTINGS, PaxosSetting } from '#protocols/paxos/node/settings.ts';
import type { PaxosTimer } from '#protocols/paxos/node/state.ts';
import type { ValueOf, StringsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { englishView } from './en-view.ts';

export type PaxosStrings = StringsOf<{
  rules: PaxosRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: PaxosSetting;
  values: ValueOf<typeof PAXOS_SETTINGS>;
  timers: PaxosTimer;
  view: ViewStrings;
}>;

/** What the view says beside a node, on a message and in the panels: whatever English says. */
export type ViewStrings = typeof englishView;
