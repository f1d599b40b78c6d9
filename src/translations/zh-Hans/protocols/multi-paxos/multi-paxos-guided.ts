import { translate } from '#model/translation.ts';
import type { multiPaxosGuidedStrings } from '#protocols/multi-paxos/strings/guided.ts';

export const table = translate<typeof multiPaxosGuidedStrings>('multi-paxos-guided', {
  candidate: 'Candidate',
  prepare: '请承诺',
  promise: '我承诺',
  voted: '已投票',
  decided: '已决定',
  noOp: 'no-op',
  catchUp: '我漏了什么？',
});
