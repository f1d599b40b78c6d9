import { formatNumber, percent } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import type { Change } from '#placement/lab/plan.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import type { placementViewStrings } from '#ui/pages/placement/strings/en.ts';

const keyShare = (share: number): string => percent(share, share < 0.1 ? 2 : 1);

const amount = (unit: string, count: string): string =>
  unit === 'requests' ? `收到 ${count} 个请求` : `存储 ${count} 个${unit === 'keys' ? '键' : '副本'}`;

function describeChange(change: Change): string {
  switch (change.type) {
    case 'add':
      return zh`添加 ${change.member.id}`;
    case 'remove':
      return zh`移除 ${change.id}`;
    case 'weigh':
      return zh`${change.id} 的权重改为 ${change.weight}`;
    case 'fail':
      return zh`${change.id} 宕机`;
    case 'restore':
      return zh`${change.id} 恢复`;
    case 'move': {
      const places = [change.rack, change.zone].filter((name) => name !== '');
      return places.length === 0 ? zh`${change.id} 移出机架` : zh`${change.id} 移到 ${list(places)}`;
    }
  }
}

export const table = translate<typeof placementViewStrings>('placementView', {
  text: '看看真实系统如何用哈希环、映射表和区间把键分配给节点。添加一个节点，观察哪些键会迁移。',
  badLink: (why) => zh`无法打开链接：${why}。页面内容没有改变。请让对方重新发送链接。`,
  conclusion: {
    title: '结论',
    noResult: '按当前设置无法分配这些键。',
    allDown: '所有节点都已宕机，没有键可用。',
    withScheme: ({ title }, clause) => zh`采用 ${title} 时，${clause}。`,
    moves: (change, share) => zh`${describeChange(change)} 后，${keyShare(share)} 的键要迁移。`,
    owners: (keys) => `${keys.map(({ name, replicas }) => zh`键 ${name} 归节点 ${replicas[0]}`).join('，')}。`,
    movesKeys: (change, keys, from, to) =>
      zh`${describeChange(change)} 后，键 ${list(keys)} 从节点 ${from} 迁到节点 ${to}。`,
    changesOwners: (change, moved, keys) => zh`${describeChange(change)} 后，${keys} 个键中有 ${moved} 个改变归属。`,
    newReplicas: (copied, keys) => zh`${keys} 个键中有 ${copied} 个得到了新副本。`,
    baselineMoves: (title, share) => zh`${title} 要迁移 ${keyShare(share)}。`,
    moduloSkips: (skipped, resized) =>
      zh`哈希取模要迁移 ${keyShare(skipped)}，若 N 随之改变则是 ${keyShare(resized)}。`,
    evenSplit: (share) => zh`要保持键均匀分布，需迁移 ${keyShare(share)}。`,
    otherMoves: (share) => zh`要迁移 ${keyShare(share)}`,
    keysMove: (share) => zh`${keyShare(share)} 的键要迁往其他节点`,
    ideal: (share) => zh`理想值是 ${keyShare(share)}。`,
    copies: (copies, share) => zh`算上每个键的 ${copies} 个副本，要迁移 ${keyShare(share)}。`,
    bothCopies: (copies, first, second) =>
      zh`算上每个键的 ${copies} 个副本，两个方案分别迁移 ${keyShare(first)} 和 ${keyShare(second)}。`,
    withDown: (ids, clause) =>
      ids.length === 0
        ? zh`所有节点都已恢复，${clause}。`
        : zh`${ids.length > 3 ? `${ids.length} 个节点` : list(ids)} 宕机后，${clause}。`,
    loss({ someCopy, majority, everyCopy }, keys) {
      const some = (count: number) => `${formatNumber(keys)} 个键中有 ${formatNumber(count)} 个`;
      if (everyCopy > 0) return `${some(everyCopy)}没有可用副本`;
      if (majority > 0) return `${some(majority)}失去了多数派`;
      return someCopy > 0 ? `${some(someCopy)}缺少副本` : '每个键的副本都齐全';
    },
    nothingMoves: '在这个方案中，宕机不会引起数据迁移。',
    lostMajority: (keys) => zh`${formatNumber(keys)} 个键失去了多数派。`,
    lostCopy: (keys) => zh`共有 ${formatNumber(keys)} 个键缺少副本。`,
    keptMajority: (copies) => zh`每个键的 ${copies} 个副本中，多数仍然可用。`,
    extremes: (unit, most, least) =>
      zh`${most.id} ${amount(unit, formatNumber(most.load))}，${least.id} 只有 ${formatNumber(least.load)} 个`,
    level: (unit, load) => `每个节点都${amount(unit, formatNumber(load))}`,
    between: (unit, low, high) => `各节点${amount(unit, `${formatNumber(low)} 到 ${formatNumber(high)}`)}`,
    fairShare: (load, copies) =>
      zh`${copies > 1 ? `每个键有 ${copies} 个副本，所以` : ''}应得份额是 ${formatNumber(Number(load.toFixed(load < 10 ? 2 : 0)))} 个。`,
    disagree: (share) => zh`${keyShare(share)} 的键在两个方案中归属不同。`,
    excess: (unit, id, times) =>
      zh`${id} ${{ keys: '存储的键', copies: '存储的副本', requests: '收到的请求' }[unit]}${times < 2 ? `比应得份额多 ${Math.round(100 * (times - 1))}%` : `是应得份额的 ${times.toFixed(1)} 倍`}`,
    newestOnOne: (count, id) => zh`最新的 ${formatNumber(count)} 个键全都落在 ${id} 上`,
    newestSpread: (count, servers, most) =>
      zh`最新的 ${formatNumber(count)} 个键分散在 ${servers} 个节点上，每个节点最多 ${formatNumber(most)} 个`,
    noExcess: '没有节点超出应得份额 1% 以上',
  },
  examples: '示例',
  ownPlan: '自定义数据分布',
  hints: {
    dots: '每个点是一个键。',
    newest: '醒目的点是最新的键。',
    moved: '醒目的点已迁移。',
    lost: '醒目的点缺少副本，叉号表示失去了多数派。',
    unavailable: '叉号表示没有可用副本。',
    click: '点击节点可以修改它。',
  },
  pointsEach: (points) => zh`每节点 ${formatNumber(points)} 个虚拟节点`,
  onePoint: '键归顺时针方向的下一个节点。',
  noAnswer: {
    title: '暂无结果',
    noKeys: '请至少输入一个键。',
    range: (min, max, isWhole) =>
      zh`请输入 ${formatNumber(min)} 到 ${formatNumber(max)} 之间的${isWhole ? '整数' : '数'}。`,
  },
  exercise: {
    virtualNodes: '要表示虚拟节点，请重复同一名称：A=10, A=35。',
    rule: '键归位于它所在位置或之后的第一个节点。',
    fields: { size: '环的大小', servers: '节点的位置', keys: '键的位置' },
    joinsAt: '位置，例如 24 或 E=24',
    add: '添加',
    rows: { key: '键', position: '位置', owner: '所属节点', replicas: '副本', before: '变更前' },
  },
  example: {
    first: {
      title: '哈希环与哈希取模',
      watch: '节点加入哈希环时，键只会迁往新节点；用哈希取模，几乎所有键都要迁移。',
    },
    exercise: { title: '输入哈希环习题', watch: '节点和键位于你指定的位置。最后一个节点之后的键会绕回第一个节点。' },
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
      watch: '每个节点只有一个虚拟节点时，最大的份额是最小份额的好几倍。虚拟节点多了，长短弧段就会相互抵消。',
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
  form: '设置',
  first: '方案',
  second: '选择对比对象',
  nobody: '不对比',
  source: (source) => zh`依据：${source}。`,
  keys: {
    title: '键',
    kinds: {
      uniform: (count) => `${formatNumber(count)} 个随机键`,
      sequential: (count) => `${formatNumber(count)} 个递增的键`,
      padded: (count) => `${formatNumber(count)} 个补零的递增键`,
      zipf: (count) => `${formatNumber(count)} 个倾斜的请求`,
      pasted: () => '自定义',
    },
    given: '指定位置',
    count: '数量',
    seed: '随机种子',
    distinct: '不同键的数量',
    exponent: '指数（Zipf）',
    pasted: '键，每行一个',
    tooMany: (limit) => zh`只使用前 ${formatNumber(limit)} 个键。命令行没有这个限制。`,
    privacy: '你的键不会出现在地址栏中，但“复制链接”会包含它们。',
    missing: '此地址不包含作者自己的键，所以显示的是生成的键。请对方用“复制链接”重新发送。',
    pastedHint: 'user:1\nuser:2',
  },
  replicas: '副本数',
  singleCopy: 'Redis 的主节点不会存储彼此的键，所以只计一个副本。请把副本数设为 1。',
  apart: '分散到不同的',
  aparts: { nothing: '节点', rack: '机架', zone: '可用区', hdfs: '机架（同 HDFS）' },
  members: {
    title: (count) => `节点（${formatNumber(count)}）`,
    add: '添加节点',
    fail: '让节点宕机',
    remove: '移除节点',
    choose: { add: '输入新节点的位置。', fail: '选择要宕机的节点。', remove: '选择要移除的节点。' },
    down: '已宕机',
    taken: (name) => zh`已有名为 ${name} 的节点。`,
    addNamed: '用这个名称添加节点',
    many: '节点',
    own: '自定义节点',
    count: '节点数',
    manyHint: '名称之间用逗号或换行分隔。b=2 表示 b 的权重为 2。不填名称时，节点依次命名为 n1、n2……',
    names: '名称',
    exampleNames: '例如：cache-a, cache-b',
    twice: (name) => zh`名称 ${name} 出现了两次。`,
    tooLong: (name, limit) => `“${name.slice(0, 20)}…”超过了 ${limit} 个字符。`,
    tooMany: (limit) => `节点最多只能有 ${formatNumber(limit)} 个。`,
    tooHeavy: (name, limit) => zh`${name} 的权重超过了 ${limit}。请把所有权重除以同一个数。`,
    noRoom: (limit) => `变更列表只能再添加 ${formatNumber(limit)} 个节点。点击“从这里开始”可以清空列表。`,
    nameHint: '新节点的名称',
    racks: '机架数',
    set: '替换节点',
  },
  selected: {
    none: '选择一个节点，可以修改权重或机架，也可以让它宕机、恢复或将它移除。',
    title: (id) => zh`节点 ${id}`,
    weight: '权重',
    lighter: '减小权重',
    heavier: '增大权重',
    rack: '机架',
    zone: '可用区',
    fail: '宕机',
    restore: '恢复',
    remove: '移除',
    load: (keys, requests) => `存储 ${formatNumber(keys)} 个键，处理 ${formatNumber(requests)} 个请求`,
  },
  work: { undo: '撤销', redo: '重做', addRemark: '添加批注', leave: '退出演示' },
  saved: { text: '将当前的数据分布保存为 PNG 图片。', open: '扫码在 Consensus Lab 中打开这个数据分布。' },
  history: {
    title: '变更',
    beginning: (count) => `从 ${formatNumber(count)} 个节点开始`,
    back: '上一步',
    on: '下一步',
    change: describeChange,
    restart: '从这里开始',
    full: '变更列表已满。点击“从这里开始”可以清空列表，并保留当前的节点。',
  },
  charts: {
    bar: (server, load) => `${server}：${formatNumber(load)}`,
    kinds: {
      keys: '每个键存放在哪里',
      owners: '每个键的归属（迁移的键在前）',
      newest: '各节点分到的最新键',
      copies: '各节点存储的副本',
      requests: '各节点收到的请求',
      histogram: '按请求份额统计节点数',
    },
    moreKeys: (count, moved) =>
      `另有 ${formatNumber(count)} 个键未列出，其中 ${formatNumber(moved)} 个发生了迁移。用“追踪一个键”可以查找任意一个键。`,
    legend: { owner: '第一副本', replica: '其他副本', theory: '理论值', fair: '应得份额' },
  },
  numbers: {
    title: '统计',
    changeOwner: '归属改变的键',
    ideal: '理想值',
    least: '达到当前负载的最少迁移',
    modulo: '哈希取模',
    moduloOfRunning: '按运行中的节点数取模',
    needless: '在未变更的节点之间迁移',
    lost: '宕机节点上的键',
    someCopy: '缺少副本',
    majority: '失去多数派',
    everyCopy: '没有可用副本',
    nothingYet: '添加、移除或修改节点，看看有多少键会迁移。',
    maxStored: '副本数的最大值/均值',
    max: '请求数的最大值/均值',
    cv: '请求数的变异系数（CV）',
    theory: '变异系数的理论值',
    memory: '内存',
    probes: '查找开销',
    times: '计算耗时',
    timesOf: (build, assign) => `${build} + ${assign}`,
    histogramOf: (members) => zh`${formatNumber(members)} 个节点的负载直方图，负载以各节点应得份额的倍数表示`,
  },
  picture: (scheme, shape, members, keys) =>
    zh`${scheme}：${shape}，${formatNumber(members)} 个节点，${formatNumber(keys)} 个不同的键`,
  shapes: {
    ring: (points) => zh`有 ${formatNumber(points)} 个虚拟节点的环`,
    slots: (slots) => zh`${formatNumber(slots)} 个槽位`,
    ranges: (ranges) => zh`${formatNumber(ranges)} 个区间`,
    scores: '每个节点对每个键都有一个得分',
  },
  follow: {
    title: '追踪一个键',
    label: '键',
    hint: 'user:42',
    none: '输入一个键，逐步查看它的查找过程。',
    copies: (ids) => (ids.length === 0 ? '运行中的节点都没有存储这个键。' : `副本：${list(ids)}`),
    given: (size) => zh`输入习题中的一个键，或一个小于 ${size} 的位置。`,
    stop: '停止追踪',
  },
  lit: '高亮迁移的键',
  unlit: '不再高亮迁移的键',
  badges: { moved: '的键已迁移', someCopy: '缺少副本', majority: '失去多数派', everyCopy: '没有可用副本' },
  working: '正在计算…',
  failed: (why) => zh`无法计算数据分布：${why}。`,
  percent: keyShare,
  decimal: (value, digits) => value.toFixed(digits),
  bytes: (value) =>
    value < 1_000
      ? `${Math.round(value)} B`
      : value < 1_000_000
        ? `${(value / 1_000).toFixed(1)} kB`
        : `${(value / 1_000_000).toFixed(1)} MB`,
  milliseconds: (value) => `${value < 10 ? value.toFixed(1) : Math.round(value)} ms`,
});
