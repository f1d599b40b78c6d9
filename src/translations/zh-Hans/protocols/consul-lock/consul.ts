import { translate } from '#model/translation.ts';
import type { consulStrings } from '#protocols/consul-lock/strings/en.ts';
import type { PropertyParams } from '#protocols/consul-lock/verify/properties.ts';
import { asTyped, propertyTexts, scenarioTexts, titledTexts } from '#translations/texts.ts';
import { callNotesChinese, callTimersChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-calls.ts';
import { commonScenariosChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-scenarios.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { chineseNotes } from './zh-notes.ts';
import { chineseView } from './zh-view.ts';

export const table = translate<typeof consulStrings>('consul', {
  name: 'Consul 锁',
  system: 'Consul',
  promise:
    '客户端通过会话获取一个键，键所在的存储通过 Raft 复制。会话失效后，键在 lock-delay 期间不可获取，好让持有者有时间停下来。',
  survives: [
    '持有者崩溃：经过两倍的 TTL 再加上 lock-delay，下一个客户端拿到锁',
    '任意少数派节点崩溃：会话和键都会保留，新 Leader 会让所有 TTL 重新计时',
    '时钟跳变：会话和 lock-delay 都使用单调时钟',
  ],
  fails: [
    '持有者一直暂停到会话和 lock-delay 都结束之后：只有资源能拒绝它的写入',
    '持有者遇到网络分区：Consul 客户端不理会续期失败，所以下一个客户端拿到锁后，原持有者仍在工作',
    'Leader 或客户端所连的节点崩溃：阻塞查询失败，等待中的客户端收到错误，没有监控重试的持有者则会放弃锁',
    '健康检查误报或运维人员干预：持有者还在工作，会话就结束了',
    '续期的响应严重迟到或来自已被取代的 Leader，以及时钟漂移',
    '从快照重启，这会丢失 lock-delay',
    '把锁索引用作 fencing token，却在下一个持有者获取之前删除了键（“consul lock”命令就是这样）',
    '公平性：等待中的客户端全部被唤醒，谁都可能抢到锁',
  ],
  differences: [
    'Leader 崩溃后，Consul 1.7.3 的持有者只发送一次释放请求，而这次请求会失败。于是键要再被占用两倍的 TTL 加上 lock-delay。这里持有者会重发释放请求，所以选举一结束锁就空闲了。',
    '连续一个 TTL 续期失败后，Consul 1.7.3 的客户端就不再续期，即使节点恢复了，它也会失去锁。这里客户端会一直尝试。',
    'Leader 崩溃会让阻塞查询失败，这与 Consul 1.7.3 一致。后来的源码会重试这类查询（pull request 10299），但未经实测。',
    'Consul 在收到一致性读请求时，以及唤醒该请求时，都会确认 Leader 身份。这里是在每次响应之前确认。',
    '在 Consul 1.7.3 中，读取失败后持有者会等一会儿再重试；如果没能及时选出 Leader，请求就会失败。这里持有者立即重试，请求也会无限期地等待 Leader。',
    'Consul 客户端与本地的 agent 通信，由 agent 选择节点。这里客户端和它的 agent 是同一个节点，超过 `retryAfter` 没有响应就改连下一个节点。',
    '`consul lock` 命令退出时会删除键，锁索引又从 1 开始，因此不能用作 fencing token。这里释放锁时会保留键，与 Go 客户端库的 `Unlock` 一样。设置 `behavior=delete` 时，token 是修改索引。',
    'Consul 的各个 agent 互相探测。这里由 Leader 探测它们（`nodeCheck`）。',
    '在 Consul 中，节点或检查被移除后，必须重新注册，会话才能引用。这里没有服务目录，所以客户端可以立即创建下一个会话。',
    '在 Consul 中，任何客户端都能写任何键。这里只有 `lock` 会写入值。',
  ],
  rules: titledTexts({
    'acquire-if-free': `只获取空闲的键
      只有键没有被任何会话持有，获取操作才会设置键的会话，并把锁索引加 1。`,
    'lock-delay': `会话失效后暂时封锁键
      会话失效后，在 lock-delay 结束之前，任何客户端都不能获取它的键。正常释放则没有这段延迟。`,
    'delay-at-the-leader': `写日志前检查 lock-delay
      lock-delay 期间，Leader 直接拒绝获取请求，不发起提案。关闭此规则后，每个节点在应用条目时各自检查自己的定时器。`,
    'invalidate-releases': `会话失效时释放它的键
      结束会话的那条日志条目，会释放或删除该会话持有的键。`,
    'watch-own-lock': `持有者监控自己的键
      持有者失去键时，会通过阻塞查询得到通知。关闭此规则后，它要到下次续期时才会发现。`,
  }),
  properties: propertyTexts<PropertyParams>(
    {
      HolderExists: `持有键的会话必须存在
        在每个节点上，持有键的会话都存在。`,
      SameKeys: `各节点的键一致
        应用了相同条目的节点，保存的键也相同。`,
      DelayHeld: `遵守 lock-delay
        Leader 应用会话失效的条目后，在 lock-delay 结束之前，不接受任何获取该键的请求。更换 Leader 或存在时钟漂移时，不保证这一点。`,
      HolderTold: `持有者会收到通知
        没有故障时，如果运维人员结束了持有者的会话，持有者最多经过与 Leader 的两次往返就会得知；如果它用的是一致性读，还要再加一轮心跳。`,
    },
    {
      HolderExists: ({ node, lock, session }) =>
        zh`在 ${node} 上，键 ${lock} 由会话 ${session} 持有，但该会话已经结束。`,
      SameKeys: ({ node, other, lock, index }) =>
        zh`${node}、${other} 都已把日志应用到条目 ${index}，但两者的键 ${lock} 不一致。`,
      DelayHeld: ({ client, lock, after, delay }) =>
        zh`原持有者的会话失效才 ${after} ms，${client} 就拿到了 ${lock}，而 lock-delay 是 ${delay} ms。`,
      HolderTold: ({ client, lock, after }) => zh`授权已经结束 ${after} ms，${client} 却仍自认为持有 ${lock}。`,
    },
  ),
  notes: { ...callNotesChinese, ...chineseNotes },
  scenarios: {
    ...commonScenariosChinese,
    ...scenarioTexts({
      'all-wake': `全部唤醒，只有一个抢到
        这里没有队列。c2 等得最久，但它的消息传得稍慢一些。`,
      'through-a-follower': `经由 Follower 转发
        c1 连不上 Leader。有一个 Follower 替它转发续期请求，所以它保住了锁。`,
      'cut-off-holder-goes-on': `网络分区后持有者仍在工作
        Consul 客户端不理会续期失败。c2 拿到了锁，而 c1 在网络恢复之前一直自认为持有锁。`,
      'holder-times-renewals': `持有者自行判断续期超时
        与 Consul 客户端不同，c1 只要连续一个 TTL 都没能续期，就会停下来。这比 c2 拿到锁要早得多。`,
      'leader-crash-ends-lock': `Leader 崩溃，持有者放弃锁
        会话还在，但阻塞查询失败了。由于没有监控重试，c1 放弃了锁，c2 也不再等待。`,
      'acquire-overwrites': `无条件获取
        两个客户端都发现键是空闲的，于是都获取了它。`,
      'short-pause': `暂停两秒也不会丢锁
        要经过两倍的 TTL 再加上 lock-delay，其他客户端才能拿到锁。c1 早在那之前就恢复运行了。`,
      'operator-ends-session': `运维人员结束会话
        持有者通过阻塞查询得到通知。在 lock-delay 结束之前，c2 的请求都会被拒绝。`,
      'check-removed': `运维人员移除健康检查
        c1 的会话依赖这项检查，因此随之失效。在 c2 获取这个键之前，键里一直保留着 c1 的值。`,
      'holder-not-told': `持有者不监控自己的键
        运维人员结束了 c1 的会话，但 c1 继续使用锁，直到下次续期。`,
      'dead-session-holds': `已失效的会话仍持有键
        c1 的会话已经失效，却仍然持有键，这个键永远不会释放。`,
      'false-alarm': `一次误报
        c1 与锁服务节点之间发生网络分区，它所在的节点因此被判定为故障。c1 继续工作，并在 lock-delay 结束前完成。`,
      'no-lock-delay': `误报，且没有 lock-delay
        c1 还在工作，c2 就拿到了锁。全靠资源自己的校验，更新才没有丢失。`,
      'delay-forgotten': `lock-delay 丢失了
        快照不包含 lock-delay。两个 Follower 都从快照重启，随后 Leader 崩溃，继任者提前授予了锁。`,
      'delay-in-the-log': `各节点自己检查 lock-delay
        n3 较晚才得知会话失效，所以 c2 的获取请求到达时，它的延迟还没结束。只有它拒绝了这个请求。`,
    }),
  },
  settings: titledTexts({
    ttl: `会话 TTL
      客户端每过半个 TTL 为会话续期，Leader 则在两倍的 TTL 之后让会话失效。Consul 允许的范围是 10 s 到 24 h，它的锁客户端使用 15 s。`,
    lockDelay: `lock-delay
      持有者的会话失效后，键在多长时间内不可获取。Consul 默认是 15 s，最长允许 60 s。`,
    behavior: `失效会话的键
      release（Consul 的默认值）：键会保留，但没有持有者。delete：键连同锁索引一起删除，所以改用修改索引作为 fencing token。`,
    nodeCheck: `节点检查
      开启：如果客户端所在的节点连续 500 ms 没有响应 Leader 的探测，会话也会结束。关闭：会话只因 TTL 到期而结束，相当于进程出了故障，而节点上的 agent 还在运行。Consul 的会话默认带有这项检查。`,
    blockFor: `阻塞查询
      读请求等待键发生变化时，最多在 Leader 上挂起多久。Consul 的锁客户端使用 15 s。`,
    acquireAgain: `再次获取的间隔
      客户端因 lock-delay 被拒绝后，要等待多久。Consul 的锁客户端等待 5 s。`,
    consistentReads: `持有者使用一致性读
      开启（与 Consul 的锁客户端一致）：持有者读取自己的键时，Leader 要等多数派确认新一轮心跳之后才响应。关闭：Leader 立即响应，如果返回的状态比持有者已知的更旧，持有者就忽略它。`,
    readsFail: `阻塞查询可能失败
      开启（与 Consul 一致）：所连的节点或 Leader 崩溃时，阻塞查询会失败；一致性读在 Leader 退位时也会失败。关闭：客户端不断重试，直到读取成功，但 Consul 客户端不支持这样做。`,
    monitorRetries: `监控重试次数
      读取连续失败时，持有者重试几次才放弃锁。Consul 的 Go 客户端默认是 0，“consul lock”命令用的是 3。等待中的客户端从不重试。`,
    renewalDeadline: `无法续期就停止
      关闭（与 Consul 客户端一致）：持有者不理会续期失败。开启：连续一个 TTL 都没能续期，它就放弃自己的锁。Consul 客户端没有这个功能，应用程序必须自己实现。`,
    wallClockDelay: `lock-delay 使用墙上时钟
      关闭（与 Consul 一致）：lock-delay 使用单调时钟。开启：Leader 的墙上时钟突然调快，会让 lock-delay 提前结束；使用 Go 1.9 之前的版本时就可能这样。`,
    forwarding: `Follower 转发请求
      开启（与 Consul 一致）：Follower 把每个请求转发给 Leader，再把响应转交给客户端。关闭：它把客户端重定向到 Leader。`,
  }),
  values: asTyped('release', 'delete'),
  timers: {
    ...callTimersChinese,
    backlog: '处理下一批',
    ttl: '会话截止时间',
    health: '会话的节点检查',
    probe: '下次探测',
    delay: 'lock-delay',
    block: '阻塞查询超时',
    acquire: '下次尝试获取',
  },
  view: chineseView,
});
