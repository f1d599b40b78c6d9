import { translate } from '#model/translation.ts';
import type { raftGlossary } from '#protocols/raft/strings/glossary.ts';
import { commonChinese as common, glossary } from '#translations/zh-Hans/protocols/shared/kit/zh-glossary.ts';

export const table = translate<typeof raftGlossary>(
  'raftGlossary',
  glossary({
    ...common.leaders,
    '任期, currentTerm':
      '一段带编号的时期，其间最多只有一个 Leader。每次选举都会开始新的任期；节点发现更高的任期，就会进入该任期。',
    ...common.elections,
    '投票, 选票, votedFor':
      '每个节点在一个任期内只投票给一个 Candidate。投票记录保存在磁盘上，所以崩溃之后也不会再投一次。',
    ...common.quorum,
    ...common.logs,
    '提交, 已提交, commitIndex':
      '多数派保存了某个条目，并且在该位置或之后保存了 Leader 当前任期的条目，这个条目就算已提交。已提交的条目永远不会丢失。',
    '[已应用], lastApplied': '节点执行过的最后一条日志条目的索引。',
    '[已匹配], matchIndex': '已知 Follower 的日志与 Leader 一致的最大索引。',
    '[下一条], nextIndex': 'Leader 接下来要发给这个 Follower 的条目。',
    '[模式]': 'Leader 发送条目的方式：日志匹配之前每次只发一条消息，匹配之后一次发多条，或者发送快照。',
    Learner: '学习者。它接收日志但不投票，例如正在追赶进度的节点。',
    '投票成员, 成员, 成员配置': '计入多数派的节点。变更成员要通过一种特殊的日志条目。',
    '联合共识, 联合配置': '成员变更的一个阶段。在此期间，做决定需要新、旧两组投票成员各自的多数派同意。',
    'ReadIndex, read-index': '一种读取方式：Leader 先向多数派确认自己仍是 Leader，再处理读请求，不写日志。',
    ...common.clients,
    ...common.disks,
  }),
);
