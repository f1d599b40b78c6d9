import type { diagnosisStrings } from '#checks/verify/raft/strings/en.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof diagnosisStrings>('raftDiagnosis', {
  at: (millis, event, what) => zh`在 ${millis} ms（事件 ${event}），${what}`,
  silent: '这次运行中，节点之间没有发送过任何消息。',
  noLeader: '这次运行中，没有节点当选 Leader。',
  oneLeader: (node, term) => zh`这次运行中，只有 ${node} 在任期 ${term} 当选过 Leader。`,
  leaders: (count, node, term) => zh`这次运行中共选出过 ${count} 次 Leader，最后一次是任期 ${term} 的 ${node}。`,
  nothingApplied: '没有节点应用过条目。',
  applied: (index) => zh`各节点应用过的最大索引是 ${index}。`,
  openTheRun: '实验室无法确定原因。请打开运行，找出最早不符合规则的那一步。',
  missing: (names) => `如果能找到这些名称，还可以检查更多规则：${names.join('、')}。`,
  deviations: {
    ignoredTerm: (node, type, term, own) =>
      zh`${node} 收到了任期 ${term} 的 ${type}，却仍停留在任期 ${own}。无论请求还是响应，只要任期更高，节点就要成为该任期的 Follower（§5.1）。`,
    stayedLeader: (node, term) =>
      zh`${node} 进入了任期 ${term}，却仍是 Leader。发现更高的任期后，节点要成为 Follower（§5.1）。`,
    stayedCandidate: (node, leader, term) =>
      zh`${node} 收到了任期 ${term} 的 Leader ${leader} 的消息，却仍是 Candidate。即使任期相同，Candidate 也要跟随 Leader（§5.2）。`,
    noTimer: (node) => zh`${node} 不是 Leader，却没有选举定时器。Follower 和 Candidate 始终需要这个定时器。`,
    fixedTimeout: (node, millis) =>
      zh`${node} 把选举超时设为恰好 ${millis} ms，这次运行中的其他选举超时也都一样。超时必须是随机的，否则选票可能反复被瓜分（§5.2）。`,
    heartbeatWithoutRestart: (node, leader) =>
      zh`${node} 收到了现任 Leader ${leader} 的 AppendEntries，却没有重置选举定时器。无论日志是否匹配，都要重置。`,
    voteWithoutRestart: (node, candidate) =>
      zh`${node} 投票给了 ${candidate}，却没有重置选举定时器。投票之后，要给 Candidate 留出当选的时间。`,
    restartForOldLeader: (node, term, own) =>
      zh`${node} 已在任期 ${own}，却因任期 ${term} 的 AppendEntries 重置了选举定时器。只有现任 Leader 的心跳才算数。`,
    restartForRefusal: (node, candidate) =>
      zh`${node} 拒绝投票给 ${candidate}，却重置了选举定时器。同意投票时才重置；拒绝投票，或者只是发现了更高的任期时，不要重置。`,
    lateHeartbeat: (node, millis) =>
      zh`${node} 当选 Leader，之后 ${millis} ms 内没有发送任何消息。新 Leader 要立即发送心跳（§5.2）。`,
    voteInOldTerm: (node, candidate, term, own) =>
      zh`${node} 已在任期 ${own}，却同意了 ${candidate} 在任期 ${term} 的拉票。旧任期的请求都要拒绝（§5.1）。`,
    votedTwice: (node, second, first, term) =>
      zh`${node} 在任期 ${term} 已投票给 ${first}，却又投给了 ${second}。节点在每个任期最多投票给一个 Candidate。`,
    outdatedCandidate: (node, candidate, theirs, own) =>
      zh`${node} 日志中的任期是 ${own}，却投票给了日志为 ${theirs} 的 ${candidate}。Candidate 最后一个条目的任期更低，或者任期相同而日志更短时，要拒绝它（§5.4.1）。`,
    keptVote: (node, term, earlier) =>
      zh`${node} 进入任期 ${term} 并拒绝投票，此时 votedFor 仍是 ${earlier}。进入更高的任期时，要清空 votedFor。`,
    refusedAgain: (node, candidate, term) =>
      zh`${node} 在任期 ${term} 已投票给 ${candidate}，这次却拒绝了它。重复的请求也要同意，因为第一次的响应可能已经丢失。`,
    clearedVote: (node, candidate, term) =>
      zh`${node} 清除了投给 ${candidate} 的记录，任期却仍是 ${term}。只在任期改变时清空 votedFor。`,
    noOwnVote: (node, term) =>
      zh`${node} 在任期 ${term} 拉票，却没有把 votedFor 设为自己。Candidate 必须记下自己的那一票。`,
    tooFewVotes: (node, term, votes, servers) =>
      zh`${node} 当选任期 ${term} 的 Leader，但算上自己，它只得到 ${servers} 票中的 ${votes} 票。当选需要过半数。每个节点只能算一次，而且必须是在本任期同意投票的节点。`,
    obeyedOldLeader: (node, term, own) =>
      zh`${node} 已在任期 ${own}，却接受了任期 ${term} 的 AppendEntries。旧任期的请求都要拒绝（§5.1）。`,
    acceptedMismatch: (node, index, term, log) =>
      zh`${node} 接受的 AppendEntries 要求条目 ${index} 的任期是 ${term}，但它日志中的任期是 ${log}。无论消息是否带有条目，都要检查 prevLogIndex 和 prevLogTerm（§5.3）。`,
    wrongLog: (node, before, after, expected) =>
      zh`${node} 接受 AppendEntries 后，日志中的任期从 ${before} 变成了 ${after}，而正确结果是 ${expected}。只删除从第一处冲突到末尾的条目，再追加自己缺少的条目（§5.3）。`,
    committedUnmatched: (node, index, matched) =>
      zh`${node} 应用了自己的条目 ${index}，但它与 Leader 的不同。这条消息只能证明日志匹配到索引 ${matched}。最多只能提交到 prevLogIndex + entries.length。`,
    acknowledgedUnmatched: (node, index, matched) =>
      zh`${node} 确认了索引 ${index}，但这条消息只能证明日志匹配到索引 ${matched}。只确认到 prevLogIndex + entries.length。`,
    aheadOfLeader: (node, index, limit) =>
      zh`leaderCommit 是 ${limit}，${node} 却应用了条目 ${index}。Follower 的提交不能超过 Leader。`,
    tooFewCopies: (node, index, copies, servers) =>
      zh`${node} 提交了条目 ${index}，但 ${servers} 个节点中只有 ${copies} 个保存过它。必须过半数才行，而且 Follower 只有在本任期确认过的条目才算数。`,
    committedOldTerm: (node, index, term, own) =>
      zh`${node} 提交了任期 ${term} 的条目 ${index}，但它当前的任期 ${own} 还没有条目到达多数派。只有当前任期的条目，才能凭副本数提交（§5.4.2）。`,
    neverBackedUp: (node, follower, index, times) =>
      zh`${follower} 已连续 ${times} 次拒绝 ${node} 的 AppendEntries，而 prevLogIndex 始终是 ${index}。被拒绝后，要减小 nextIndex 再重试（§5.3）。`,
    resentEntries: (node, follower, index, times) =>
      zh`${follower} 已连续 ${times} 次确认 ${node} 发来的索引 ${index} 之后的条目。复制成功后，要更新 nextIndex（§5.3）。`,
    neverApplied: (node, index, other) =>
      zh`${node} 应用了条目 ${index}，但 ${other} 始终没有应用任何条目。Follower 也要根据 leaderCommit 提交并应用条目。`,
    repliedEarly: (node, client, index) =>
      zh`${node} 回复了 ${client}，但它的请求（条目 ${index}）还没有被任何节点应用。条目提交并应用之后才能回复。`,
    readTooEarly: (node, client, own, needed) =>
      zh`${node} 回复 ${client} 的读请求时，日志只应用到索引 ${own}，而条目 ${needed} 在读请求到达之前就已提交。要么把读请求写入日志，要么先提交一个本任期的条目，并确认自己仍是 Leader（§8）。`,
    redirectedPending: (node, client, index) =>
      zh`${node} 重定向了 ${client} 的请求，但它已是日志中的条目 ${index}。客户端重新发送后，这个请求在日志中出现了两次。仍可能被提交的请求不能重定向。`,
    voteBeforePersist: (node, candidate) =>
      zh`${node} 把选票发给 ${candidate} 后崩溃，而磁盘上没有这次投票。先调用 node.persist()，再发出选票。`,
    acknowledgedBeforePersist: (node, index) =>
      zh`${node} 确认条目 ${index} 后崩溃，而磁盘上没有这个条目。先调用 node.persist()，再确认条目。`,
    forgot: (node, field, is, was) =>
      zh`${node} 重启后 ${field} = ${is}，而不是 ${was}。这个字段必须列在 persistent 中，每次修改后都要先调用 node.persist()，再发送消息。`,
  },
});
