import { translate } from '#model/translation.ts';
import type { multiPaxosStageStrings } from '#protocols/multi-paxos/strings/stage.ts';

export const table = translate<typeof multiPaxosStageStrings>('multi-paxos-stage', {
  candidate: 'Candidate',
  prepare: '请承诺',
  promise: '我承诺',
  voted: '已投票',
  decided: '已决定',
  noOp: 'no-op',
  catchUp: '我漏了什么？',
});
