/**
 * All that must be said about Multi-Paxos, in every language. The keys are unions taken from the code, so a rule, property,
 * note, scenario or setting without words does not compile, and neither do words that ask a note for a term that it has not.
 */
import type { PropertyParams } from '#protocols/multi-paxos/verify/properties.ts';
import type { ScenarioId } from '#protocols/multi-paxos/scenarios/scenarios.ts';
import type { NoteParams } from '#protocols/multi-paxos/node/notes.ts';
import type { MULTI_PAXOS_SETTINGS, MultiPaxosSetting } from '#protocols/multi-paxos/node/settings.ts';
import type { MultiPaxosRule } from '#protocols/multi-paxos/verify/rules.ts';
import type { MultiPaxosTimer } from '#protocols/multi-paxos/node/state.ts';
import type { ValueOf, StringsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { englishView } from './en-view.ts';

export type MultiPaxosStrings = StringsOf<{
  rules: MultiPaxosRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: MultiPaxosSetting;
  values: ValueOf<typeof MULTI_PAXOS_SETTINGS>;
  timers: MultiPaxosTimer;
  view: ViewStrings;
}>;

/** What the view says beside a node, on a message and in the panels: whatever English says. Ballots come as text. */
export type ViewStrings = typeof englishView;
