/** English strings for two-phase commit. */
import { defineStrings } from '#model/language.ts';
import { asTyped } from '#protocols/shared/kit/strings/texts.ts';
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import { nameOf } from '#protocols/shared/transactions/node/placement.ts';
import type { StringsOf, ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import type { NoteParams } from '#protocols/two-phase/node/notes.ts';
import type { TwoPhaseRule } from '#protocols/two-phase/node/rules.ts';
import type { TWO_PHASE_SETTINGS, TwoPhaseSetting } from '#protocols/two-phase/node/settings.ts';
import type { BatchTimer, TimerKind } from '#protocols/two-phase/node/state.ts';
import type { ScenarioId } from '#protocols/two-phase/scenarios/scenarios.ts';
import type { PropertyParams } from '#protocols/two-phase/verify/properties.ts';
import { englishNotes } from './en-notes.ts';
import { englishProperties, englishScenarios, englishRules, englishSettings } from './en-texts.ts';
import { englishView, type ViewStrings } from './en-view.ts';

export type TwoPhaseStrings = StringsOf<{
  rules: TwoPhaseRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: TwoPhaseSetting;
  values: ValueOf<typeof TWO_PHASE_SETTINGS>;
  timers: TimerKind | BatchTimer;
  view: ViewStrings;
}>;

const english: TwoPhaseStrings = {
  name: 'Two-phase commit',
  epoch: 'transaction',
  searchEpoch: 'ballot',
  epochText: nameOf,
  promise: 'A transaction that spans several servers commits on all of them or on none.',
  survives: [
    'crashes and power failures of any server, as long as it restarts with its disk intact',
    'messages that are lost, duplicated, late or out of order',
    'participants that cannot do their work: one no vote aborts the transaction everywhere',
    'with Paxos Commit: a coordinator that never recovers, as long as a majority of the acceptors is up',
  ],
  fails: [
    'a coordinator that fails after the votes blocks the participants, with their keys locked, until it recovers',
    'a single unresponsive participant aborts every transaction that needs it',
    'an operator who decides for a blocked participant may guess wrong, and the data must then be repaired manually',
    'Paxos Commit only finishes a failed coordinator’s transactions: new ones need another coordinator, and by default there is none',
    'a network so slow that the votes outlast the coordinator’s timeout aborts every transaction',
  ],
  rules: englishRules,
  properties: englishProperties,
  conditions: { 'decision-unreachable': () => 'while no reachable server knows the decision' },
  notes: englishNotes,
  scenarios: englishScenarios,
  settings: englishSettings,
  values: asTyped('nothing', 'abort', 'commit'),
  timers: {
    votes: 'vote timeout',
    resend: 'resend',
    prepare: 'PREPARE timeout',
    decision: 'decision timeout',
    locks: 'lock timeout',
    recovery: 'recovery',
    wake: 'resume waiting transactions',
  },
  client: { ...clientEnglish, statuses: { ...clientEnglish.statuses, redirect: 'redirected', refused: 'aborted' } },
  view: englishView,
};

export const twoPhaseStrings = defineStrings('twoPhase', english);
