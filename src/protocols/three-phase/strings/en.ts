/** English strings for three-phase commit. */
import { defineStrings } from '#model/language.ts';
import { asTyped } from '#protocols/shared/kit/strings/texts.ts';
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import { nameOf } from '#protocols/shared/transactions/node/placement.ts';
import type { StringsOf, ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import type { NoteParams } from '#protocols/three-phase/node/notes.ts';
import type { ThreePhaseRule } from '#protocols/three-phase/node/rules.ts';
import type { THREE_PHASE_SETTINGS, ThreePhaseSetting } from '#protocols/three-phase/node/settings.ts';
import type { SiteTimer } from '#protocols/three-phase/node/state.ts';
import type { ScenarioId } from '#protocols/three-phase/scenarios/scenarios.ts';
import type { PropertyParams } from '#protocols/three-phase/verify/properties.ts';
import { englishNotes } from './en-notes.ts';
import { englishProperties, englishScenarios, englishRules, englishSettings } from './en-texts.ts';
import { englishView, type ViewStrings } from './en-view.ts';

export type ThreePhaseStrings = StringsOf<{
  rules: ThreePhaseRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: ThreePhaseSetting;
  values: ValueOf<typeof THREE_PHASE_SETTINGS>;
  timers: SiteTimer;
  view: ViewStrings;
}>;

const english: ThreePhaseStrings = {
  name: 'Three-phase commit',
  epoch: 'transaction',
  searchEpoch: 'rank',
  epochText: nameOf,
  slotText: nameOf,
  promise:
    'Either all sites commit a transaction or none does, and a crash does not block the others, provided that every silent site has really crashed.',
  survives: [
    'a crash of the coordinator at any point: the others elect a new one and decide',
    'crashes of all sites but one; if all sites crash, they decide once the recovered sites can tell that the last one to fail is among them',
    'with quorums (variants quorum and e3pc): partitions, lost and late messages; at most one side decides, and the other waits',
  ],
  fails: [
    'without quorums: partitions, lost or late messages and long pauses can make sites decide differently',
    'with quorums: sites that cannot reach a quorum are blocked',
    'a new coordinator only finishes transactions in progress: new ones need the original coordinator and all their participants',
  ],
  rules: englishRules,
  properties: englishProperties,
  conditions: {
    'no-quorum': () => 'without a reachable quorum, or while a recovering site cannot learn the decision',
    'false-suspicion': () => 'after a site was wrongly assumed to have crashed',
    quorums: () => 'to a variant with quorums',
    'no-quorums': () => 'to a variant without quorums',
  },
  notes: englishNotes,
  scenarios: englishScenarios,
  settings: englishSettings,
  values: asTyped('termination', 'naive', 'quorum', 'e3pc', 'votes'),
  timers: { wait: 'timeout', recovery: 'recovery', wake: 'resume waiting transactions' },
  client: clientEnglish,
  view: englishView,
};

export const threePhaseStrings = defineStrings('threePhase', english);
