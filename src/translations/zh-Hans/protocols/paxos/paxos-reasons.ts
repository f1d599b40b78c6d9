import { translate } from '#model/translation.ts';
import type { paxosReasonStrings } from '#protocols/paxos/strings/en-reasons.ts';

export const table = translate<typeof paxosReasonStrings>('paxos-reasons', {
  free: '已选定的值得到了一个 Quorum 的投票，与之相交的承诺 Quorum 必然会报告投票。',
  forced: 'Proposer 采用报告中编号最高的值。尚未送达的承诺不算数。',
  promise: '更高编号的 Proposer 依赖已报告给它的投票，所以不能再在更低的编号中投票。',
});
