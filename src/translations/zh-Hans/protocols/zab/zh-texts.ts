/** Rules, settings and scenarios. */
import { scenarioTexts, titledTexts } from '#translations/texts.ts';
import { clientChinese } from '#translations/zh-Hans/protocols/shared/client/zh-client.ts';

export const chineseRules = titledTexts({
  'vote-from-log': `用日志中最新的 zxid 投票
    节点投票时用日志中最后一个 zxid，而不是最后交付的那个。否则它会漏报磁盘上的一些事务，导致事务历史分叉（ZOOKEEPER-2845）。`,
  'vote-compares-epoch': `选票先比较 epoch
    选票依次按 epoch、zxid 和节点 ID 比较。如果不比较 epoch，错过了整个 epoch 的节点也可能当选。`,
  'finalize-wait': `等待更优的选票
    节点的选票得到 Quorum 支持后，还要稍等片刻，看有没有更优的选票。关闭此规则后，最优的选票还没到，选举就结束了，只好重新选举。`,
  'compare-leader-and-epoch-only': `加入集群只看 Leader 和 epoch
    节点加入已建立的集群时，只比较选票中的 Leader 和 epoch。如果还要比较轮次和 zxid，它可能永远无法加入（ZOOKEEPER-1732）。`,
  'majority-quorum': `Quorum 必须是多数派
    Quorum 要包含超过半数的投票成员，这样任意两个 Quorum 都有共同的节点。如果半数就够，两个 Leader 可能各有一个 Quorum。`,
  'persist-accepted-epoch': `acceptedEpoch 落盘后才发送 ACKEPOCH
    节点先把 acceptedEpoch 刷盘，再发送 ACKEPOCH。关闭此规则后，节点一旦重启，就可能先后从两个 Leader 那里接受同一个 epoch。`,
  'refuse-old-epoch': `拒绝更旧的 epoch
    节点接受某个 epoch 后，会拒绝 epoch 更旧的 Leader。关闭此规则后，它的 epoch 可能减小。`,
  'ack-epoch-once': `同一个 epoch 只接受一次
    节点如果已经接受过某个 epoch，会向 Leader 说明，不再被重复计入。关闭此规则后，两个使用同一 epoch 的 Leader 可能都把它算进自己的 Quorum。`,
  'quorum-of-ack-epoch': `epoch 须经 Quorum 接受
    Leader 提议的 epoch 要得到 Quorum 接受之后才能使用。关闭此规则后，另一个 Leader 可能选用同一个 epoch（ZOOKEEPER-1192）。`,
  'leader-abdicates': `Leader 遇到较新的事务历史就退位
    如果某个 Learner 的事务历史比 Leader 的新，Leader 就退位。关闭此规则后，该 Learner 会丢失一些可能已提交的事务。`,
  'observers-not-counted': `Observer 不计入 Quorum
    Leader 确定 epoch 时不计入 Observer。如果计入，两个 Leader 可能选用同一个 epoch（ZOOKEEPER-2959）。`,
  'diff-by-membership': `DIFF 只能从已知的事务开始
    只有自己的日志包含 Learner 的最后一个事务时，Leader 才发送 DIFF。如果只检查 zxid 是否落在日志范围内，Learner 可能留下未提交的事务（ZOOKEEPER-1154）。`,
  truncate: `TRUNC 删除 Leader 没有的事务
    Learner 收到 TRUNC 后截断日志。关闭此规则后，它会留下从未提交的事务。`,
  'ack-newleader-after-txns': `事务历史落盘后才确认 NEWLEADER
    Learner 先把新的事务历史刷盘，再确认 NEWLEADER。关闭此规则后，崩溃可能导致已算作提交的事务丢失（ZOOKEEPER-3911）。`,
  'current-epoch-after-txns': `事务历史先于 currentEpoch 落盘
    Learner 先写入同步来的事务，再写入 currentEpoch。否则，节点如果在两步之间崩溃，就会带着新的 epoch 和旧的事务历史，还可能赢得选举（ZOOKEEPER-4643）。`,
  'persist-snapshot': `收到的快照要写入磁盘
    Learner 先把 Leader 发来的快照写入磁盘，再确认 NEWLEADER。关闭此规则后，它一重启就会丢失快照之前的事务（ZOOKEEPER-3642）。`,
  'snapshot-only-committed': `快照只包含已提交的事务
    TRUNC 能删除日志中的事务，却删不掉快照中的。关闭此规则后，未提交的修改可能残留在状态中（ZOOKEEPER-1549）。`,
  'fsync-before-ack': `先刷盘，再确认
    提案落盘之后，节点才会确认。否则断电可能导致已提交的事务丢失。`,
  'propose-to-forwarding-set': `同步期间也发送提案
    只要 Learner 已开始同步，Leader 就向它发送提案。关闭此规则后，Learner 会收到某些事务的提交消息，却从未收到过这些事务。`,
  'acks-end-with-connection': `连接断开，确认作废
    Learner 的确认只在连接期间有效。重新连接时，它可能已经截断了那些事务。这条规则是本实验室自行添加的。`,
  'commit-in-order': `按顺序提交
    之前的事务全部提交后，才能提交下一个。关闭此规则后，节点会乱序交付事务。`,
  'counter-rollover': `计数器用尽就结束 epoch
    zxid 的计数器用尽后，Leader 退位，新的 epoch 随之开始。关闭此规则后，计数器会溢出到 epoch 部分（ZOOKEEPER-1277）。`,
  'leader-gives-up-without-quorum': `Leader 失去 Quorum 就退位
    如果在 syncLimit 内没有收到 Quorum 的消息，Leader 就退位。关闭此规则后，它会继续处理读请求，返回旧值。`,
  'idempotent-txns': `事务是幂等的
    Leader 把每条命令转换成执行结果，所以事务应用两次也是安全的。如果在模糊快照上重放的是命令，有些命令就会执行两次。`,
  'session-table': `每条命令只执行一次
    如果开启了“记住请求”（ZooKeeper 没有这项设置），重复的请求会得到响应，但不会再次执行。关闭此规则后，它会执行两次。`,
  'sync-through-leader': `sync() 要经过 Leader
    sync() 之后的读取要等待 Leader 的响应，而这个响应排在之前所有的提交消息之后。关闭此规则后，可能读到旧值。`,
});

export const chineseSettings = {
  giveUpAfter: clientChinese.settings.giveUpAfter,
  ...titledTexts({
    sessions: `记住请求（ZooKeeper 没有）
      开启：节点记住每个客户端的最后一个请求，客户端可以重试，请求仍然只执行一次。关闭（与 ZooKeeper 相同）：连接断开后，客户端无法知道写入是否已执行，重复的写入会再次执行（ClientCnxn.java，conLossPacket）。`,
    retryAfter: `客户端超时
      客户端等待响应的时长。超时后，它关闭连接，换一个节点重试读请求，且每次等得更久。ZooKeeper 取会话超时的三分之二（ClientCnxn.java，readTimeout），而会话超时为 2 到 20 个 tick。`,
    tickTime: `tick 时长
      tick 是基本的时间单位。Leader 每半个 tick 发送一次 PING。ZooKeeper：2000 ms（conf/zoo_sample.cfg），未设置时为 3000 ms（ZooKeeperServer.java）。`,
    initLimit: `initLimit
      发现和同步阶段的每一步最多能用多少个 tick。ZooKeeper：10（conf/zoo_sample.cfg）。`,
    syncLimit: `syncLimit
      Leader 和 Learner 最多等待对方的消息多少个 tick，超时就关闭连接。ZooKeeper：5（conf/zoo_sample.cfg；LearnerHandler.java，setSoTimeout）。`,
    cuts: `链路切断与丢包
      silence：与 TCP 一样，丢失的消息会重传，虽然晚到，但顺序不变。链路切断期间消息无法送达，Leader 和 Learner 在 syncLimit 之后关闭连接。reset：一旦链路切断或消息丢失，连接立即关闭，就像被防火墙拒绝一样。`,
    clientConnections: `客户端连接
      开启：每个客户端连接一个节点。如果连接被重置，或者节点崩溃、停止服务，客户端会立即察觉并逐个尝试其他节点，直到有节点接受连接。ZooKeeper 的客户端在空闲时还会向节点发送 ping。关闭：客户端没有连接，只有请求超时才能察觉故障。`,
    finalizeWait: `等待更优的选票
      节点的选票得到 Quorum 支持后，再花多久等待更优的选票。ZooKeeper：200 ms（FastLeaderElection.java）。`,
    notificationMax: `重发选票的最长间隔
      节点找不到 Leader 时，会在 200 ms 后重发选票，此后间隔每次翻倍，直到这个上限。ZooKeeper：60000 ms（FastLeaderElection.java，maxNotificationInterval）。`,
    reads: `读取方式
      local：与 ZooKeeper 一样，节点读取本地状态，可能读到旧值。sync：节点先经由 Leader 执行一次 sync()。`,
    observers: `Observer
      这些节点接收已提交的事务，但不投票，也不计入 Quorum，例如 n4,n5。`,
    committedLogLimit: `内存中的已提交日志
      Leader 在内存中保留多少个已提交的事务，供 DIFF 和 TRUNC 使用。ZooKeeper：500（ZKDatabase.java，commitLogCount）。`,
    snapshotEvery: `快照间隔
      节点每交付这么多个事务，就生成一次快照并清理日志。ZooKeeper：100000（ZooKeeperServer.java，snapCount），日志由单独的任务清理。`,
    fuzzySnapshots: `模糊快照
      一边继续处理事务，一边逐个键复制状态，重启后在这份快照上重放日志。关闭：一次复制全部状态。`,
    snapshotPause: `每个键的耗时
      生成模糊快照时，复制一个键要花多久。`,
    diskLatency: `磁盘延迟
      把日志中的提案刷盘要花多久。0 表示没有延迟。`,
    strictFsync: `严格刷盘
      开启：一次刷盘只包含开始之前的写入，之后的写入要等下一次刷盘。关闭：之后的写入也包含在内，与早先保存的运行一致。`,
    counterLimit: `计数器上限
      一个 epoch 最多能有多少个事务。ZooKeeper：4294967295，即 32 位能表示的最大值（Leader.java，propose）。`,
    waitForLeader: `计划中的请求等待 Leader
      开启：计划中发给 Leader 或不可用节点的请求，等到有可达且就绪的 Leader 再发给它。关闭：请求按原样发送；需要 Leader 却没有 Leader 时跳过。`,
    sessionLimit: `会话数
      最多记住多少个客户端会话。超出后，删除最久未使用的会话。`,
  }),
};

export const chineseScenarios = scenarioTexts({
  'epoch-and-write': `从选举到第一次写入
    3 个节点依次经历 ZAB 的各个阶段：选举、发现、同步，最后广播 x = 1。`,
  'next-epoch': `Leader 崩溃后进入新 epoch
    Leader 崩溃，另外两个节点选出 n2。n2 在 epoch 2 中处理写入，并在旧 Leader 回来后帮它追上进度。`,
  'surviving-proposal': `Leader 崩溃，提案还在
    x = 2 只有 n1 收到，Leader 还没来得及提交就崩溃了。n1 当选后提交了这次写入，尽管 c1 始终没有收到响应。`,
  'one-write': `一次选举，一次写入
    n3 的节点 ID 最大，因此当选。3 个节点完成同步，然后各自应用 c1 的写入。`,
  'first-epoch': `从选举到广播
    5 个节点启动时的事务历史各不相同。它们选出事务历史最长的 n3，接受它的 epoch 和事务历史，然后为 c1 提供服务。`,
  election: `逐张选票看选举
    “选票”表显示，n2 的事务历史最长，但 epoch 较旧，所以所有节点都改投 n3。n3 崩溃后，它们在第 2 轮重新投票。`,
  'epoch-ignored': `选票不比较 epoch
    n1 凭更长的事务历史当选，并提交了 1.2。随后 n3 凭更大的 zxid 2.1 当选，1.2 就此丢失。`,
  'leader-crash': `Leader 崩溃
    各 Follower 的连接断开，它们选出 n4 担任 epoch 2 的 Leader。n5 以 Follower 的身份重新加入，并收到 DIFF。`,
  'skipped-proposal': `被跳过的提案必须丢弃
    Leader n3 把 x = 2 写入日志，还没有 Follower 收到，它就崩溃了。epoch 2 开始时没有这次写入，所以 n3 回来后必须删除它。`,
  'diff-trunc-snap': `DIFF、TRUNC 和 SNAP
    n5 要同步 4 个 Learner：n1 缺少最新的事务（DIFF），n4 已是最新，n3 落后很多（SNAP），n2 多出一个事务（TRUNC）。`,
  'zk-1732': `ZK-1732：后启动的节点无法加入
    n1 还会比较选票的轮次和 zxid。n2、n3 投票的轮次不同，所以 n1 永远找不到 Leader。`,
  'stale-read': `过期读
    c1 已经写入 2，c2 却从落后的 n1 上读到 x 为 1。ZAB 允许这种情况。`,
  sync: `先 sync()，再做同样的读取
    n1 先收到之前缺少的提交消息，然后才收到 SYNC 的响应，所以 c2 等得更久，但读到的是 2。`,
  'sync-skipped': `不经过 Leader 的 sync()
    c2 先调用了 sync()，n1 却立即返回旧值 1。`,
  'commit-out-of-order': `乱序提交
    n3 的磁盘很慢，所以两个提案同时达到 Quorum。n3 先提交 1.2，n2 也就在 1.1 之前交付了它。`,
  'connection-lost': `连接被重置
    n1 和 Leader 都察觉到连接已关闭。n1 重新寻找 Leader，并收到 DIFF。`,
  'silent-link': `链路静默中断
    把 n1 与 Leader 之间的链路切断半秒，只会让消息晚到。第二次切断的时间超过了 syncLimit，双方于是关闭连接。`,
  'no-abdication': `不退位的 Leader
    n3 的事务历史较新，n2 却继续担任 Leader，导致 1.2 被删除。本次运行中 1.2 并未提交，但 n2 无从知道这一点。`,
  'no-quorum': `失去 Quorum 的 Leader
    n3 被隔离。过了 syncLimit，它就退位，不再为 c1 提供服务。n1、n2 在 epoch 2 中继续工作。`,
  'no-quorum-stays': `被隔离仍不退位的 Leader
    n3 被隔离后仍然担任 Leader。它什么也提交不了；x 早已变成 2，它却还向 c1 返回 1。`,
  'unknown-outcome': `响应丢失，结果未知
    连接断开，c1 追加操作的响应随之丢失，c1 无法知道 x 是不是“a”。它重试追加，x 就变成了“aa”。`,
  'duplicate-request-broken': `重复的请求再次执行
    c1 与 n1 的连接断开，改向 n2 重试。一次追加变成了两个事务，x 最终是“aa”。`,
  observers: `Observer
    n4、n5 接收已提交的事务，但不投票。n1、n2 宕机后，就凑不够 Quorum 了。`,
  'zk-2959': `ZK-2959：计入了 Observer
    n3 只靠 Observer n4 就确立了 epoch 1。n1、n2 对此并不知情，于是 n2 也成了 epoch 1 的 Leader。`,
  'zk-2845': `ZK-2845：按内存状态投票
    n1 的日志到 1.2 为止，投票时却只报了 1.1。它收到空的 DIFF，事务历史从此与 n2 分叉。`,
  'zk-3911': `ZK-3911：已确认，未落盘
    1.2 还没落盘，n1 就确认了 NEWLEADER，n3 随即提交 1.2。断电之后，没有 1.2 的 n1 当选 Leader。`,
  'zk-4643': `ZK-4643：epoch 先于事务历史落盘
    n1 在两次写磁盘之间崩溃，结果有 currentEpoch 2，却没有 1.2。它凭这个 epoch 当选，n2 只好删除一个已提交的事务。`,
  'zk-1549': `ZK-1549：快照含有未提交的数据
    n3 重启时生成的快照包含 1.2，而其他节点都没有这个事务。TRUNC 删掉了日志中的 1.2，却删不掉快照中的，所以 n3 上的 x 一直是 2。`,
  'zk-1154': `ZK-1154：DIFF 留下未提交的事务
    n3 的最新 zxid 是 1.2，介于 1.1 和 2.1 之间，却不在 Leader 的日志中。n3 收到的是 DIFF，于是留下了一个从未提交的事务。`,
  'zk-3642': `ZK-3642：快照只在内存中
    n1 收到 SNAP 后没有写入磁盘，所以它确认的事务历史只存在于内存中。`,
  'propose-to-synced': `提案只发给已同步的节点
    提议 1.2 时，n1 正在同步。n1 始终没有收到 1.2，写入 1.3 后日志就出现了空洞。`,
  'forgotten-promise': `忘记 acceptedEpoch
    n2 接受了 n3 的 epoch 1，重启后却忘了，又自己确立了 epoch 1。这个 epoch 于是有了两个 Leader。`,
  'zk-1192': `ZK-1192：未经 Quorum 接受的 epoch
    还没有其他节点接受，n3 就用上了 epoch 1。n2 对此并不知情，也成了 epoch 1 的 Leader。`,
  'fuzzy-snapshot': `从模糊快照恢复
    生成快照时逐个复制键，其间 z 发生了变化。n1 重启后，在已包含这次修改的快照上重放日志，z 依然正确。`,
  'fuzzy-snapshot-broken': `在模糊快照上重放命令
    快照已包含一次追加，n1 重启时却又执行了一遍。从此，n1 上 z 的值与其他节点不同。`,
  'zk-1277': `ZK-1277：计数器溢出
    n3 的计数器溢出到了 epoch 部分，于是各节点还在 epoch 1，日志中却出现了 2.1。`,
});
