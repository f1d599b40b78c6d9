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

const EVENTS = {
  timeouts: '超时',
  requests: '客户端命令',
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
  settings: '设置',
  howToSearch: '搜索方式',
  form: '搜索内容',
  protocol: '协议',
  kind: '方法',
  kinds: {
    explore: {
      name: '穷举调度',
      text: '模型检查会在给定范围内尝试消息、定时器和故障的每一种顺序。',
    },
    fuzz: {
      name: '随机测试',
      text: '随机测试会不断运行随机生成的集群并注入随机故障，直到找到反例或你手动停止。',
    },
  },
  variant: '检查方案',
  usualVariant: '默认',
  servers: '节点',
  clients: '客户端',
  commands: '命令',
  commandsText: '客户端按顺序发送这些命令，每行输入一条。',
  noCommands: '无',
  noCommand: (command, why) => `“${command}”：${why}`,
  bounds: '每个调度的上限',
  boundsText: '提高任何一项上限，状态数都会成倍增长。',
  tooLarge: '这组上限太大，请调低其中几项。',
  bound: {
    epochs: (epoch) => zh`最大 ${epoch}`,
    timeouts: () => '超时',
    crashes: () => EVENTS.crashes,
    tears: () => EVENTS.tears,
    drops: () => EVENTS.drops,
    duplicates: () => EVENTS.duplicates,
    partitions: () => EVENTS.partitions,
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
    anyFault: '如果都不选，每次测试会自行选择。',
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
      'slow-disk': '慢速磁盘',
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
  ownCodeGone: '这个地址用于搜索你自己的协议，但该协议没有在此标签页中运行。请先在编辑器中运行代码，再回到这里。',
  badLink: (problem) => zh`无法打开这个链接：${problem}。`,
  pause: '暂停',
  resume: '继续',
  stop: '停止',
  question: (protocol) => zh`${protocol}：是否存在违反性质的调度？`,
  invitation: '点击“搜索”开始检查。找到的反例可以打开后逐步查看。',
  changed: (protocol) => zh`这是 ${protocol} 在修改设置之前的结果。`,
  switchOnHint: '开启这条规则并重新搜索',
  back: '返回搜索结果',
  status: {
    ready: '准备搜索',
    running: '搜索中',
    paused: '已暂停',
    complete: '搜索完成',
    done: '搜索未完成',
    stopped: '已停止',
    failed: '搜索失败',
    found: '找到反例',
  },
  figures: {
    title: '数据',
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
  within: (servers, { epochs, timeouts, crashes, tears, drops, duplicates, partitions, requests, inflight }, epoch) => {
    const limits = [
      ...times(timeouts, EVENTS.timeouts),
      ...(requests > 0 ? [zh`${requests} 条命令`] : []),
      ...times(crashes, EVENTS.crashes),
      ...times(tears, EVENTS.tears),
      ...times(drops, EVENTS.drops),
      ...times(duplicates, EVENTS.duplicates),
      ...times(partitions, EVENTS.partitions),
      ...(inflight < NO_FAULTS.inflight ? [zh`${inflight} 条在途消息`] : []),
    ];
    const most = limits.length === 0 ? [] : [zh`最多 ${joinList(limits)}`];
    return list([zh`${servers} 个节点`, ...(epoch === null ? [] : [zh`${epoch} 不超过 ${epochs}`]), ...most]);
  },
  summary: {
    clean: (limits, properties) =>
      properties === 0
        ? zh`在 ${limits} 的范围内，所有性质都没有遇到可检查的情况。`
        : zh`在 ${limits} 的范围内，任何调度都不违反已检查的 ${properties} 条性质。`,
    allowedFailure: (limits) => zh`在 ${limits} 的范围内，没有违反任何保证，但部分调度出现了问题。`,
    covered: (states) => zh`搜索覆盖了此范围内的全部 ${formatNumber(states)} 个状态。`,
    beyond: (properties) =>
      properties === 0
        ? '这个结论不适用于更大的范围。'
        : zh`这个结论不适用于更大的范围，也不涉及另外 ${properties} 条性质。`,
    noneYet: '目前还没有找到反例。',
    stopped: '搜索已停止，还没有试完所有调度。',
    full: '搜索达到了内存上限，还没有试完所有调度。',
    cannotCheck: (properties) => `这次搜索无法检查${anyOf(properties)}。要了解这组规则下会发生什么，请使用随机测试。`,
    unproven: '没有找到反例，但其余调度中仍可能存在。调低上限可以让搜索完成。',
    failed: (why) => `搜索失败：${why}。`,
    states: (limits, states, seconds) =>
      zh`在 ${limits} 的范围内，已检查 ${formatNumber(states)} 个状态，用时 ${units.seconds(seconds)}。`,
    tests: (runs, simulatedMs) => zh`${formatNumber(runs)} 次测试共覆盖 ${units.hours(simulatedMs)} 的模拟时间。`,
    passed: (runs) =>
      runs === 0 ? '搜索已停止，还没有完成任何测试。' : zh`在 ${formatNumber(runs)} 次随机测试中，没有违反任何保证。`,
    noProof: '随机测试能发现缺陷，但不能证明没有缺陷。',
  },
  scope: {
    checks: '要检查的性质',
    soFar: '目前成立的性质',
    proven: '在此范围内成立的性质',
    uncovered: '未覆盖的情况',
    beyond: '超出范围的调度',
    untried: '没有尝试的调度',
    absent: (events) => `此范围不包含${joinList(events.map((event) => EVENTS[event]))}。`,
    variants: '其他检查方案（见“全部设置”）',
    groups: {
      'failed-not-guaranteed': (count) => zh`${count} 条性质不成立，但本来就没有保证`,
      'no-case': (count) => zh`${count} 条性质没有遇到可检查的情况`,
      timed: (count) => zh`${count} 条性质依赖时间，需要用随机测试检查`,
      'no-history': () => '只有随机测试会检查客户端的操作历史',
      'not-applicable': (count) => zh`${count} 条性质不适用于当前设置`,
    },
    time: '模型检查器不模拟时间：时钟不会走动，定时器可能在任何时刻触发。',
    timers: (kinds) => (kinds.length === 0 ? '节点的定时器都不会触发。' : `节点只有这些定时器会触发：${list(kinds)}。`),
    symmetry: '只是对称节点互换了名字的几个状态，已算作同一个状态。',
  },
  result: '结果',
  foundOne: '搜索找到了一个会出错的调度。',
  ruleOff: (title, text) => `规则“${title}”已关闭。它的内容是：${text}`,
  foundBy: (seed) => `它是随机种子为 ${seed} 的测试发现的。`,
  violates: (property) => `这违反了性质“${property}”。`,
  length: (events, choices) => zh`${formatNumber(events)} 个事件，${formatNumber(choices)} 次选择`,
  schedule: {
    title: '调度过程',
    shortest: '最短的调度',
    noShorter: '在此范围内，更短的调度都不会违反性质。',
    notShrunk: '精简没有完成，所以这是整个测试的过程。',
    maybeShorter: '可能还有更短的调度。',
    shrinking: '正在精简调度…',
    replaying: '正在重放调度…',
    failed: '无法加载各轮的内容。',
    unfold: (first, last) => zh`显示第 ${formatNumber(first)} 至 ${formatNumber(last)} 轮`,
  },
  watch: '观看过程',
  openAt: '跳到出错处',
  properties: '性质',
  holds: (cases) => `目前成立${inCases(cases)}`,
  proven: (cases) => `成立${inCases(cases)}`,
  nothingToJudge: '没有可检查的情况',
  broken: '已违反',
  seen: '已出现',
  unseen: '尚未出现',
  notTried: '未检查：搜索不模拟时间',
  coverage: '规则覆盖率',
  coverageText: (recorded, all) =>
    zh`节点记录了 ${all} 种说明中的 ${recorded} 种。某条说明从未出现，就表示搜索没有触及对应的规则。`,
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
    drawing: '正在绘制…',
    failed: (why) => `无法画出状态图：${why}。`,
    final: '这个状态没有后继状态。',
  },
  forever: {
    ask: '会不会一直运行却没有结果？',
    asking: '正在检查…',
    failed: (why) => `活性检查未能完成：${why}。`,
    reached: (goal) => `在此范围内，只要调度公平，每次运行都能达成${anyOf(goal)}。`,
    allChecked: (states) => zh`${formatNumber(states)} 个状态已全部检查。定时器只在没有其他事件可发生时才触发。`,
    unknown: (goal) => `尚不能确定在公平调度下是否每次运行都能达成${anyOf(goal)}。`,
    someChecked: (states) =>
      zh`在已检查的 ${formatNumber(states)} 个状态中，没有发现陷入循环而无法达成目标的情况，但还有状态没有检查。`,
    lasso: (goal) => `可能无限循环，始终无法达成${anyOf(goal)}。`,
    ends: (goal) => `可能还没达成${anyOf(goal)}就停止。`,
    patient: '每条消息都会送达；已启动的定时器最终都会触发，但只在没有其他事件可发生时才触发。',
    early:
      '每条消息都会送达，但定时器可能在任何时刻触发。延迟没有上限时，任何协议都无法保证终止。若限定定时器只在其他事件都发生后才触发，则没有发现这种情况。',
    length: (stem, loop) =>
      loop === 0
        ? zh`共 ${formatNumber(stem)} 步，此后不再有必须发生的事件`
        : zh`先走 ${formatNumber(stem)} 步，再进入 ${formatNumber(loop)} 步的循环，重放时循环会演示两遍`,
  },
  coming: '正在加载协议…',
});
