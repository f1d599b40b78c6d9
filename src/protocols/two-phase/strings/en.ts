/** English for two-phase commit. */
import { asTyped } from '#protocols/kit/strings/texts.ts';
import { clientEnglish } from '#protocols/client/strings/en.ts';
import { nameOf } from '#protocols/transactions/node/placement.ts';
import { englishNotes } from './en-notes.ts';
import { englishProperties, englishScenarios, englishRules, englishSettings } from './en-texts.ts';
import { englishView } from './en-view.ts';
import type { TwoPhaseStrings } from './types.ts';

export const english: TwoPhaseStrings = {
  name: 'Two-phase commit',
  epoch: 'transaction',
  epochText: nameOf,
  promise: 'A transaction over several servers is committed by all of them or by none.',
  survives: [
    'crashes and power failures of any server, as long as it returns with its disk',
    'messages that are lost, duplicated, late or out of order',
    'participants that cannot do their work: one no vote aborts the transaction everywhere',
    'with Paxos Commit: a coordinator that never returns, as long as a majority of the acceptors is up',
  ],
  fails: [
    'a coordinator that fails after the votes blocks the participants, with their keys locked, until it returns',
    'one participant that does not answer aborts every transaction that needs it',
    'an operator who decides for a blocked participant may be wrong, and the data has to be repaired by hand',
  ],
  rules: englishRules,
  properties: englishProperties,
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
  },
  client: { ...clientEnglish, statuses: { ...clientEnglish.statuses, redirect: 'redirected', refused: 'aborted' } },
  view: englishView,
};
