/** Followers that have lost entries after acknowledging them. A leader never goes back below its matchIndex (figure 3.1). */
import type { NodeId } from '#model/protocol.ts';
import { termAt } from '#protocols/raft/node/log.ts';
import { ruleOn } from '#protocols/raft/node/rules.ts';
import { memoryOf, type RaftWorld } from '#protocols/raft/verify/records.ts';

export function isStuck({ nodes }: RaftWorld, follower: NodeId, leader: NodeId): boolean {
  const [own, led] = [memoryOf(nodes[follower]), memoryOf(nodes[leader])];
  const matchIndex = led?.leading?.peers[follower]?.matchIndex;
  if (own === null || led === null || matchIndex === undefined) return false;
  if (own.currentTerm > led.currentTerm || !ruleOn(led.env, 'ignore-stale-refusals')) return false;
  // Once the leader has compacted the next entry, it sends its snapshot.
  if (matchIndex < Math.max(led.log.base, own.log.base)) return false;
  const term = termAt(own.log, matchIndex);
  return term === null || (term !== termAt(led.log, matchIndex) && ruleOn(led.env, 'prev-log-check'));
}
