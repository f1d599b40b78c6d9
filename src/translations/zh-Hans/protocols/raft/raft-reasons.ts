import { translate } from '#model/translation.ts';
import type { raftReasonStrings } from '#protocols/raft/strings/en-reasons.ts';

export const table = translate<typeof raftReasonStrings>('raft-reasons', {
  election: 'Leader 的心跳会重置选举计时器。每个任期最多一个 Leader，所以想当 Leader 就必须赢得新的任期。',
  logMatching: '只有新条目之前的日志与 Leader 匹配，Follower 才会接受，因此两份日志到此为止完全一致。',
  commitIndex: '只有 Leader 统计副本数。Follower 从它的下一条 AppendEntries 得知哪些条目已提交。',
});
