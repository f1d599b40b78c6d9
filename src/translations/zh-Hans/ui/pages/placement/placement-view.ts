import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import type { placementViewStrings } from '#ui/pages/placement/strings/en.ts';

const percent = (share: number): string => `${(100 * share).toFixed(share > 0 && share < 0.0995 ? 2 : 1)}%`;

const load = (keys: number, times: string): string => zh`${formatNumber(keys)} 个请求，是应得份额的 ${times} 倍`;

export const table = translate<typeof placementViewStrings>('placementView', {
  text: '看看真实系统如何用哈希环、映射表和区间把键分配给节点。添加一个节点，观察哪些键会迁移。',
  badLink: (why) => zh`无法打开链接：${why}。页面内容没有改变。请让对方重新发送链接。`,
  exampleTitle: (title) => `${title}。`,
  examples: '打开示例',
  example: {
    first: {
      title: '哈希环与哈希取模',
      watch: '添加一个节点试试。在哈希环上，键只会迁往新节点；用哈希取模，几乎所有键都要迁移。',
    },
    'article-ring': {
      title: '选最近节点的哈希环',
      watch:
        '这个环有两个缺陷：查找时不分方向，只选离键最近的虚拟节点；环也没有首尾相接。第二个环的虚拟节点相同，但沿顺时针方向查找。',
    },
    'article-modulo': {
      title: 'MD5 取模：从 100 到 101',
      watch: '添加一个分片，99% 的键都要迁移，而 Jump 哈希只迁移 1%。',
    },
    'virtual-nodes': {
      title: '1 个与 100 个虚拟节点',
      watch: '每个节点只有一个虚拟节点时，最大的份额是最小份额的好几倍。曲线表示理论分布。',
    },
    weights: { title: '容量不同的节点', watch: '各节点的权重为 1、2 和 3。每个条形上的标记表示该节点应得的份额。' },
    memcached: {
      title: 'Memcached：两种客户端，两个环',
      watch: '两个库给虚拟节点命名的方式不同，所以会把同一个键发往不同的节点。',
    },
    cassandra: {
      title: 'Cassandra：token 与机架',
      watch: '六个节点分布在三个机架上。追踪一个键，可以看到它的三个副本各在一个机架上。',
    },
    redis: {
      title: 'Redis Cluster：16,384 个哈希槽',
      watch: '第四个节点接管四分之一的哈希槽，其他哈希槽都不迁移。{tag} 相同的键在同一个哈希槽里。',
    },
    kafka: { title: 'Kafka：分区与 Broker', watch: '键始终留在同一个分区，但分区可以迁移到其他 Broker。' },
    nginx: {
      title: 'nginx：hash … consistent',
      watch: '移除一个节点，只有它的键会迁移。第二个方案配置相同，只是去掉了“consistent”。',
    },
    maglev: {
      title: 'Maglev：均衡优先',
      watch: '各后端节点的槽位数最多相差一个。某个后端节点退出时，其他节点之间也会迁移少量的键。',
    },
    jump: {
      title: 'Jump 哈希：无需查表',
      watch: '新节点的份额来自其他所有节点。如果移除的不是最后一个节点，就会有额外的键迁移。',
    },
    rendezvous: {
      title: 'Rendezvous：得分最高者胜出',
      watch: '节点退出时，它的键均匀分散到其他节点上，其余的键都不迁移。',
    },
    bounded: { title: '有界负载', watch: '任何节点都不会超过负载上限。多出的键交给环上下一个还有余量的节点。' },
    dynamo: {
      title: 'Dynamo：随机 token 还是等分分区',
      watch: '第七个节点加入。在策略 3 中，它从其他每个节点接管完整的分区。',
    },
    sequential: {
      title: '递增的键：区间还是哈希',
      watch: '区间写满就会分裂。新的递增键全都落在最后一个区间，而哈希环会把它们打散。',
    },
    directory: { title: '热点键占了大部分请求', watch: '目录映射可以把热点分片迁移到空闲节点，哈希函数则做不到。' },
    racks: {
      title: '副本分布在三个机架上',
      watch: '节点宕机后，它的副本由环上的下一个节点接管，但会跳过已有该副本的机架。',
    },
  },
  form: '数据分布设置',
  first: '方案',
  second: '选择对比对象',
  nobody: '不对比',
  source: (source) => zh`依据：${source}。`,
  promises: '保证：',
  lacks: '局限：',
  keys: {
    title: '键',
    kinds: { uniform: '随机', sequential: 'key-0, key-1, …', zipf: '请求倾斜（热点键）', pasted: '自定义' },
    count: '数量',
    seed: '随机种子',
    distinct: '不同键的数量',
    exponent: '指数（Zipf）',
    pasted: '键，每行一个',
    tooMany: (limit) => zh`只使用前 ${formatNumber(limit)} 个键。命令行没有这个限制。`,
    pastedHint: 'user:1\nuser:2',
  },
  replicas: '每个键的副本数',
  apart: '分散到不同的',
  aparts: { nothing: '节点', rack: '机架', zone: '可用区', hdfs: '机架（同 HDFS）' },
  members: {
    title: (count) => `节点（${formatNumber(count)}）`,
    add: '添加节点',
    addNamed: '用这个名称添加节点',
    many: '节点数',
    manyHint: '按这个节点数重新开始，节点依次命名为 n1、n2……',
    nameHint: '新节点的名称',
    racks: '机架数',
    set: '重新开始',
  },
  selected: {
    none: '点击节点或它的弧段、条形，可以修改权重、让它宕机或将它移除。',
    title: (id) => zh`节点 ${id}`,
    weight: '权重',
    lighter: '减小权重',
    heavier: '增大权重',
    rack: '机架',
    zone: '可用区',
    fail: '宕机',
    restore: '恢复',
    remove: '移除',
    load,
  },
  history: {
    title: '变更',
    beginning: '初始',
    back: '上一次变更',
    on: '下一次变更',
    change(change) {
      switch (change.type) {
        case 'add':
          return `+ ${change.member.id}`;
        case 'remove':
          return `− ${change.id}`;
        case 'weigh':
          return zh`${change.id} 权重 ${change.weight}`;
        case 'fail':
          return zh`${change.id} 宕机`;
        case 'restore':
          return zh`${change.id} 恢复`;
        case 'move': {
          const places = [change.rack, change.zone].filter((name) => name !== '');
          return places.length === 0 ? zh`${change.id} 移出机架` : zh`${change.id} 移到 ${list(places)}`;
        }
      }
    },
    restart: '从这里开始',
    full: '变更列表已满。点击“从这里开始”可以清空列表，并保留当前的节点。',
  },
  numbers: {
    moved: '已迁移',
    movedOf: (moved, keys) => zh`${formatNumber(keys)} 个键中迁移了 ${formatNumber(moved)} 个。`,
    least: '最少迁移',
    leastOf: (even) => zh`最少迁移量是各节点净增键数的总和。如果负载与权重完全成比例，这个值会是 ${percent(even)}。`,
    modulo: '哈希取模',
    needless: (keys) =>
      keys === 0 ? '未变更的节点之间没有键迁移。' : zh`其中 ${formatNumber(keys)} 个是在未变更的节点之间迁移的。`,
    nothingYet: '添加、移除或修改节点，看看有多少键会迁移。',
    max: '最大值/均值',
    cv: '变异系数（CV）',
    theory: (cv) => zh`理论值 ${cv}`,
    memory: '内存',
    probes: '查找开销',
    times: '计算耗时',
    timesOf: (build, assign) => `${build} + ${assign}`,
    histogram: '各节点的负载',
    histogramOf: (members) => zh`${formatNumber(members)} 个节点的负载直方图，负载以各节点应得份额的倍数表示`,
    axis: '× 应得份额',
    expected: '理论值',
  },
  picture: (scheme, shape, members, keys) =>
    zh`${scheme}：${shape}，${formatNumber(members)} 个节点，${formatNumber(keys)} 个不同的键`,
  shapes: {
    ring: (points) => zh`有 ${formatNumber(points)} 个虚拟节点的环`,
    slots: (slots) => zh`${formatNumber(slots)} 个槽位`,
    ranges: (ranges) => zh`${formatNumber(ranges)} 个区间`,
    scores: '每个节点对每个键都有一个得分',
  },
  tip: (id, keys, times) => `${id}：${load(keys, times)}`,
  follow: {
    title: '追踪一个键',
    label: '键',
    hint: 'user:42',
    none: '输入一个键，逐步查看它的查找过程。',
    copies: (ids) => (ids.length === 0 ? '所有节点都已宕机。' : `副本：${list(ids)}`),
    stop: '停止追踪',
  },
  lit: '高亮迁移的键',
  inRing: '的键已迁移',
  working: '正在计算…',
  failed: (why) => zh`无法计算数据分布：${why}。`,
  percent,
  decimal: (value, digits) => value.toFixed(digits),
  bytes: (value) =>
    value < 1_000
      ? `${Math.round(value)} B`
      : value < 1_000_000
        ? `${(value / 1_000).toFixed(1)} kB`
        : `${(value / 1_000_000).toFixed(1)} MB`,
  milliseconds: (value) => `${value < 10 ? value.toFixed(1) : Math.round(value)} ms`,
});
