import { translate } from '#model/translation.ts';
import { withCause } from '#model/wording.ts';
import type { harmStrings } from '#protocols/shared/kit/strings/en-harms.ts';
import { quoteChinese, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof harmStrings>('harms', {
  durability: () => withCause('一个已确认的写入丢失了', '，因为没有节点保留它的副本。'),
  linearizability: () => '客户端得到了单个节点不可能给出的结果。',
  'sequential-consistency': () => '客户端得到了互相矛盾的结果。',
  lostEntry: ({ index, leader }) =>
    withCause(zh`已提交的条目 ${index} 丢失了`, zh`，因为没有该条目的 ${leader} 当选了。`),
  LeaderLogCompleteness: ({ leader }) =>
    withCause(zh`已提交的数据不再安全`, zh`，因为缺少这些数据的 ${leader} 当选了。`),
  Electable: ({ index, node }) =>
    withCause(zh`已提交的条目 ${index} 有丢失的风险`, zh`，因为没有该条目的 ${node} 也能当选。`),
  votedTwice: ({ first, second, term, node }) =>
    withCause(zh`${first} 和 ${second} 都赢得了任期 ${term}`, zh`，因为 ${node} 给两者都投了票。`),
  NoNeedlessElection: ({ leader }) => ({ text: zh`Leader ${leader} 能联系到多数派，却被一次不必要的选举干扰。` }),
  ExactlyOnce: ({ client, first }) =>
    withCause(
      zh`${client} 的请求${first === null ? '在结束之后才被执行' : '执行了两次'}`,
      zh`，因为它没有被识别为重复请求。`,
    ),
  Lease: ({ node, leader }) =>
    withCause(zh`${node} 可能返回过期的值`, zh`，因为 ${leader} 已成为 Leader，它却仍相信自己的租约。`),
  LeaderNewest: ({ leader, follower }) =>
    withCause(zh`写入有丢失的风险`, zh`，因为历史比 ${follower} 旧的 ${leader} 成为了 Leader。`),
  PrefixConsistency: ({ node }) => zh`历史出现了分叉：${node} 在已应用过另一个写入的位置应用了一个写入。`,
  ProcessConsistency: ({ node, leader }) => zh`${node} 完成了与 Leader ${leader} 的同步，但两者的历史并不相同。`,
  SnapshotCommitted: ({ node }) => zh`${node} 把未提交的写入存入了快照，截断日志也无法撤销它。`,
  SameState: ({ node, other, key }) =>
    other === undefined
      ? zh`${node} 上 ${key} 的值与它已应用的写入不符。`
      : zh`${node} 和 ${other} 应用了相同的写入，${key} 的值却不同。`,
  skippedSlot: ({ node, slot }) => withCause(zh`副本可能出现分歧`, zh`，因为 ${node} 没有按顺序执行槽位 ${slot}。`),
  wrongMembers: ({ slot }) => withCause(zh`槽位 ${slot} 可能出现两个值`, zh`，因为决定它的不是应有的那组节点。`),
  InDoubtLocks: ({ key }) => withCause(zh`其他事务可能覆盖 ${key}`, zh`，因为已准备的事务不再持有它的锁。`),
  WAL: ({ node }) => withCause(zh`一次崩溃就可能使事务的结果不一致`, zh`，因为 ${node} 未写日志就发出了消息。`),
  BegunOnce: ({ node }) => withCause(zh`两个事务可能被混淆`, zh`，因为 ${node} 给了它们相同的标识符。`),
  missedWrite: ({ key }) => ({ text: zh`尽管 R + W > N，对 ${key} 的读取仍漏掉了一个已确认的写入。` }),
  Durable: ({ key, node }) => ({ text: zh`${node} 丢失最后一个副本后，对 ${key} 的一个已确认写入不在任何磁盘上。` }),
  LeaderInTime: () => withCause('集群无法接受写入', '，因为互相连通的多数派没能选出 Leader。'),
  TransferInTime: ({ leader, to }) => withCause(zh`${leader} 向 ${to} 的交接失败了`, '，因为没能及时选出新 Leader。'),
  TimeoutSinceLeader: ({ node, leader }) =>
    withCause(zh`${node} 可能迫使正常的 Leader 退位`, zh`，因为 ${leader} 的消息没有重置它的定时器。`),
  LeaderInReach: ({ leader }) =>
    withCause(zh`${leader} 的客户端可能白白等待`, '，因为它失去 Quorum 后仍在担任 Leader。'),
  MessageOnDisk: ({ node, to }) =>
    withCause(zh`一次崩溃就可能抹掉 ${node} 告诉 ${to} 的内容`, '，因为这些内容还没有落盘。'),
  CommittedOnQuorum: () => withCause('已提交的数据有丢失的风险', '，因为磁盘上有这些数据的节点太少。'),
  Leadership1: ({ first, second, epoch }) =>
    withCause('历史可能出现分叉', zh`，因为 ${first} 和 ${second} 都成为了 epoch ${epoch} 的 Leader。`),
  Epochs: ({ node }) => withCause('不同 Leader 的写入可能被混淆', zh`，因为 ${node} 记录的 epoch 有误。`),
  JoinInTime: ({ node, leader }) =>
    withCause(zh`${node} 无法为客户端提供服务`, zh`，因为它没能跟随 Leader ${leader}。`),
  AC5: ({ node }) => withCause(zh`${node} 无法结束一个事务`, '，而此前所有故障都已修复。'),
  Learned: ({ node, value }) =>
    withCause(zh`${node} 把 ${quoteChinese(value)} 当成了已选定的值`, '，但在该编号下并没有 Quorum 接受它。'),
  wrongChoice: ({ node }) => zh`关于选定了哪个值，${node} 给了客户端错误的回答。`,
  ShowsSafe: ({ value }) => withCause('可能有两个值被选定', zh`，因为提议 ${quoteChinese(value)} 时没有排除更早的值。`),
  PromiseMonotone: ({ node }) => withCause('可能有两个值被选定', zh`，因为 ${node} 的承诺或投票倒退了。`),
  WriteQuorum: ({ key, node }) =>
    withCause(zh`读取可能漏掉对 ${key} 的写入`, zh`，因为 ${node} 在副本不足时就确认了它。`),
  QuorumMoved: ({ key }) => withCause(zh`读取可能漏掉对 ${key} 的已确认写入`, '，因为拥有它的新副本太少。'),
  GreatestStamp: ({ node, key }) => zh`${node} 丢弃了它所保存的 ${key} 的最新版本。`,
  HintsHome: ({ home, key, node }) =>
    withCause(zh`${home} 可能缺少对 ${key} 的写入`, zh`，因为 ${node} 没有移交暂存的副本。`),
  twoLeaders: ({ first, second, term }) =>
    withCause('日志可能出现分歧', zh`，因为 ${first} 和 ${second} 都赢得了任期 ${term}。`),
  VoteOnce: ({ node, term }) => withCause(zh`任期 ${term} 可能出现两个 Leader`, zh`，因为 ${node} 投了两次票。`),
  LogMatching: ({ node }) => withCause('副本可能出现分歧', zh`，因为 ${node} 的日志中有错误或缺失的条目。`),
  LeaderAppendOnly: ({ leader }) => withCause('写入有丢失的风险', zh`，因为 Leader ${leader} 丢失了自己日志中的条目。`),
  MatchTruth: ({ leader, follower }) =>
    withCause('写入有丢失的风险', zh`，因为 ${leader} 计入了 ${follower} 并没有的副本。`),
  Monotone: ({ node }) => withCause('此前的决定有被推翻的风险', zh`，因为 ${node} 忘记了它记录过的内容。`),
  OneConfiguration: ({ node }) => withCause('集群可能一分为二', zh`，因为 ${node} 没有正确处理成员变更。`),
  LearnedInTime: ({ node }) => withCause(zh`${node} 没能及时得知选定的值`, '，尽管它能联系到 Acceptor。'),
  OwnTermCommits: ({ leader }) => withCause('写入无法提交', zh`，尽管 Leader ${leader} 能联系到多数派。`),
  ReadSafety: ({ node }) => zh`客户端可能从 ${node} 得到过期或错误的值。`,
  LocalPrimaryOrder: ({ node }) => withCause('数据可能出错', zh`，因为 ${node} 没有按顺序处理写入。`),
  BestVote: ({ leader }) => withCause('写入有丢失的风险', zh`，因为 ${leader} 胜过了更合适的候选者。`),
  Integrity: () => '节点使用了一个没有客户端发送过的值。',
  OneValuePerBallot: ({ first, second }) =>
    withCause('可能有两个值被选定', zh`，因为 ${first} 和 ${second} 使用了同一个提案编号。`),
  AccInv: ({ node }) => withCause('可能有两个值被选定', zh`，因为 ${node} 对承诺和投票的记录有误。`),
  AC1: ({ node }) => withCause('事务的结果可能不一致', zh`，因为 ${node} 违背了某个投票或决定。`),
  AC3: ({ node }) => zh`${node} 中止了一个本可以提交的事务。`,
  Serializable: ({ key }) => zh`一个事务使用了 ${key} 的错误值。`,
  ForgetSafe: ({ node }) => withCause('事务的结果可能不一致', zh`，因为 ${node} 还没得到结果，它就被遗忘了。`),
  AnsweredOnce: ({ node }) => zh`关于请求的结果，${node} 误导了客户端。`,
  EndInTime: () => withCause('一个事务迟迟没有结束', '，而此前所有故障都已修复。'),
  Stale: ({ key }) => zh`对 ${key} 的读取漏掉了一个已确认的写入。`,
  AcknowledgedLost: ({ key }) => withCause(zh`对 ${key} 的一个已确认写入丢失了`, '，因为另一个写入的时间戳更大。'),
  Resurrection: ({ key }) => zh`${key} 已删除的值又出现了。`,
  ExactSiblings: ({ node, key }) => withCause(zh`对 ${key} 的读取可能出错`, zh`，因为 ${node} 保留的版本不对。`),
  PreferenceList: ({ node, key }) => withCause(zh`读取可能漏掉对 ${key} 的写入`, zh`，因为 ${node} 联系了错误的节点。`),
  TreesEqual: ({ key }) => withCause(zh`${key} 的旧副本可能一直存在`, '，因为节点之间没有同步数据。'),
  ReadRepaired: ({ home, key }) => withCause(zh`${home} 仍保留着 ${key} 的旧值`, '，因为发现它的那次读取没有修复它。'),
  RingForward: ({ node }) => withCause('请求可能发往错误的副本', zh`，因为 ${node} 没有正确处理成员变更。`),
});
