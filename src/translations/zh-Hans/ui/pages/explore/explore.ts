import { formatNumber } from '#base/english.ts';
import { NO_FAULTS } from '#model/search-config.ts';
import { translate } from '#model/translation.ts';
import { joinList, list, zh } from '#translations/zh-Hans/zh-text.ts';
import type { exploreStrings } from '#ui/pages/explore/strings/en.ts';
import { MOST_CASES, permutations, units } from '#ui/pages/explore/figures.ts';

function inCases(cases: number | true): string {
  if (cases === true) return '';
  return cases >= MOST_CASES
    ? zh`，已检查至少 ${formatNumber(MOST_CASES)} 种情况`
    : zh`，已检查 ${formatNumber(cases)} 种情况`;
}

const FAULTS = {
  crashes: '崩溃',
  tears: '执行中途崩溃',
  drops: '消息丢失',
  duplicates: '消息重复',
  partitions: '网络分区',
};

const anyOf = (goal: readonly string[]): string => goal.map((title) => `“${title}”`).join('或');
const times = (count: number, what: string): readonly string[] =>
  count > 0 ? [zh`${formatNumber(count)} 次${what}`] : [];

export const table = translate<typeof exploreStrings>('explore', {
  text: '对实验室中运行的代码做模型检查或随机测试。只要找到违反性质的调度，就可以打开重放。',
  form: '搜索内容',
  protocol: '协议',
  kind: '方法',
  kinds: {
    explore: {
      name: '穷举调度',
      text: '模型检查会在给定范围内尝试消息、定时器和故障的每一种顺序。它要么证明性质在该范围内成立，要么找出最短的反例。',
    },
    fuzz: {
      name: '随机测试',
      text: '不断运行随机生成的集群并注入随机故障，直到你手动停止。这样能发现缺陷，但不能证明没有缺陷。找到的反例会尽量精简。',
    },
  },
  variant: '检查方案',
  usualVariant: '默认',
  servers: '节点',
  clients: '客户端',
  commands: '客户端命令（按顺序）',
  commandsText: '每行输入一条命令。',
  noCommand: (command, why) => `“${command}”：${why}`,
  bounds: '每个调度的上限',
  boundsText: '提高任何一项上限，状态数都会成倍增长。',
  tooLarge: '这组上限太大，请调低其中几项。',
  bound: {
    epochs: (epoch) => zh`最大 ${epoch}`,
    timeouts: () => '超时',
    crashes: () => FAULTS.crashes,
    tears: () => FAULTS.tears,
    drops: () => FAULTS.drops,
    duplicates: () => FAULTS.duplicates,
    partitions: () => FAULTS.partitions,
    requests: () => '命令',
    inflight: () => '在途消息',
  },
  order: '顺序',
  orders: { breadth: '最短优先', depth: '深度优先', random: '随机' },
  symmetry: '合并对称的节点',
  symmetryText: '如果几个状态只是对称节点互换了名字，就算作同一个状态。',
  toldApart: (servers) =>
    zh`这里无法使用：${servers} 个对称节点有 ${formatNumber(permutations(servers))} 种排列，多到无法逐一尝试。`,
  workers: 'Worker 数',
  seed: '起始随机种子',
  rules: '规则',
  rulesState: (off) => (off === 0 ? '全部开启' : zh`已关闭 ${off} 条`),
  shape: {
    title: '测试选项',
    state: (shaped) => (shaped === 0 ? '全部随机' : zh`已指定 ${shaped} 项`),
    faults: '只注入这些故障',
    kinds: {
      crash: '崩溃',
      pause: '暂停',
      partition: '网络分区',
      cut: '单向切断',
      hold: '链路扣留消息',
      slow: '链路变慢',
      latency: '网络变慢',
      loss: '消息丢失',
      duplication: '消息重复',
      clock: '时钟故障',
      fire: '提前超时',
      reset: '连接重置',
    },
    every: '故障间隔（ms）',
    bySeed: '随机',
    settings: '固定设置项',
    fix: '添加固定设置项…',
    release: (setting) => `将“${setting}”改为随机取值`,
    plan: '每次运行都先执行此计划',
    planHint: '300ms crash n1\n500ms cut n2>n3',
  },
  notSearchable: '这个协议还不支持模型检查，请改用随机测试。',
  start: '搜索',
  again: '重新搜索',
  pause: '暂停',
  resume: '继续',
  stop: '停止',
  idle: '选好要检查的内容，然后点击“搜索”。搜索在后台运行，页面不会卡顿。',
  status: { running: '搜索中', paused: '已暂停', done: '已完成', stopped: '已停止', failed: '失败' },
  figures: {
    distinct: '不同状态数',
    perSecond: '每秒状态数',
    depth: '深度',
    frontier: '待探索状态',
    memory: '内存',
    runs: '运行次数',
    events: '事件数',
    simulated: '模拟时间',
    eventsPerSecond: '每秒事件数',
    time: '用时',
  },
  generated: (generated) => zh`共生成 ${formatNumber(generated)} 个`,
  perState: (bytes) => zh`每个状态 ${formatNumber(Math.round(bytes))} 字节`,
  count: formatNumber,
  ...units,
  covered: (bounds, states) => zh`已穷举范围内（${bounds}）的所有调度，共 ${formatNumber(states)} 个状态。`,
  sofar: (bounds, states) => zh`正在检查范围内（${bounds}）的调度，目前有 ${formatNumber(states)} 个状态。`,
  within: (servers, { epochs, timeouts, crashes, tears, drops, duplicates, partitions, requests, inflight }, epoch) =>
    list([
      zh`${servers} 个节点`,
      zh`${formatNumber(timeouts)} 次超时`,
      zh`${formatNumber(requests)} 条命令`,
      ...times(crashes, FAULTS.crashes),
      ...times(tears, FAULTS.tears),
      ...times(drops, FAULTS.drops),
      ...times(duplicates, FAULTS.duplicates),
      ...times(partitions, FAULTS.partitions),
      ...(inflight < NO_FAULTS.inflight ? [zh`最多 ${inflight} 条在途消息`] : []),
    ]) + zh`，${epoch} 不超过 ${epochs}`,
  randomTests: (runs, events) => zh`${formatNumber(runs)} 次随机测试，${formatNumber(events)} 个事件。`,
  allHold: (properties, untried) =>
    untried === 0
      ? zh`${properties} 条性质全部成立。`
      : zh`${properties} 条性质成立，另有 ${untried} 条没有遇到需要检查的情况。`,
  noHistory: '没有检查线性一致性。',
  otherVariants: (labels) => `还可以在“检查方案”中选择${labels.map((one) => `“${one}”`).join('和')}。`,
  unguaranteed: (outcome) => `没有违反任何保证，但部分测试中出现了问题。${outcome}`,
  uncovered: {
    title: '未覆盖的情况',
    time: '模型检查器不模拟时间：时钟不会走动，定时器可能在任何时刻触发。依赖租约、时钟或时长的性质不在这里检查，请改用随机测试。',
    timers: (kinds) => (kinds.length === 0 ? '节点的定时器都不会触发。' : `节点只有这些定时器会触发：${list(kinds)}。`),
    bounds: (absent) =>
      `超出范围的调度没有检查。${absent.length === 0 ? '' : `检查中不包含${joinList(absent.map((fault) => FAULTS[fault]))}。`}`,
    symmetry: '只是对称节点互换了名字的几个状态，已算作同一个状态。',
  },
  found: (property) => `违反了性质“${property}”`,
  length: (events, choices) => zh`${formatNumber(events)} 个事件，${formatNumber(choices)} 次选择`,
  shrinking: '正在精简',
  shortest: '在此范围内，更短的调度都不会违反性质。',
  watch: '观看过程',
  openAt: '跳到出错处',
  copyLink: '复制链接',
  copied: '已复制',
  properties: '性质',
  holds: (cases) => `目前成立${inCases(cases)}`,
  proven: (cases) => `成立${inCases(cases)}`,
  nothingToJudge: '没有可检查的情况',
  broken: '已违反',
  seen: '已出现',
  unseen: '尚未出现',
  notTried: '未检查：搜索不模拟时间',
  coverage: '规则覆盖率',
  coverageText: '这些是节点在搜索期间记录的说明。某条说明从未出现，就表示搜索没有触及对应的规则。',
  fired: (fired, of) => `${fired}/${of}`,
  never: '从未出现',
  times: (count) => zh`${formatNumber(count)} 次`,
  graph: {
    title: '全部状态',
    size: (states, steps) => zh`${formatNumber(states)} 个状态，${formatNumber(steps)} 步`,
    keys: '用方向键逐步前进或后退，或在同一深度的状态之间移动。按 + 或 − 缩放，按 F 显示全部状态。',
    deliver: (type, from, to) => zh`${from} 发出的 ${type} 送达 ${to}`,
    drop: (type, from, to) => zh`${from} 发给 ${to} 的 ${type} 丢失`,
    duplicate: (type, from, to) => zh`${from} 发给 ${to} 的 ${type} 重复发送`,
    fire: (timer, node) => zh`${node} 的定时器“${timer}”触发`,
    torn: '节点在这一步执行中途崩溃',
    zoomIn: '放大（+）',
    zoomOut: '缩小（−）',
    fit: '显示全部状态（F）',
    choose: '选中一个状态，查看详情和下一步的各种可能。',
    breaks: '违反了性质',
    draw: '画出全部状态',
    drawing: '正在绘制',
    failed: (why) => `无法画出状态图：${why}。`,
    final: '这个状态没有后继状态。',
  },
  forever: {
    ask: '会不会一直运行却没有结果？',
    asking: '正在检查',
    failed: (why) => `活性检查未能完成：${why}。`,
    reached: (goal, states) =>
      zh`只要调度公平，每次运行都能达成${anyOf(goal)}。${formatNumber(states)} 个状态已全部检查。定时器只在没有其他事件可发生时才触发，故障次数不超过设定的范围。`,
    unknown: (goal, states) =>
      zh`尚不能确定在公平调度下是否每次运行都能达成${anyOf(goal)}。在已检查的 ${formatNumber(states)} 个状态中，没有发现陷入循环而无法达成目标的情况，但还有状态没有检查。`,
    lasso: (goal) => `可能无限循环，始终无法达成${anyOf(goal)}`,
    ends: (goal) => `可能还没达成${anyOf(goal)}就停止`,
    patient: '每条消息都会送达；已启动的定时器最终都会触发，但只在没有其他事件可发生时才触发。',
    early:
      '每条消息都会送达，但定时器可能在任何时刻触发。延迟没有上限时，任何协议都无法保证终止。若限定定时器只在其他事件都发生后才触发，则没有发现这种情况。',
    length: (stem, loop) =>
      loop === 0
        ? zh`共 ${formatNumber(stem)} 步，此后不再有必须发生的事件`
        : zh`先走 ${formatNumber(stem)} 步，再进入 ${formatNumber(loop)} 步的循环，重放时循环会演示两遍`,
  },
  full: '搜索达到了内存上限，目前的结果如下。缩小范围才能完成搜索。',
  failed: (why) => `搜索失败：${why}。目前的结果已保留。`,
  coming: '正在加载协议…',
});
