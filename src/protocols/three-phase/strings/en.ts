/** English for three-phase commit. */
import { asTyped } from '#protocols/kit/strings/texts.ts';
import { clientEnglish } from '#protocols/client/strings/en.ts';
import { nameOf } from '#protocols/transactions/node/placement.ts';
import { englishNotes } from './en-notes.ts';
import { englishProperties, englishScenarios, englishRules, englishSettings } from './en-texts.ts';
import { englishView } from './en-view.ts';
import type { ThreePhaseStrings } from './types.ts';

export const english: ThreePhaseStrings = {
  name: 'Three-phase commit',
  epoch: 'transaction',
  epochText: nameOf,
  slotText: nameOf,
  promise:
    'A transaction is committed by all sites or by none, and a crash does not block the others, as long as every silent site has crashed.',
  survives: [
    'a crash of the coordinator at any point: the others elect a new one and decide',
    'crashes of all sites but one; after a crash of all, the sites decide when the last to fail is back',
    'with quorums (variants quorum and e3pc): partitions, lost and late messages; at most one side decides, and the other waits',
  ],
  fails: [
    'partitions, lost or late messages and long pauses without quorums: sites can decide differently',
    'with quorums: sites without enough votes are blocked',
  ],
  rules: englishRules,
  properties: englishProperties,
  notes: englishNotes,
  scenarios: englishScenarios,
  settings: englishSettings,
  values: asTyped('termination', 'naive', 'quorum', 'e3pc', 'votes'),
  timers: { wait: 'timeout' },
  client: clientEnglish,
  view: englishView,
};
