import type { NodeId } from '#model/protocol.ts';
import { ballotLabel, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const ballot = (number: Ballot): string => `编号 ${ballotLabel(number)}`;

export const inBallot = (number: Ballot): string => (number === 0 ? '无编号' : ballot(number));

export const PHASE_NAMES = {
  prepare: 'Prepare (1a)',
  promise: 'Promise (1b)',
  accept: 'Accept (2a)',
  accepted: 'Accepted (2b)',
  rejected: '被拒绝',
  preempted: '被抢占',
  chosen: '选定',
  learn: '获知',
};

export const WHY_BALLOT =
  '提案编号由一个数字和 Proposer 的名字组成，所以不同 Proposer 的编号不会相同。比较编号时先比数字，再比名字。';

export function didNotWait(node: NodeId, voters: readonly NodeId[], vote: string): string {
  return zh`${nodeList(voters)} 的承诺报告了 ${vote}，但 ${node} 已凑齐 Quorum，没有等它送达。`;
}
