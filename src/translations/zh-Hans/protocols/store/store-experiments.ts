import { translate } from '#model/translation.ts';
import type { experimentStrings } from '#protocols/store/strings/experiments.ts';
import { scenarioTexts } from '#translations/texts.ts';

export const table = translate<typeof experimentStrings>(
  'store-experiments',
  scenarioTexts({
    'design/consensus': `默认强一致
      3 个 Raft 分片，各有 3 个副本。读请求也经过日志，所以每个响应都是线性一致的。`,
    'design/low-latency': `速度优先于安全
      主节点异步复制，读请求可发给任意副本，因此响应更快，但可能读到旧值，故障切换也可能丢失写入。`,
    'design/read-heavy': `读多写少，带缓存
      大部分读请求由缓存响应。缓存重启时由有界队列保护分片，键按一致性哈希分布。`,
    'design/counters': `加锁的计数器
      每次更新都先对键加锁，读出后再写回。更新受 fencing token 保护，分片用 ZAB 复制。`,
    'design/elastic': `随时可扩容
      3 个 Multi-Paxos 分片，外加 3 个备用分片。目录会把键迁移到负载最低的分片。`,
    'design/archive': `带备份的文件归档
      文件以去重后的数据块形式保存在同步复制的主节点上，采用范围分片，并持续备份。`,
    'leader-crash': `有负载时 Leader 崩溃
      s1 的 Leader 在 8 s 时崩溃，此时有 1,000 个活跃用户。选举期间延迟陡增，但没有请求失败。`,
    standard: `标准运行
      1,000 个用户，持续 60 s。s1 的 Leader 在 20 s 到 40 s 之间宕机。该分片的请求要等待选举结束，但都不会失败。`,
    zones: `单机架、三可用区与三地域
      副本位于不同的可用区时，每个请求都要等一次跨区往返，而且 3 个路由节点中有 2 个离 Leader 也很远。`,
    'zones/main': `单机架
      每条消息耗时 1–2 ms。`,
    'three-zones': `三可用区
      跨可用区的消息耗时 5 ms。`,
    'three-regions': `三地域
      跨地域的消息耗时 40 ms。`,
    'zone-outage': `一个可用区宕机
      可用区 z1 在 3 s 到 7 s 之间宕机。有 3 个可用区时，分片仍有多数派。只有 2 个可用区时，3 个副本中有 2 个在 z1，分片会停止服务。`,
    'zone-outage/main': `三可用区
      每个可用区有一个副本和一个路由节点。`,
    'two-zones': `双可用区
      可用区 z1 有 2 个副本和 2 个路由节点。`,
    'slow-disk': `慢盘在 Leader 上还是 Follower 上
      从 2 s 起，某个节点刷盘一次需要 100 ms。如果是 Leader，每个请求都会变慢。如果是 Follower 则几乎没有影响，因为另外 2 个副本就构成多数派。`,
    'slow-disk/main': `Leader 慢盘
      每个条目都要先等上一次刷盘结束，再等自己的那次刷盘。`,
    'slow-follower': `Follower 慢盘
      Leader 靠另一个 Follower 完成提交。`,
    'healthy-disks': `没有慢盘
      每次刷盘耗时 2 ms。`,
    'read-modes': `日志读、ReadIndex 与租约读
      三者都是线性一致的。ReadIndex 省去了组提交和刷盘，租约读还省去了跨可用区的往返。`,
    'read-modes/main': `日志读
      读请求和写请求一样，需要复制和刷盘。`,
    'read-index': `ReadIndex
      Leader 用一轮心跳确认自己仍是 Leader。`,
    lease: `租约读
      Leader 立即响应。只有各时钟的走速大致相同时，这样做才安全。`,
    'add-shards': `有热点键时从 3 个分片扩到 6 个
      7 s 时添加 3 个分片。有一个键占了五分之一的请求，又始终在同一个分片上，所以吞吐量没有翻倍。`,
    'add-shards/main': `有热点键
      100 个键的热度服从 Zipf 分布。`,
    'no-hot-key': `没有热点键
      1,000 个键的热度相同。`,
    'retry-storm': `用户引发的重试风暴
      Leader 在 3 s 到 5 s 之间变慢。用户超时后重试，这些重试让 Leader 恢复之后仍然持续过载。`,
    'retry-storm/main': `无界队列
      Leader 接受所有调用，但处理完时已经太晚。`,
    'bounded-queue': `有界队列
      已有 25 个调用在排队时，Leader 立即拒绝新的调用。`,
    'resend-storm': `路由节点引发的重试风暴
      Leader 在 4 s 时崩溃。每个调用只要等满 50 ms，路由节点就会重发，重复的调用让新 Leader 持续过载。`,
    'resend-storm/main': `不采取措施
      路由节点无限制地重发，Leader 处理每个重复的调用。`,
    'drop-duplicates': `丢弃重复调用
      如果同一个调用已在排队，Leader 就忽略重发的那个。`,
    'router-budget': `重试预算
      重发最多只能让负载增加 10%。`,
    'cold-cache': `冷缓存
      缓存一直掩盖着分片太慢的问题。22 s 时缓存重启，此后响应都来得太晚，无法再填满缓存。`,
    'cold-cache/main': `无界队列
      分片接受所有读请求，但处理完时已经太晚。`,
    'short-queue': `有界队列
      已有 5 个读请求在排队时，分片立即拒绝新的读请求，其余的都能按时处理。`,
    'async-failover': `同样的崩溃，有无共识的区别
      Leader 在 4 s 时崩溃。异步复制的主节点会丢失已确认的写入，其他方案则不会。`,
    'async-failover/main': `异步复制
      主节点立即确认写入，最多 200 ms 后才复制。`,
    raft: `Raft
      多数派保存了写入之后，Leader 才确认。`,
    'primary-sync': `同步复制
      主节点要等一个从节点确认。主节点发生故障后，由监控节点另选节点接替。`,
    'stale-reads': `从落后的副本读到旧值
      在 3 s 到 6 s 之间，复制会延迟 100 ms。落后的副本会返回已被覆盖的值。`,
    'stale-reads/main': `从任意副本读取
      每个副本都用本地状态响应。`,
    'leader-reads': `从 Leader 读取
      读请求经过日志。`,
    'stale-cache': `从缓存读到旧值
      在 3 s 到 5 s 之间，r1 连不上缓存，缓存因此漏掉了经过 r1 的写入。链路恢复后，仍然会读到旧值。`,
    'stale-cache/main': `TTL 为 10 s
      旧值最多会保留 10 s。`,
    'short-ttl': `TTL 为 0.5 s
      旧值过期得更快，落到分片上的读请求也更多。`,
    'lost-updates': `不加锁导致更新丢失
      没有任何故障，但同时更新同一个键的请求会互相覆盖。`,
    'lost-updates/main': `不加锁
      请求先读出键的值，再写入。`,
    fenced: `锁带 fencing 校验
      分片只接受锁的当前持有者的写入。`,
    'expired-lease': `锁的租约过期
      r1 暂停 3 次，每次都比租约更久。继续运行后，它仍凭原来的锁写入，而这些锁已被别人获取。`,
    'expired-lease/main': `锁不带 fencing 校验
      任何曾经持有过锁的一方来写入，分片都会接受。`,
    'hot-lock': `排队等一把锁
      热点键的更新速度超过了锁的交接速度。分片还有余力，这些更新却超时了。`,
    'hot-lock/main': `有热点键
      8 个键的热度服从 Zipf 分布。`,
    'too-few-copies': `双副本的可用性不比单副本高
      Leader 在 3 s 到 7 s 之间宕机。另一个副本不构成多数派，所以 Leader 恢复之前，分片会停止服务。不过，坏掉一块磁盘时，多一个副本确实能保住数据。`,
    'too-few-copies/main': `双副本
      两个副本都在才构成多数派。`,
    'one-copy': `单副本
      没有其他副本可以接任。`,
    'three-copies': `三副本
      多数派需要 2 个副本。`,
    'even-copies': `四副本的可用性不比三副本高
      一个副本在 2 s 时崩溃，另一个在 4 s 时崩溃。只有五副本的分片还能继续服务。`,
    'even-copies/main': `四副本
      多数派需要 3 个副本。`,
    'five-copies': `五副本
      多数派需要 3 个副本。`,
    'single-router': `唯一的路由节点崩溃
      r1 在 3 s 到 6 s 之间宕机。分片本身正常，但请求都到不了分片。`,
    'single-router/main': `一个路由节点
      负载均衡器没有别的路由节点可用。`,
    'two-routers': `两个路由节点
      负载均衡器会改试另一个路由节点。`,
    'hash-resharding': `按哈希分片时添加第 4 个分片
      9 s 时添加一个分片。需要迁移的键是四分之三，而不是四分之一，所以等待迁移的请求多得多。`,
    'hash-resharding/main': `哈希
      用键的哈希值对分片数取模，得到所在的分片。`,
    'consistent-hash': `一致性哈希
      只迁移分给新分片的键。`,
    'sequential-inserts': `范围分片下的顺序插入
      新键彼此相邻，大部分读请求又都访问新键。新键过多地集中在一个分片上，该分片的队列越排越长。`,
    'sequential-inserts/main': `区间
      每个分片负责若干区间，区间内的键彼此相邻。`,
    hash: `哈希
      相邻的键会落到不同的分片。`,
    restore: `时间点恢复
      用户暂停操作，8 s 时把系统恢复到 6.9 s。归档日志能恢复到这个时刻，快照则只能退回到 4 s。`,
    'restore/main': `快照
      监控节点每 4 s 复制一遍所有的键。`,
    continuous: `持续备份
      监控节点还会归档两次快照之间的变更。`,
  }),
);
