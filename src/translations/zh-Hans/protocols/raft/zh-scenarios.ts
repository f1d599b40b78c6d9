import { scenarioTexts } from '#translations/texts.ts';

export const chineseScenarios = scenarioTexts({
  'election-and-write': `一次选举，一次写入
    3 个节点选出 Leader。Leader 把 x = 1 复制到多数派，然后提交。`,
  'new-leader': `Leader 崩溃，另一个节点接任
    另外两个节点选出新 Leader，继续接受写入。旧 Leader 回来后追上日志。`,
  'figure-8-panels': `图 8：从 (a) 到 (e)
    条目已经复制到多数派，却仍被覆盖。只有 Leader 在它之后再复制一个本任期的条目，它才安全。`,
  'first-election': `第一次选举
    最先超时的节点开始拉票，当选 Leader，并提交客户端的命令。`,
  replication: `日志复制
    3 条命令复制到所有节点的日志中。每条命令在 5 个节点中的 3 个上落盘后即提交。`,
  'leader-crash': `Leader 崩溃
    Leader 崩溃后，一个 Follower 超时，并在下一个任期当选。旧 Leader 回来后成为 Follower。`,
  'split-vote': `选票瓜分
    两个 Candidate 在同一个任期各得 2 票。到了下一个任期，随机超时打破了僵局。`,
  'minority-leader': `Leader 与多数派失联
    旧 Leader 的条目始终没能提交，网络恢复后就被覆盖了。`,
  'cut-off-leader': `CheckQuorum：主动退位
    Leader 收不到多数派的消息，就会主动退位。本次运行还启用了预投票和客户端会话。`,
  'disruptive-server': `干扰节点
    n5 在隔离期间不断增大任期，回来后迫使正常工作的 Leader 退位。`,
  'figure-7': `图 7：7 份不同的日志
    任期 8 的 Leader 找出各 Follower 的日志从哪里开始与自己不同，最终让 7 份日志完全一致。`,
  'figure-8': `图 8：已复制到多数派，却未提交
    任期 2 的条目 2 在任期 4 复制到了 3 个节点，但没有提交，到任期 5 又被覆盖。`,
  'figure-8-broken': `图 8：关闭规则之后
    任期 4 的 Leader 仅凭副本数就提交了任期 2 的条目 2。到任期 5，n5 覆盖了这个条目。`,
  'stale-read': `过期读
    c2 已经写入 2，客户端 c1 却从已被取代的 Leader 那里读到 x 为 1。`,
  'read-index': `同样的读取，改用 ReadIndex
    Leader 被隔离后，心跳到不了多数派，所以它不回复。c1 从新 Leader 读到 2。`,
  lease: `租约读
    Leader 不必发一轮心跳就能处理读请求。它被隔离后，租约会在选出新 Leader 之前过期。`,
  'lease-clock-skew': `租约遇上慢时钟
    Leader 被隔离，时钟又只有正常速度的四分之一，所以新 Leader 当选后，它仍以为租约有效。`,
  'lease-across-terms': `租约遇上旧消息
    一条迟到的拒绝响应增大了 n2 的任期，n2 因此忘了自己收到过 n1 的消息。n1 还在处理租约读，n2 却投票给了 n3。`,
  'lease-pause': `检查租约后发生停顿
    Leader n1 检查完租约就停顿了，好比遇到垃圾回收。新 Leader 当选之后，n1 返回了旧值。`,
  snapshot: `给落后的 Follower 发快照
    n5 重启时，它需要的条目已被压缩掉，所以收到的是快照。`,
  'duplicate-request-broken': `没有会话时的重复请求
    append 请求在网络中出现重复，在两个索引上各执行了一次，x 本应是 a，却成了 aa。`,
  'single-server-change': `添加和移除节点
    n4 先追上日志，再成为投票成员。随后 Leader n1 移除了自己。`,
  'new-voter-waits': `新投票成员没有选举定时器
    只有新投票成员 n3 有最新的日志，但它从不发起选举，所以一直没有 Leader。`,
  'joint-consensus': `联合共识
    在联合配置下，做决定既需要 3 个旧投票成员中的多数派，也需要 3 个新投票成员中的多数派。`,
  'bug-of-2015': `2015 年的成员变更缺陷
    两任 Leader 都还没提交任何条目就变更成员，结果丢失了一个已提交的条目。`,
  'replace-member': `替换已宕机的成员
    移除 n3 后，空节点 n4 追上日志并取代它。没有写入失败，集群还能再承受一次崩溃。`,
  'forced-recovery': `强制恢复丢失了一次写入
    n1 和 n2 崩溃后，n3 强制组建新集群。它恢复了服务，但已确认的 x = 2 丢失了。`,
  'leadership-transfer': `Leader 转移
    Leader 通知 n3 立即发起选举，因此不必等待选举超时。`,
  'leader-leaves': `Leader 先交接再停机
    n1 停机时，n3 已经是 Leader，所以 c1 不必等待选举超时。`,
  'lost-writes': `已确认，却未落盘
    Follower n2 还没刷盘就确认了写入。随后断电，这次已提交的写入丢失了。`,
  'empty-disk': `节点清空磁盘后重启
    n2 丢失了一次已提交的写入，随后又投票给从未收到这次写入的 n3。`,
  'stuck-disk': `Leader 的磁盘卡住了
    n3 等待磁盘期间不发送任何消息，于是被取代。换成 ZAB，Leader 会留任，并依靠 Follower 完成提交。`,
  'different-members': `各节点的成员配置不一致
    n3 以为集群里只有自己，于是同一个任期出现了两个 Leader。`,
  'three-regions': `三个地域，Leader 所在的站点宕机
    Dublin 连同 Leader 一起宕机。Frankfurt 和 Virginia 仍有 5 个节点中的 3 个，于是选出新的 Leader，继续接受写入。`,
  'two-data-centres': `双数据中心还不够
    Main 有 3 个节点、Standby 有 2 个时，集群能承受 Standby 宕机，却不能承受 Main 宕机。两边各有 2 个时，哪一边宕机都不行。`,
  'far-leader': `近处的 Leader 和远处的 Leader
    客户端在 Frankfurt。Leader 也在 Frankfurt 时，一次写入约需 25 ms；Leader 在 Virginia 时，约需 160 ms。`,
  'double-vote': `忘记投过的票
    n3 退回 Follower 时忘了自己投过票，在同一个任期又投了一次，结果选出了第二个 Leader。`,
  'reordered-append': `较短的旧消息最后才到
    一条延迟的 AppendEntries 最后才到，删掉了已经确认的条目。`,
  'pre-vote-standoff': `两个 Candidate 僵持不下
    Candidate n2 无法当选，却拒绝了 n3 的预投票请求，而 n3 本可以当选。结果始终选不出 Leader。`,
  'pre-vote-migration': `预投票遇上更高的任期
    n3 的日志较短，任期却已到 9。n2 从它的拒绝响应中得知这个任期，随后当选。`,
  'pre-vote-log-behind': `日志落后却通过了预投票
    n2 无法当选，n3 却同意它的预投票请求。n2 不断增大任期，一再打断本可以当选的 n3。`,
  'pre-vote-last-leader': `上一任 Leader 的预投票遭拒
    n3 仍以为 n1 是 Leader，所以拒绝了 n1 的预投票请求，而其他节点都无法当选。`,
  'refused-append': `拒绝条目时不重置定时器
    Follower n3 日志落后，拒绝了新条目。这些条目不会重置它的定时器，所以它明明能收到 n1 的消息，却不断发起选举。`,
  'leader-leaves-in-vain': `Leader 转移也要预投票
    n3 收到了接任通知，但其他节点刚收到过 n1 的消息，拒绝了它的预投票请求。`,
});
