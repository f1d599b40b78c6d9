import type { trackTestStrings } from '#protocols/own/track/strings/en.ts';
import { translate } from '#model/translation.ts';

const tornVote = (point: number) => ({
  title: `节点在投票中途崩溃（${point}/4）`,
  story: 'n2 在给 n1 投票的中途崩溃，随后重启。接着，n3 在同一个任期向它拉票。',
  advice: '先调用 node.persist()，再发出选票。',
});

const tornAppend = (point: number) => ({
  title: `Follower 在追加中途崩溃（${point}/3）`,
  story: 'n2 在接受写入的中途崩溃。接着 Leader 崩溃，n2 重启。',
  advice: '先调用 node.persist()，再确认条目。',
});

const OPEN_THE_RUN = '打开运行，从违反性质的地方逐步后退，找到节点最早做错的那一步。';

export const table = translate<typeof trackTestStrings>('trackTests', {
  firstLeader: {
    title: '选出 Leader 并保持稳定',
    story: '没有任何故障，所以必须有一个节点当选，并在 1 秒内一直是唯一的 Leader。',
    advice: '选举超时必须是随机的，而且每次收到心跳都要重新计时（§5.2）。',
  },
  crashedLeader: {
    title: 'Leader 崩溃后有节点接任',
    story: 'Leader n1 崩溃，所以 n2 或 n3 必须接任。',
    advice: '一张选票只属于一个任期。进入更高的任期时，要清空 votedFor。',
  },
  oldLeader: {
    title: '旧 Leader 退位',
    story: 'Leader n1 被隔离，n2 当选。网络恢复后，两者中只能有一个继续担任 Leader。',
    advice: '无论请求还是响应，只要任期更高，节点就要成为 Follower，而 Follower 不发送心跳（§5.1）。',
  },
  failedElection: {
    title: '选举失败后重试',
    story: '起初所有节点互不连通。网络恢复后，必须有一个节点当选 Leader。',
    advice: 'Candidate 也需要选举定时器。',
  },
  twoCandidates: {
    title: '两个 Candidate 向同一个节点拉票',
    story: 'n1、n3 都在任期 1 向 n2 拉票。两者中必须恰好有一个当选。',
    advice: '节点在每个任期最多投票给一个 Candidate。',
  },
  lateCandidate: {
    title: '首次心跳之后，又有 Candidate 拉票',
    story: 'n1 凭 n2 的选票在任期 1 当选。之后 n3 在同一个任期向 n2 拉票，n2 必须拒绝。',
    advice: '只在任期改变时清空 votedFor，不要每收到一条 AppendEntries 就清空。',
  },
  lateVote: {
    title: '选票迟到了一个任期',
    story: 'n1 已是任期 2 的 Candidate，这时才收到任期 1 的选票。任期 2 只能由 n3 当选。',
    advice: '响应的任期不是自己的当前任期时，要忽略它。',
  },
  duplicateVote: {
    title: '同一张选票送达两次',
    story: '网络会把每条消息都发送两次。5 个节点中，n1 这一侧有 2 个，n3 这一侧有 3 个，所以只能由 n3 当选。',
    advice: '要统计投票给自己的节点数，而不是消息数。',
  },

  writeAndRead: {
    title: '写入之后能读到',
    story: 'c1 写入 x = 1，之后 c2 必须读到 1。',
    advice: '把每个请求都追加到日志中，多数派保存之后就调用 commit()，它会回复客户端。',
  },
  catchUp: {
    title: '漏掉条目的 Follower 补齐日志',
    story: 'n3 漏掉两次写入，随后 Leader 崩溃。新 Leader n2 需要 n3 才能提交读请求，读到的必须是 2。',
    advice: 'Follower 拒绝 AppendEntries 时，减小它的 nextIndex 再重试（§5.3）。',
  },
  minority: {
    title: '少数派中的 Leader 不能提交',
    story: 'n1 被隔离后收到一次写入，新 Leader n2 则处理了一次读取。随后，n1 的心跳又能送达了。',
    advice: '多数派保存条目之后才能回复，并且要拒绝旧任期的 AppendEntries。',
  },
  staleRead: {
    title: '旧 Leader 不返回旧值',
    story: 'n1 被隔离时 x = 1，新 Leader n2 随后写入 x = 2。读请求即使先发给 n1，也必须返回 2。',
    advice: 'Leader 可能已被取代，自己却不知道。读请求也要写入日志（§8）。',
  },
  missedWrite: {
    title: '漏掉写入的节点不能当选',
    story: 'n3 漏掉了写入 x = 1，又在 Leader 崩溃后最先发起选举。之后的读取必须返回 1。',
    advice: '只投票给日志至少和自己一样新的 Candidate（§5.4.1）。',
  },
  longerLog: {
    title: '较长的日志也可能较旧',
    story: 'n1 有 3 次未提交的写入，n3 有一次已提交的写入 x = 4，来自更高的任期。读取必须返回 4。',
    advice: '先比较最后一个条目的任期，任期相同时才比较长度（§5.4.1）。',
  },
  conflict: {
    title: '有冲突条目的 Follower 收到心跳',
    story:
      '在日志的同一个位置上，n1 存的是未提交的写入 x = 1，其他节点存的是 x = 2。n1 必须替换自己的条目，不能应用它。',
    advice: '即使消息不带条目，也要检查 prevLogIndex 和 prevLogTerm。',
  },
  outdatedCandidate: {
    title: '落后的 Candidate 不能阻碍选举',
    story: 'n3 漏掉了一次写入，时钟又偏快，所以不停地拉票。即便如此，n2 也必须当选 Leader。',
    advice: '同意投票时要重置选举定时器；拒绝投票，或者只是发现了更高的任期时，不要重置。',
  },
  formerLeader: {
    title: '前任 Leader 再次当选',
    story: 'n2 发起选举，迫使 n1 退位，但 n2 的日志落后。n3 已宕机，所以只有 n1 能赢得下一次选举。',
    advice: 'Leader 退位时，必须重新启动选举定时器。',
  },
  randomNetwork: {
    title: '随机网络故障',
    story: '客户端不断读写，其间会出现网络分区，消息也会延迟、丢失和重复。',
    advice: `${OPEN_THE_RUN}如果起因是迟到的消息，请阅读第 4 步的说明。`,
  },

  voteSurvives: {
    title: '重启后投票记录还在',
    story: 'n2 投票给 n1 后重启。接着 n3 在同一个任期向它拉票，n2 必须拒绝。',
    advice: '在 persistent 中列出 currentTerm 和 votedFor，修改它们之后要调用 node.persist()。',
  },
  followerLog: {
    title: 'Follower 上的写入不丢失',
    story: 'n1、n2 提交 x = 1 后都崩溃了，只有 Follower n2 重启。读取必须返回 1。',
    advice: 'Follower 必须先持久化日志，再确认条目。',
  },
  leaderLog: {
    title: 'Leader 上的写入不丢失',
    story: 'n1、n2 提交 x = 1 后都崩溃了，只有前任 Leader n1 重启。读取必须返回 1。',
    advice: 'Leader 把自己也计入多数派，所以同样必须持久化自己的条目。',
  },
  replacedEntry: {
    title: '替换后的条目在重启后还在',
    story: 'n1 把未提交的写入 x = 1 替换为 x = 2。x = 2 提交后，n1 重启。读取必须返回 2。',
    advice: '日志只要有变化就要持久化，即使长度没变。',
  },
  tornVote1: tornVote(1),
  tornVote2: tornVote(2),
  tornVote3: tornVote(3),
  tornVote4: tornVote(4),
  tornAppend1: tornAppend(1),
  tornAppend2: tornAppend(2),
  tornAppend3: tornAppend(3),
  randomCrashes: {
    title: '随机崩溃',
    story: '客户端不断读写，其间节点会崩溃、重启，有时处理函数执行到一半就崩溃。',
    advice: '找一找哪里修改了 currentTerm、votedFor 或日志，却没有在发送下一条消息之前持久化。',
  },

  figure8: {
    title: '图 8：旧任期的条目已在多数派上',
    story: 'n1 再次当选，把自己第一个任期的条目复制给 n2，随后崩溃。n3 仍可能当选，并覆盖这个条目。',
    advice: '只有当前任期的条目，才能凭副本数提交（§5.4.2）。',
  },
  lateEntries: {
    title: '旧的 AppendEntries 迟到',
    story: 'n2 保存 x = 1 之后，才收到一条延迟的心跳。随后 Leader 崩溃，读取必须返回 1。',
    advice: '只在已有条目与新条目冲突的位置截断日志。',
  },
  lateAcknowledgement: {
    title: '日志变长之后才收到确认',
    story: 'Leader 追加了一次写入，但没有 Follower 收到。随后，Leader 收到了之前心跳的响应。',
    advice: '按这条消息确认的位置设置 matchIndex，不要用自己当前的日志长度。',
  },
  longerFollower: {
    title: 'Follower 的条目比 Leader 多',
    story: 'n1 确认 n2 的心跳时，还留有一个未提交的条目。随后 n2 收到一次写入，但没能复制给任何 Follower。',
    advice: '只确认到 prevLogIndex + entries.length。日志的其余部分可能与 Leader 不同。',
  },
  oldAcknowledgement: {
    title: '收到旧任期的确认',
    story: 'n1 第二次担任 Leader 时，才收到第一次在任时的确认，而它的日志已经变了。',
    advice: '响应的任期不是自己的当前任期时，要忽略它。',
  },
  secondTerm: {
    title: '节点第二次当选 Leader',
    story: 'n1 把条目复制给 n2，自己的那份却被另一任 Leader 覆盖，之后 n1 再次当选。',
    advice: '每次当选后，都要重置 nextIndex 和 matchIndex。',
  },
  randomFaults: {
    title: '随机注入各种故障',
    story: '客户端不断读写，其间会出现崩溃、暂停和网络故障。',
    advice: OPEN_THE_RUN,
  },
  randomElections: {
    title: '随机更换 Leader',
    story: '各节点轮流成为 Candidate 和 Leader，其间有节点重启，也有旧消息迟到。',
    advice: OPEN_THE_RUN,
  },
});
