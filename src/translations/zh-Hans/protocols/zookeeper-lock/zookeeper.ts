import { translate } from '#model/translation.ts';
import type { zookeeperStrings } from '#protocols/zookeeper-lock/strings/en.ts';
import { scenarioTexts, titledTexts } from '#translations/texts.ts';
import { commonScenariosChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-scenarios.ts';
import { chineseNotes } from './zh-notes.ts';
import { chineseProperties, chineseRules } from './zh-properties.ts';
import { chineseView } from './zh-view.ts';

export const table = translate<typeof zookeeperStrings>('zookeeper', {
  name: 'ZooKeeper 锁',
  system: 'ZooKeeper',
  promise: '客户端通过创建临时顺序节点来排队等锁。序号最小的持有锁，释放时只唤醒紧随其后的客户端。',
  survives: [
    '持有者崩溃：它的会话过期，排在下一位的客户端拿到锁',
    '持有者因网络分区连不上任何节点：它会在会话过期前停下',
    'Leader 崩溃：会话和锁都在日志中，只要客户端及时重连就不会丢失',
    '墙上时钟跳变：会话超时使用单调时钟计时',
  ],
  fails: [
    '持有者暂停的时间超过会话超时：只有资源能拒绝它的写入',
    '节点与 Leader 之间出现网络分区，或者节点暂停、变慢：它的客户端可能还在依赖已过期的会话',
    'Leader 的时钟走得快：会话提前过期',
    '多数节点失效：任何客户端都无法获取或释放锁',
    '链路太慢，建立会话的耗时既超过两个 tick，又超过会话超时除以节点数：客户端始终连不上',
  ],
  differences: [
    '在 ZooKeeper 3.9.3 上，服务中断 20 s 时，使用 Curator 5.7.1 的等待者会用完三次重试而失败。这里它会一直等到 `giveUpAfter`。',
    '经历这样的中断后，kazoo 2.8.0 可能重连得太晚，保不住会话。这里客户端每隔 `reconnectAfter` 就重试一次。',
    'sync() 总是等待所有未提交的提案。在 ZooKeeper 中，直连 Leader 的客户端只等待自己的提案。',
    'znode 树中只保存锁、选举等典型用法（recipe）所需的内容，znode 没有 ACL。',
    '这里只在典型用法（recipe）需要等待的地方留下监听：已存在的锁节点，以及尚不存在的 Leader znode。ZooKeeper 的 `exists` 则无论 znode 是否存在都会留下监听。',
    '序号不会溢出。ZooKeeper 的计数器是 32 位有符号整数，超过 2,147,483,647 后会变成负数。',
  ],
  rules: chineseRules,
  properties: chineseProperties,
  notes: chineseNotes,
  scenarios: {
    ...commonScenariosChinese,
    ...scenarioTexts({
      'waiting-in-line': `5 个客户端排队
        每个等待的客户端都监听自己前面的 znode。一次释放只唤醒其中一个，锁按顺序授予。`,
      herd: `惊群效应
        4 个等待的客户端都监听目录。一次释放把它们全部唤醒，却只有一个能拿到锁。`,
      'readers-together': `读者共享，写者排队
        c1、c2 共享这把锁，写者 c3 要等它们都解锁。排在 c3 后面的读者等 c3 用完，再一起拿到锁。`,
      'holder-cut-off': `持有者遇到网络分区
        c1 收不到所连节点的消息，于是在 c2 拿到锁之前就停止使用锁。它始终没有写入。`,
      'holder-cut-off-works-on': `持有者遇到网络分区仍继续工作
        c1 无视连接已经断开。会话过期时，它仍自认为持有锁。`,
      'lock-outlives-leader': `Leader 崩溃，锁仍在
        c1 持有锁期间，Leader 崩溃了。新 Leader 在日志中找到了会话和 znode，c2 继续等待。`,
      'sessions-end-with-leader': `新 Leader 结束所有会话
        新 Leader 从未收到过 c1 的消息，于是把它的会话视为已过期。c1 一直在续期，却还是失去了锁。`,
      'lost-create-reply': `创建请求的响应丢失
        c1 不知道自己的 znode 已经创建，于是又建了一个。它排在自己的第一个 znode 后面等待，c2 也一样。`,
      'dying-node': `旧会话留下的 znode
        服务中断之后，c1 建立新会话，发现自己的旧 znode 排在队首。这个 znode 随后过期，c1 却始终收不到通知。`,
      'watch-lost-with-server': `监听随节点一起丢失
        c1 解锁时，c2 所连的节点恰好崩溃。c2 改连另一个节点，而那个节点对它的监听一无所知。`,
      'predecessor-gone': `前驱节点过早删除
        c2 已列出 znode，但还没设置监听，c1 就解锁了。c2 在等一个永远不会到来的事件。`,
      'late-unlock': `旧持有者解锁
        c1 在会话过期后恢复运行，删除了这把锁下排在最前的 znode，而这个 znode 此时属于 c2。`,
      'number-given-twice': `两个 znode，同一个序号
        znode 按现有数量编号。一次释放之后，c3 得到了与 c2 相同的序号，双方都没有看到更小的序号。`,
      'leader-hears-nothing': `Leader 收不到持有者的消息
        c1 向一个 Follower 发送 ping，Follower 回复了，却没有上报 Leader。客户端运行正常，连接也在，会话却过期了。`,
      'expired-on-one-server': `会话只在一个节点上结束
        Leader 不经事务就删除了 c1 的 znode。连在 Leader 上的客户端拿到了锁，但在 Follower 看来，持有者仍是 c1。`,
      'replaced-leader-answers': `已被取代的 Leader 仍在提供服务
        n3 不知道其他节点已有了新 Leader。c1 改连 n3，发现列表中没有自己的 znode。`,
      'fast-leader-clock': `Leader 的时钟以两倍速运行
        c1 遇到网络分区，会话只过了大约一半的超时时间就过期了。没有任何节点暂停，c2 却在 c1 仍自认为持有锁时拿到了锁。`,
      election: `客户端选举 Leader
        Candidate 像等锁一样排队。c2 在暂停期间排到了队首，所以在它恢复运行并确认当选之前，一直没有 Leader。`,
      'leader-unaware': `不知道自己当选的 Leader
        c3 把排在最前的 Candidate 当作 Leader，也就是 c2。但 c2 正处于暂停状态，还不知道自己已当选。`,
      'leader-awaited': `监听不存在的 znode
        c3 检查 Leader znode 是否存在，并设置监听。c1 创建这个 znode 时，c3 会收到通知。`,
      'leader-missed': `Leader 当选又卸任，却无人察觉
        c3 断开连接期间，c1 当选后又卸任了。c3 重新设置监听，但没有收到事件，ZooKeeper 也不保证会有这个事件。`,
      'lock-revoked': `撤销一把锁
        c3 向 c1 的 znode 写入“unlock”。c1 监听着这个 znode，完成更新后就解锁，c2 随即拿到锁。`,
      'revocation-needs-consent': `撤销须经持有者同意
        有客户端要求解锁时，持有者正处于暂停状态。在它恢复运行并删除自己的 znode 之前，锁一直归它所有。`,
      'conditional-delete': `带条件的删除
        c1 无视撤销请求，于是 c3 删除了它的 znode，此时该 znode 的版本是 1。对 c2 的 znode 执行同一条命令则会失败，因为它的版本是 0。`,
      'own-timeouts': `客户端自选会话超时
        c1 请求 100 ms，得到 2 个 tick；c2 请求 9000 ms，得到 20 个 tick。两者都崩溃后，c1 的锁早已易主，c2 的锁才过期。`,
      'session-needs-password': `恢复会话需要密码
        c1 崩溃后，c2 试图凭会话 ID 恢复 c1 的会话。节点拒绝了它，会话过期，c3 拿到锁。`,
      'session-taken-over': `会话被接管
        没有密码保护时，c2 在 c1 崩溃后接管了 c1 的会话，并一直续期。c1 的 znode 因此保留下来，c3 只能继续等待。`,
      'answer-overtakes-event': `响应先于事件到达
        c1 监听自己的 znode，然后删除它。事件延迟了，所以监听还没触发，c1 就看到了删除的结果。`,
      'event-overtakes-answer': `事件先于响应到达
        c2 先收到事件，后收到用来注册监听的响应，所以忽略了这个事件。此后它一直在等一个已经触发过的监听。`,
    }),
  },
  settings: titledTexts({
    sessionTimeout: `会话超时
      收不到会话的消息时，Leader 还会把它保留多久；客户端也可以用“new-session”另行指定。节点允许的范围是 2 到 20 个 tick，按 ZooKeeper 的示例配置就是 4 s 到 40 s。客户端空闲达到超时时间的三分之一就发送 ping；节点无响应达到三分之二，就改连其他节点。`,
    reconnectAfter: `客户端重连间隔
      客户端等待多久后尝试下一个节点。ZooKeeper 的客户端会随机等待，最长 1 s。`,
    clientExpires: `客户端自行判定会话过期
      开启：失去联系的时间达到会话超时的 4/3 倍，就判定过期，较新的 ZooKeeper 客户端就是这样。关闭：只有节点告知会话已结束，才判定过期。`,
    longestPingInterval: `ping 的最长间隔
      客户端这么久没有发出请求，就发送 ping；如果会话超时的三分之一更短，则以它为准。ZooKeeper 的客户端取 10 s。`,
    revocable: `锁可撤销
      开启：客户端监听自己的 znode，一旦“revoke”往里面写入“unlock”，就解锁。每次加锁会因此多一次读取。关闭：持有者从不读取自己的 znode。`,
  }),
  values: {},
  timers: {
    expiry: '会话检查',
    ping: 'ping 定时器',
    silence: '连接超时',
    session: '会话超时',
    reconnect: '重连定时器',
  },
  view: chineseView,
});
