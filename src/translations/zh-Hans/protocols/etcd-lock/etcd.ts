import { translate } from '#model/translation.ts';
import type { etcdStrings } from '#protocols/etcd-lock/strings/en.ts';
import type { PropertyParams } from '#protocols/etcd-lock/verify/properties.ts';
import { propertyTexts, scenarioTexts, titledTexts } from '#translations/texts.ts';
import { callNotesChinese, callTimersChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-calls.ts';
import { commonScenariosChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-scenarios.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { chineseNotes } from './zh-notes.ts';
import { chineseView } from './zh-view.ts';

export const table = translate<typeof etcdStrings>('etcd', {
  name: 'etcd 锁',
  system: 'etcd',
  promise:
    '存储通过 Raft 复制，每个客户端往里面写入一个带租约的键。锁归最早的键所有，该键的修订版本就是 fencing token。',
  survives: [
    '持有者崩溃：它的租约过期后，队列中的下一个客户端拿到锁',
    '任意少数派节点崩溃：新 Leader 会延长所有租约',
    '时钟跳变：租约的截止时间按单调时钟计算',
  ],
  fails: [
    '持有者暂停的时间超过租期：只有资源能拒绝它的写入',
    '节点卡住，哪怕只是 Follower：除非传输层保活及时发现，否则连着它的客户端不会换节点，最终失去租约',
    '等待者连接的节点没有 Leader：除非监听要求有 Leader，否则锁归它之后，它也可能收不到通知',
    '续期请求丢失或迟到：客户端只是定期检查租约，可能等下一个客户端拿到锁之后才发现锁已丢失',
    '应用程序不监听自己的会话：锁丢失时，互斥锁不会中断应用程序',
    '旧 Leader 还不知道自己已被取代：它仍会响应续期请求',
    'Leader 的时钟走得快：租约会提前过期',
    'Leader 更换的间隔比 TTL 还短：如果没有检查点，即使持有者已崩溃，租约也永不过期',
    '各客户端使用不同种类的 token：资源可能拒绝真正的持有者',
  ],
  differences: [
    'Go 客户端 3.5.16 把普通请求轮流发往所有端点，所以一个 Follower 卡住就会拖住所有客户端。这里客户端只把请求发给一个节点。',
    '在 etcd 3.5.16 中，Leader 卡住时，Follower 会为转发的续期请求等待 7 s，这可能让 10 s 的租约过期。这里客户端在 `retryAfter` 之后重试，能保住租约。',
    'gRPC 的传输层保活间隔至少是 10 s，所以在 etcd 3.5.16 中保不住 10 s 的租约。这里 `dialKeepAlive` 在 `retryAfter` 之后就起作用。',
    '在 etcd 3.5.16 中，Leader 刚崩溃时发出的加锁请求会因超时而失败。这里客户端会重试，即使开启了 `requireLeader` 也一样，因为它只影响监听。',
    'etcd 的 Follower 自己应用了条目之后就确认写入。这里 Follower 转交的是 Leader 的响应。',
    'etcd 处理读请求时用心跳确认 Leader 身份。这里读请求也是一条日志条目。',
    'etcd 按固定的时间表记录检查点，不受续期请求影响。这里每次续期后都重新计算间隔，而且续期请求要先等一条日志条目把检查点清除。',
    '在 etcd 中，只要 Raft 在最近三个心跳周期内有过 tick，撤销前就省去那一轮心跳。这里每次撤销过期的租约都要等一轮心跳。',
    'etcd 客户端每秒检查一次租约。这里的 TTL 更短，所以每 500 ms 检查一次（`expiryCheckEvery`）。',
    '在 etcd 中，任何客户端都能写任何键，而互斥锁不往自己的键里写值。这里只有 `lock` 会写入值。',
  ],
  rules: titledTexts({
    'revoke-by-log': `通过日志撤销租约
      过期的租约由一条日志条目撤销，该条目在同一个修订版本中删除租约的所有键。关闭此规则后，Leader 只从自己的存储中删除这些键。`,
    'revoke-only-as-leader': `只有 Leader 才能撤销
      撤销租约之前，节点先确认自己仍是 Leader：检查自己的 Raft 角色，如果开启了“撤销前先确认”，还要发送一轮心跳。关闭此规则后，已被取代的 Leader 会把提案转发给继任者。`,
    'extend-on-promotion': `新 Leader 延长所有租约
      续期请求不写入日志，所以新 Leader 把每个租约的剩余时间重置为完整的 TTL 加一个选举超时。关闭此规则后，它从授予租约的时刻算起。`,
    'expired-is-expired': `不为已过期的租约续期
      如果租约正在撤销，续期请求会等撤销完成，然后报告租约已结束。`,
    'create-once': `键不存在才写入
      事务先做比较，所以重复的请求读到的是键的创建版本。关闭此规则后，客户端会把最近一次 put 的修订版本误当成创建版本。`,
    'oldest-owns': `锁归最早的键所有
      锁归该前缀下创建版本最小的键所有。关闭此规则后，锁归按名称排第一的键所有。`,
    'wait-for-next-older': `监听前一个键
      等待中的客户端监听紧挨在自己前面的键，收到通知后再检查一次队列。关闭此规则后，所有客户端都监听最早的键。`,
    'watch-from-revision': `从读取时的修订版本开始监听
      即使键是在客户端读取之后、监听请求到达之前删除的，客户端也会收到通知。`,
    'check-key-after-wait': `等待结束后检查自己的键
      等到前面没有更早的键了，客户端还要确认自己的键和会话仍然存在。`,
    'guard-writes': `每个事务都比较锁的键
      事务读写 etcd 中的数据时，会比较客户端的键：创建版本仍与拿到锁时相同，事务才会成功。防护方式为“transaction”时适用。`,
  }),
  properties: propertyTexts<PropertyParams>(
    {
      LeaseKeys: `键随租约一起消失
        在每个节点上，每个键绑定的租约都存在。`,
      RevisionRises: `一次修改对应一个修订版本
        键发生变化时修订版本递增，每条日志条目最多加 1。应用了相同条目的节点，修订版本也相同。`,
      KeptAliveLives: `续期后的租约不会提前过期
        现任 Leader 为租约续期后，租约在 TTL 内不会过期。存在时钟漂移时，不保证这一点。`,
      TakenWithKey: `没有键就拿不到锁
        如果还没轮到某个客户端，它的键就被删除了，它就不会获取锁。`,
    },
    {
      LeaseKeys: ({ node, key, lease }) => zh`${node} 上有键 ${key}，却没有它绑定的租约 ${lease}。`,
      RevisionRises: ({ node, index, revision, other, otherIndex, otherRevision }) =>
        zh`${node} 应用条目 ${index} 后修订版本是 ${revision}，而${other === node ? '在这一步之前，它' : other}应用条目 ${otherIndex} 后修订版本是 ${otherRevision}。`,
      KeptAliveLives: ({ lease, client, after, ttl }) =>
        zh`${client} 的租约 ${lease} 续期了 ${ttl} ms，却在 ${after} ms 后就被撤销。`,
      TakenWithKey: ({ client, lock, lease }) =>
        zh`${client} 自认为持有 ${lock}，但它的键 ${`${lock}/${lease}`} 在等待期间已被删除。`,
    },
  ),
  notes: { ...callNotesChinese, ...chineseNotes },
  scenarios: {
    ...commonScenariosChinese,
    ...scenarioTexts({
      queue: `用键排队
        四个客户端请求同一把锁。等待中的客户端各自监听排在自己前面的那个键，所以每次释放只唤醒一个。`,
      'all-watch-the-holder': `所有客户端都监听持有者
        一次释放唤醒了三个客户端，其中两个只能继续等待。`,
      'first-by-name': `按名称排第一的键
        c2 持有锁。c1 的键创建得更晚，按名称却排在最前面。`,
      'missed-deletion': `监听设置得太晚
        c1 恰好在 c2 读取之后、监听之前解锁，于是 c2 一直在等一个已经错过的删除事件。`,
      'waits-for-itself': `客户端等待自己的键
        响应丢失后，c1 再次写入自己的键，随后把它误当成更早的键。于是 c1 一边等它被删除，一边不断为租约续期。`,
      'expired-while-waiting': `租约在等待期间过期
        c2 遇到网络分区，它的键被删除。c1 解锁后，c2 发现前面没有更早的键，c3 也一样。`,
      'unguarded-write': `数据在 etcd 中，却不做比较
        写入事务本可以比较锁的键，那样就不需要 token 了，但这里它不做比较。`,
      'leader-crashes': `Leader 崩溃，锁仍在
        键都在日志里，新 Leader 又会延长所有租约。c1 保住了锁，c2 在队列中的位置也不变。`,
      'no-extension': `新 Leader 不延长租约
        之前的续期请求新 Leader 都没有收到过，所以每个租约看上去都已过期。`,
      'renewed-for-ever': `持有者已崩溃，选举却不断延长租约
        c1 已经崩溃。每 800 ms 就有一任 Leader 崩溃，而每任新 Leader 都会延长租约。只要这种情况不停，c2 就得一直等。`,
      'lease-checkpoints': `检查点让无人续期的租约过期
        c1 崩溃，两任 Leader 也先后崩溃。每任 Leader 都把 c1 租约的剩余时间写入日志，下一任 Leader 接着计时。`,
      'through-a-follower': `经由 Follower 转发
        c1 连着一个 Follower，但连不上 Leader。Follower 替它转发续期请求，所以 c1 保住了锁。`,
      'follower-hangs': `Follower 卡住，客户端失去锁
        集群仍有 Leader 和多数派。c1 却一直向没有响应的 Follower 发送续期请求，直到租约过期。`,
      'stuck-watch': `等待者不知道锁已归自己
        c2 的监听在 n3 上，而 n3 与其他节点断开了。c2 改向别的节点续期，却始终不知道 c1 已经解锁，于是把 c3 也挡住了。`,
      'mixed-tokens': `两种 token 混用
        c2 的 token 是它拿到锁时的修订版本。c3 的 token 则是它加入队列时的修订版本，数值更小，所以 c3 虽然持有锁，却被资源拒绝了。`,
      'revoked-on-one-server': `只在 Leader 上撤销租约
        Leader 不写日志就删除了 c1 的键，从此各节点的状态出现分歧。`,
      'late-keep-alive': `为已过期的租约续期
        续期请求到达时，撤销条目正在复制。Leader 却照样把租约续了一个完整的 TTL。`,
      'old-leader-revokes': `旧 Leader 撤销有效的租约
        Leader 卡住了。客户端开启了传输层保活，所以察觉到异常，改向继任者续期。旧 Leader 恢复运行时，它记录的截止时间全都过了。`,
    }),
  },
  settings: titledTexts({
    ttl: `租约 TTL
      没有续期请求时，租约能维持多久。客户端每隔 TTL 的三分之一发送一次续期请求。etcd 客户端的会话默认是 60 s。租约时长至少是选举超时的 1.5 倍。`,
    checkpointEvery: `租约检查点间隔
      从最近一次续期算起，Leader 每隔这么久就把租约的剩余时间写入日志，新 Leader 会接着计时。0 表示从不记录，这也是 etcd 的默认行为。启用检查点后，etcd 每 5 分钟记录一次。`,
    headerTokens: `从响应头取 token 的客户端
      这里列出的客户端（例如“c1 c2”）以拿到锁那一刻整个存储的修订版本作为 token，其余客户端则使用各自键的创建版本。只用其中任何一种，token 都会随着锁易主而递增，混用则不然。`,
    confirmRevocations: `撤销前先确认
      开启：多数派确认了新一轮心跳之后，Leader 才提议撤销过期的租约。关闭：它只看自己的 Raft 角色。`,
    dialKeepAlive: `传输层保活
      关闭（etcd Go 客户端的默认值）：只要连接没有断开，续期请求和监听就一直留在没有响应的节点上。开启（相当于设置了 DialKeepAliveTime）：节点在客户端重试间隔内没有响应，它们就换到别的节点。真实的客户端至少需要 10 s 才能发现。`,
    expiryCheckEvery: `客户端检查租约的间隔
      客户端要等到下一次检查，才会发现租约已经过期。etcd 客户端每秒检查一次。设为 0 时客户端会立即发现，但 etcd 客户端不支持这样做。`,
    requireLeader: `监听要求有 Leader
      关闭（etcd Go 客户端的默认值）：节点没有 Leader 时，监听仍在该节点上等待。开启（相当于 WithRequireLeader）：该节点在三个选举超时之后取消监听，加锁请求随之失败并离开队列。`,
    forwarding: `Follower 转发请求
      开启（与 etcd 一致）：Follower 自己处理监听，其他请求一律转发给 Leader，再把响应转交给客户端。关闭：它把客户端重定向到 Leader。`,
  }),
  values: {},
  timers: {
    ...callTimersChinese,
    ttl: '租约截止时间',
    revoke: '下次撤销租约',
    checkpoint: '下个租约检查点',
    demote: 'lessor 降级',
    leaderless: '取消监听',
    ping: '下次传输层保活',
    pong: '传输层保活超时',
  },
  view: chineseView,
});
