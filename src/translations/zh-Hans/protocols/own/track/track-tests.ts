import type { trackTestStrings } from '#protocols/own/track/strings/en.ts';
import { translate } from '#model/translation.ts';

const tornVote = (point: number) => ({
  title: `节点在投票中途崩溃（${point}/4）`,
  story: 'n2 在给 n1 投票的中途崩溃，随后重启。接着，n3 在同一个任期向它拉票。',
});

const tornAppend = (point: number) => ({
  title: `Follower 在追加中途崩溃（${point}/3）`,
  story: 'n2 在接受写入的中途崩溃。接着 Leader 崩溃，n2 重启。',
});

export const table = translate<typeof trackTestStrings>('trackTests', {
  firstLeader: {
    title: '选出 Leader 并保持稳定',
    story: '没有任何故障，所以必须有一个节点当选，并在 1 秒内一直是唯一的 Leader。',
  },
  crashedLeader: {
    title: 'Leader 崩溃后有节点接任',
    story: 'Leader n1 崩溃，所以 n2 或 n3 必须接任。',
  },
  oldLeader: {
    title: '旧 Leader 退位',
    story: 'Leader n1 被隔离，n2 当选。网络恢复后，两者中只能有一个继续担任 Leader。',
  },
  failedElection: {
    title: '选举失败后重试',
    story: '起初所有节点互不连通。网络恢复后，必须有一个节点当选 Leader。',
  },
  twoCandidates: {
    title: '两个 Candidate 向同一个节点拉票',
    story: 'n1、n3 都在任期 1 向 n2 拉票。两者中必须恰好有一个当选。',
  },
  lateCandidate: {
    title: '首次心跳之后，又有 Candidate 拉票',
    story: 'n1 凭 n2 的选票在任期 1 当选。之后 n3 在同一个任期向 n2 拉票，n2 必须拒绝。',
  },
  lateVote: {
    title: '选票迟到了一个任期',
    story: 'n1 已是任期 2 的 Candidate，这时才收到任期 1 的选票。任期 2 只能由 n3 当选。',
  },
  duplicateVote: {
    title: '同一张选票送达两次',
    story: '网络会把每条消息都发送两次。5 个节点中，n1 这一侧有 2 个，n3 这一侧有 3 个，所以只能由 n3 当选。',
  },
  rivals: {
    title: '两个 Candidate 互相拉票',
    story: 'n3 被隔离时，n1、n2 同时发起选举。两者不能在同一个任期都当选。',
  },
  scatteredVotes: {
    title: '两次选举的选票不能相加',
    story: '5 个节点中，n1 第一次选举时只能连通 n2，第二次只能连通 n3。两次都不能当选。',
  },
  evenElection: {
    title: '半数选票不够',
    story: '4 个节点被分成两组，每组 2 个，各有一个 Candidate。两者都不能当选。',
  },
  loserFollows: {
    title: '落选者跟随当选者',
    story: 'n1、n3 是同一个任期的 Candidate，n1 当选。之后 1 秒内，n1 必须一直是 Leader。',
  },
  deafLeader: {
    title: '过期的心跳不能阻止选举',
    story: 'Leader n1 能发送消息，却收不到消息。n2、n3 进入更高的任期后，n1 的心跳不能再重置它们的定时器。',
  },
  higherTerm: {
    title: '响应带有更高的任期',
    story: 'n3 被隔离期间发起了多次选举。之后，它分别响应了 Candidate n2 和 Leader n1。',
  },
  missedElection: {
    title: '节点错过了选举',
    story: 'n1 当选时，n3 正被隔离。它必须从心跳得知新的任期。',
  },
  oldVoteRequest: {
    title: '收到旧任期的拉票',
    story: 'n1 第一次选举的请求很晚才到达 n2，此时 n2 已进入更高的任期，但还没有投票。',
  },
  repeatedVoteRequest: {
    title: '同一次拉票送达两次',
    story: 'n2 两次收到 n1 的同一个请求，两次的响应必须相同。',
  },
  promptLeader: {
    title: '投票者等待，当选者立即通告',
    story: 'n1 发起选举。投票给它的节点必须重置定时器，而它必须在当选后立即发送心跳。',
  },

  writeAndRead: {
    title: '写入之后能读到',
    story: 'c1 写入 x = 1，之后 c2 必须读到 1。',
  },
  catchUp: {
    title: '漏掉条目的 Follower 补齐日志',
    story: 'n3 漏掉两次写入，随后 Leader 崩溃。新 Leader n2 需要 n3 才能提交读请求，读到的必须是 2。',
  },
  minority: {
    title: '少数派中的 Leader 不能提交',
    story: 'n1 被隔离后收到一次写入，新 Leader n2 则处理了一次读取。随后，n1 的心跳又能送达了。',
  },
  staleRead: {
    title: '旧 Leader 不返回旧值',
    story: 'n1 被隔离时 x = 1，新 Leader n2 随后写入 x = 2。读请求即使先发给 n1，也必须返回 2。',
  },
  missedWrite: {
    title: '漏掉写入的节点不能当选',
    story: 'n3 漏掉了写入 x = 1，又在 Leader 崩溃后最先发起选举。之后的读取必须返回 1。',
  },
  longerLog: {
    title: '较长的日志也可能较旧',
    story: 'n1 有 3 次未提交的写入，n3 有一次已提交的写入 x = 4，来自更高的任期。读取必须返回 4。',
  },
  conflict: {
    title: '有冲突条目的 Follower 收到心跳',
    story:
      '在日志的同一个位置上，n1 存的是未提交的写入 x = 1，其他节点存的是 x = 2。n1 必须替换自己的条目，不能应用它。',
  },
  outdatedCandidate: {
    title: '落后的 Candidate 不能阻碍选举',
    story: 'n3 漏掉了一次写入，时钟又偏快，所以不停地拉票。即便如此，n2 也必须当选 Leader。',
  },
  formerLeader: {
    title: '前任 Leader 再次当选',
    story: 'n2 发起选举，迫使 n1 退位，但 n2 的日志落后。n3 已宕机，所以只有 n1 能赢得下一次选举。',
  },
  followersApply: {
    title: 'Follower 保存并应用写入',
    story: '没有任何故障，所以每个节点都必须应用 x = 1，之后 Leader 不应再发送它。',
  },
  evenCommit: {
    title: '半数节点不能提交',
    story: 'Leader n1 只能连通其他 3 个节点中的 1 个，所以它收到的写入不能成功。',
  },
  farBehind: {
    title: 'Follower 远远落后于新 Leader',
    story: 'n3 漏掉 15 次写入，随后 Leader 崩溃。n2 必须修复 n3 的日志，读取才能返回最后的值 15。',
  },
  pendingRequest: {
    title: '退位的 Leader 还有未回复的请求',
    story: 'n1 复制了一次追加写入，但在收到确认之前就被取代了。这次写入不能生效两次。',
  },
  firstRead: {
    title: '新 Leader 立即收到读请求',
    story: 'n1 提交 x = 1 后，还没来得及通知 n2 就崩溃了。n2 在修复 n3 的日志之前收到读请求，不能返回旧值。',
  },
  randomNetwork: {
    title: '随机网络故障',
    story: '客户端不断读写，其间会出现网络分区，消息也会延迟、丢失和重复。',
  },

  voteSurvives: {
    title: '重启后投票记录还在',
    story: 'n2 投票给 n1 后重启。接着 n3 在同一个任期向它拉票，n2 必须拒绝。',
  },
  termSurvives: {
    title: '重启后任期还在',
    story: 'n3 从心跳得知新任期，n2 从它拒绝的请求得知新任期。随后两者都重启。',
  },
  followerLog: {
    title: 'Follower 上的写入不丢失',
    story: 'n1、n2 提交 x = 1 后都崩溃了，只有 Follower n2 重启。读取必须返回 1。',
  },
  leaderLog: {
    title: 'Leader 上的写入不丢失',
    story: 'n1、n2 提交 x = 1 后都崩溃了，只有前任 Leader n1 重启。读取必须返回 1。',
  },
  replacedEntry: {
    title: '替换后的条目在重启后还在',
    story: 'n1 把未提交的写入 x = 1 替换为 x = 2。x = 2 提交后，n1 重启。读取必须返回 2。',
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
  },

  figure8: {
    title: '图 8：旧任期的条目已在多数派上',
    story: 'n1 再次当选，把自己第一个任期的条目复制给 n2，随后崩溃。n3 仍可能当选，并覆盖这个条目。',
  },
  lateEntries: {
    title: '旧的 AppendEntries 迟到',
    story: 'n2 保存 x = 1 之后，才收到一条延迟的心跳。随后 Leader 崩溃，读取必须返回 1。',
  },
  lateAcknowledgement: {
    title: '日志变长之后才收到确认',
    story: 'Leader 追加了一次写入，但没有 Follower 收到。随后，Leader 收到了之前心跳的响应。',
  },
  longerFollower: {
    title: 'Follower 的条目比 Leader 多',
    story: 'n1 确认 n2 的心跳时，还留有一个未提交的条目。随后 n2 收到一次写入，但没能复制给任何 Follower。',
  },
  oldAcknowledgement: {
    title: '收到旧任期的确认',
    story: 'n1 第二次担任 Leader 时，才收到第一次在任时的确认，而它的日志已经变了。',
  },
  secondTerm: {
    title: '节点第二次当选 Leader',
    story: 'n1 把条目复制给 n2，自己的那份却被另一任 Leader 覆盖，之后 n1 再次当选。',
  },
  loneCandidate: {
    title: '单个节点选自己为 Leader',
    story: '只有一个节点的集群没有选出 Leader。Candidate 自己的一票就可能构成多数派，所以发起选举时也要计票。',
  },
  loneLeader: {
    title: '单个节点提交一次写入',
    story: '只有一个节点的集群没有完成写入。Leader 自己的副本就可能构成多数派，所以追加之后也要尝试提交。',
  },
  twoDigitCommit: {
    title: 'Follower 落后时提交索引超过 9',
    story: 'n3 有 2 次写入，n2 有 11 次，Leader 崩溃时只有它有第 12 次。不传比较函数时，sort() 会把 11 排在 2 前面。',
  },
  twoDigitIndex: {
    title: '有 2 次写入的 Candidate 向有 11 次的节点拉票',
    story: 'Leader 崩溃，n3 不能当选。JavaScript 按文本比较字符串和数组，2 会排在 11 后面。',
  },
  twoDigitTerm: {
    title: 'Follower 落后时任期超过 9',
    story: 'n3 错过了八次选举和一次写入，所以不能当选。JavaScript 按文本比较字符串和数组，2 会排在 10 后面。',
  },
  oldConfirmation: {
    title: '读取期间收到旧的确认',
    story: 'n1 收到读请求时已被取代，随后又收到对早先心跳的响应。这些响应不能证明它仍是 Leader。',
  },
  oldSnapshot: {
    title: '旧的快照或一批旧条目迟到',
    story: 'n3 追上进度并保存了一次新的写入。随后 Leader 最初发来的更新才到达，它不能删掉这次写入。',
  },
  resignedLeader: {
    title: '失去多数派的 Leader 收到投票请求',
    story: 'n1 与 Follower 失去联系，随后同一任期的对手向它拉票。即使 n1 已经退位，它在该任期也已经投过票。',
  },
  randomFaults: {
    title: '随机注入各种故障',
    story: '客户端不断读写，其间会出现崩溃、暂停和网络故障。',
  },
  randomEven: {
    title: '在 4 个或 6 个节点中随机更换 Leader',
    story: '各节点轮流成为 Candidate 和 Leader，而且常常只能连通恰好一半的节点。',
  },
  randomLongLogs: {
    title: '长日志下的随机故障',
    story: '客户端不停地写入，其间节点轮流被隔离或宕机。经过充分的恢复时间后，请求必须能够成功。',
  },
  randomElections: {
    title: '随机更换 Leader',
    story: '各节点轮流成为 Candidate 和 Leader，其间有节点重启，也有旧消息迟到。',
  },
});
