import type { Translated } from '#model/translation.ts';
import type { schemesEnglish } from '#placement/strings/en-schemes.ts';

const SAME_LIBRARY = '只要都用这种模式，无论节点按什么顺序列出，客户端都会把同一个键发往同一个节点。';
const A_FEW_MOVE = '添加或移除节点时，其他节点之间也会迁移少量的键。';

export const schemesChinese = {
  mod: {
    name: '哈希取模',
    text: '把键分配给编号为 hash(key) mod N 的节点。',
    promises: '哈希函数有多均匀，键的分布就有多均匀，而且不需要查表。',
    lacks: '添加或移除一个节点，几乎所有键都要迁移，比例为 N/(N + 1)。',
  },
  'seed-md5': {
    name: 'MD5 取模',
    text: '用键的 128 位 MD5 哈希值对分片数取模，得到它所在的分片。',
    promises: 'MD5 有多均匀，键的分布就有多均匀，而且不需要查表。',
    lacks: '分片从 100 个增加到 101 个，99% 的键都要迁移。不支持副本和权重。',
  },
  'seed-ring': {
    name: '直线上最近的点',
    text: '用 SHA-1 把节点和键映射到一条直线上，每个键归左右两侧离它最近的节点。',
    promises: '添加或移除节点只影响相邻的节点。',
    lacks: '每个节点只有一个点，分布很不均匀，而且直线没有首尾相接成环。',
  },
  'seed-ring-clockwise': {
    name: 'SHA-1 环，每节点一个点',
    text: '用 SHA-1 把节点和键映射到环上，每个键归顺时针方向的下一个节点，这才是 Karger 的本意。',
    promises: '新节点只从一个相邻节点接管键。',
    lacks: '每个节点只有一个点，最大的份额是平均值的好几倍。',
  },
  ring: {
    name: '一致性哈希',
    text: '键归顺时针方向的下一个虚拟节点。',
    promises: '节点加入时，只有它接管的键需要迁移。权重越高，虚拟节点越多。',
    lacks: '要有很多虚拟节点才能均匀：不均衡程度按 1/√(虚拟节点数) 下降。',
  },
  ketama: {
    name: 'Ketama（libmemcached）',
    text: '对每个节点计算 40 次 MD5，每个哈希值产生 4 个虚拟节点。这个数量随权重按比例增减。',
    promises: SAME_LIBRARY,
    lacks: '其他客户端库给虚拟节点命名的方式不同，所以即使节点相同，建出的环也不同。',
  },
  'ketama-spymemcached': {
    name: 'Ketama（libmemcached 的 SPY 模式）',
    text: '这种 Ketama 把虚拟节点命名为“/host:port-i”。spymemcached 本身请用 ketama-original。',
    promises: SAME_LIBRARY,
    lacks: '它本想与 spymemcached 保持一致，但后者会省略斜杠，建出的环并不相同。',
  },
  'ketama-original': {
    name: 'Ketama（原版、spymemcached）',
    text: 'Last.fm 在 2007 年推出的 ketama，虚拟节点命名为“host:port-i”，与 spymemcached 相同。',
    promises: '权重相同时，添加或移除节点所迁移的键大致就是该节点所占的份额。',
    lacks: '用 MD5 计算键的哈希比现代哈希函数慢，在这里也没有任何好处。',
  },
  cassandra: {
    name: 'Cassandra 的 token',
    text: '用 Murmur3 把键映射到由 64 位有符号 token 组成的环上，每个节点负责以自己的 token 为终点的区间。',
    promises: '虚拟节点把加入或修复的工作分摊到许多节点上。',
    lacks: '随机 token 太少，负载就不均匀；太多，又会让所有节点两两相邻。',
  },
  nginx: {
    name: 'nginx：hash … consistent',
    text: '节点的每单位权重对应 160 个虚拟节点。每个虚拟节点的位置，是对节点名和前一个位置计算的 CRC-32。',
    promises: '移除节点时，只迁移它自己的键。',
    lacks: '位置只有 32 位，而且宕机的节点仍留在环上，每次都得跳过。',
  },
  'envoy-ring': {
    name: 'Envoy 环哈希',
    text: '用 xxHash 把主机按权重比例映射到环上，环上至少有 1,024 个虚拟节点。',
    promises: '每台主机所占虚拟节点的比例与它的权重一致。',
    lacks: '主机加入、退出或宕机时，环会重新缩放，所以其他主机之间也会迁移键。',
  },
  'multi-probe': {
    name: '多探测哈希',
    text: '每个节点只有一个点。对键计算多次哈希，哪个哈希值离某个点最近，就用哪个。',
    promises: '在大集群中，探测 1 + 1/ε 次就能让最高负载接近平均值的 1 + ε 倍，而每个节点只需一个点。',
    lacks: '每次查找都要算完所有探测，而且不支持权重。',
  },
  bounded: {
    name: '有界负载',
    text: '在环上查找时，跳过负载已达到平均值 1 + ε 倍的节点。',
    promises: '无论键如何分布，任何节点都不会超过这个上限（向上取整）。',
    lacks: '键的归属取决于负载，所以移除节点时，其他节点的键也会迁移。ε 越小，迁移越多。',
  },
  'dynamo-1': {
    name: 'Dynamo 策略 1',
    text: '节点随机选取 token，相邻 token 之间的区间就是分区。',
    promises: '新节点从许多其他节点接管区间。',
    lacks: '每次有节点加入，区间都会改变，归档和 Merkle 树都得重建。',
  },
  'dynamo-2': {
    name: 'Dynamo 策略 2',
    text: '各分区大小相等，每个分区归它末尾之后的第一个随机 token。',
    promises: '分区的边界永远不变，变的只是归属。',
    lacks: '在三种策略中最不均匀。',
  },
  'dynamo-3': {
    name: 'Dynamo 策略 3',
    text: '共有 Q 个大小相等的分区，S 个节点各负责 Q/S 个。节点加入或退出时移交分区。',
    promises: '在三种策略中最均匀。',
    lacks: '节点加入和退出时必须协调，才能保持分区分配均匀。',
  },
  jump: {
    name: 'Jump 哈希',
    text: '以键为随机种子，不断跳向编号更大的桶。没有越界的最后一跳落在哪个桶，键就归哪个桶。',
    promises: '哈希函数有多均匀，分布就有多均匀，而且不占内存。添加一个桶时，只有 1/(N + 1) 的键要迁移。',
    lacks: '桶是按顺序编号的，所以只能移除最后一个。不支持权重。',
  },
  rendezvous: {
    name: 'Rendezvous 哈希',
    text: '把每个节点与键放在一起计算哈希，作为该节点的得分，得分最高者胜出。',
    promises: '分布均匀，支持权重，节点退出时，其余节点之间绝不会迁移键。得分第二的节点正好可以存放副本。',
    lacks: '每次查找都要计算所有节点的得分。',
  },
  maglev: {
    name: 'Maglev',
    text: '各节点按自己的顺序轮流认领表中的槽位，键的哈希值决定用哪个槽位。',
    promises: '各节点的槽位数最多相差一个，查找只需读一次表。',
    lacks: A_FEW_MOVE,
  },
  'maglev-envoy': {
    name: 'Maglev（Envoy）',
    text: '使用 xxHash 的 Maglev，权重较低的节点会轮空几次。',
    promises: '负载与权重几乎成正比，查找只需读一次表。',
    lacks: A_FEW_MOVE,
  },
  redis: {
    name: 'Redis Cluster',
    text: '对键或键中的 {哈希标签} 计算 CRC-16，从 16,384 个哈希槽中选出一个。每个哈希槽归一个主节点。',
    promises: '键所在的哈希槽永远不变，哈希标签相同的键总在一起。',
    lacks: '哈希槽要由运维人员迁移，客户端也需要保存一份哈希槽映射表。',
  },
  kafka: {
    name: 'Kafka',
    text: '用 murmur2(key) 对分区数取模，得到分区。各分区轮流分配给 Broker。',
    promises: 'Broker 变化时，键仍留在原来的分区，所以它的消息保持有序。',
    lacks: '增加分区会改变键的归属，分区太少又不均匀。重新分配时，分区要在 Broker 之间迁移。',
  },
  range: {
    name: '范围分片',
    text: '把键排序后划分成区间。区间变大就分裂，变小就合并。',
    promises: '相邻的键放在一起，所以范围扫描很高效。',
    lacks: '时间戳之类的递增键全都落在最后一个区间，所有写入都压在一个节点上。',
  },
  directory: {
    name: '目录映射',
    text: '用一张表记录每个分片的归属，并把分片从负载最高的节点迁移到负载最低的节点。',
    promises: '通过迁移整个分片，让倾斜的负载变得均匀。',
    lacks: '这张表需要存储和查询，而且单个热点键无法拆分。',
  },
} satisfies Translated<typeof schemesEnglish>;
