import { titledTexts } from '#translations/texts.ts';

export const settingsChinese = titledTexts({
  replication: `复制方式
    分片的各个副本如何就日志达成一致。`,
  shards: `分片数
    一开始就分到键的分片有多少个。它们依次命名为 s1、s2 等。`,
  spareShards: `备用分片数
    额外运行的分片，在监控节点收到 add-shards 命令之前不保存任何键。如果计划要添加的分片更多，这个数会自动调高。`,
  sharding: `分片方式
    如何把键分配给各个分片。这也决定了添加分片时有多少键需要迁移。`,
  copies: `副本数
    每个分片的节点数，包括 Leader。s1 的节点依次命名为 s1a、s1b 等。`,
  routers: `路由节点数
    路由节点的数量。它们把每个请求转发给键所在的分片。`,
  zones: `可用区数
    路由节点和各分片的副本分散在多少个可用区中。可用区依次命名为 z1、z2 等。用户、负载均衡器、缓存和监控节点不属于任何可用区。`,
  zoneLatency: `跨可用区延迟
    消息从一个可用区到另一个可用区的单向延迟，不会低于普通的延迟。`,
  workload: `工作负载
    读请求和写请求的配比。选择“自定义”后，可以自己设定写请求比例。`,
  readFrom: `读取来源
    默认情况下，读请求也要经过 Leader 的日志。使用 Raft 时，Leader 也可以改用一轮心跳确认自己仍是 Leader（ReadIndex），或者凭租约立即响应。如果允许任意副本响应，副本会直接读取本地状态，可能读到旧值。`,
  cache: `缓存
    路由节点先查缓存，再从分片读取。缓存重启后，内容会丢失。`,
  cacheTtl: `缓存 TTL
    一个值在缓存中保留多久。`,
  locks: `锁
    “读-改-写”请求是否对键加锁。有 fencing 校验时，分片会拒绝旧持有者的写入。`,
  lease: `锁的租约
    如果持有者一直不写入，锁会保持多久。`,
  deduplication: `去重
    每个值都是由数据块组成的文件。数据块按哈希值只保存一份，不再有文件引用时就删除。`,
  chunksPerFile: `每个文件的数据块数
    开启去重时，每个值包含多少个数据块。处理一次数据块调用，耗时只有普通调用的十分之一。`,
  distinctChunks: `数据块种类数
    所有文件一共由多少种数据块组成。这个数越小，重复就越多。`,
  backup: `备份
    使用快照，只能恢复到生成快照的那些时刻。使用归档日志，可以恢复到任意时刻。`,
  backupInterval: `备份间隔
    监控节点每隔多久做一次快照或基础备份。它会保留最近的 10 份。`,
  archiveInterval: `归档间隔
    持续备份时，监控节点每隔多久拉取一次各分片的最新变更。`,
  linger: `组提交等待时间
    Leader 先用多长时间收集调用，再把它们合成一条日志条目来提议。设为 0 时，每个调用单独占一条。`,
  diskLatency: `磁盘延迟
    存储节点的日志刷盘一次需要多久。只有异步复制的主节点才会不等刷盘就确认写入。`,
  strictFsync: `严格刷盘
    开启：一次刷盘只涵盖它开始之前写入的数据，之后的写入要等下一次。关闭：之后的写入也算在内，与旧版本保存的运行记录一致。`,
  window: `在途条目数
    Raft 或 Multi-Paxos 的 Leader 最多可以有多少条已提议但未提交的条目。超出后，新的调用需要等待，并合并到下一个条目中。设为 0 时，Raft 允许 64 条，Multi-Paxos 允许 4 条，等待中的调用不合并。`,
  electionTimeout: `选举超时
    Follower 多久收不到 Leader 的消息就发起选举。设为 0 时，Raft 和 Multi-Paxos 取 150 ms，ZAB 取 1 s；跨可用区延迟或磁盘延迟较大时还会更长。主从复制何时更换主节点，则由“故障判定超时”决定。`,
  replicationLag: `异步复制延迟
    异步复制的主节点等待多久，才把新条目刷盘并发给从节点。`,
  snapshotEvery: `日志压缩间隔
    Raft、Multi-Paxos 和 ZAB 每积累多少条日志条目就压缩一次日志。主从复制则由主节点丢弃从节点已有的那部分日志。`,
  routerTimeout: `路由节点超时
    路由节点多久收不到分片的响应就重发调用。有多个可用区时，还会加上两次跨可用区往返的时间。`,
  routerRetryBudget: `路由节点重试预算
    超时重发的次数占路由节点请求数的比例上限。0 表示不限。`,
  dropDuplicates: `丢弃重复的调用
    原调用还在等待时，存储节点会忽略重发的调用。`,
  pingInterval: `ping 间隔
    监控节点每隔多久向所有节点发送一次 ping。`,
  failureTimeout: `故障判定超时
    节点多久没有响应，监控节点就判定它已宕机。如果是主节点，还会另选一个节点接替。`,
});

export const valuesChinese = {
  raft: 'Raft',
  'multi-paxos': 'Multi-Paxos',
  zab: 'ZAB',
  'primary-sync': '同步主从复制',
  'primary-async': '异步主从复制',
  hash: '哈希',
  'consistent-hash': '一致性哈希',
  range: '区间',
  directory: '负载感知目录',
  'ycsb-a': 'YCSB A：50% 更新',
  'ycsb-b': 'YCSB B：5% 更新',
  'ycsb-c': 'YCSB C：只读',
  'ycsb-d': 'YCSB D：5% 插入，读取最新的键',
  'ycsb-f': 'YCSB F：50% 读-改-写',
  none: '无',
  snapshots: '定期快照',
  continuous: '基础备份加归档日志',
  unfenced: '无 fencing 校验',
  fenced: '有 fencing 校验',
  custom: '自定义',
  leader: 'Leader',
  any: '任意副本',
  'read-index': 'Leader（ReadIndex）',
  lease: 'Leader（租约读）',
};
