import { formatNumber } from '#base/english.ts';
import type { Translated } from '#model/translation.ts';
import { joinList, zh } from '#translations/zh-Hans/zh-text.ts';
import type { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { translate } from '#model/translation.ts';
import { why } from './zh-why.ts';

type English = (typeof drawerStrings)['en'];

const result = (text: string): string => (text === '' ? '空值' : text);

const clients = {
  startWorkload: (ms) => `每 ${ms} ms 发送一次`,
  stopWorkload: '停止发送',
  verdict: {
    name: '操作历史的检查结论',
    holds: (operations) =>
      operations === 0 ? '未检查：还没有操作返回' : zh`目前满足线性一致性（${operations} 个操作）`,
    wrong: '不满足线性一致性',
    asking: '正在检查整次运行',
    askingText: (ways) =>
      zh`到这里，这些操作可能的顺序已超过 ${formatNumber(ways)} 种，无法边播放边跟踪，因此改为检查整次运行。`,
    lost: '从此处起结论未知',
    lostText: '可能的顺序太多，检查整次运行时超出了检查器的上限。',
    unchecked: '没有结论',
    uncheckedText: {
      'starting-disks': '本次运行开始时磁盘上已有数据，而产生这些数据的操作历史是未知的。',
      checkpoint: '本次运行从压测的中途开始，所以这里没有更早的操作历史。',
      'no-specification': '此协议没有规定客户端应当看到什么结果。',
    },
    returned: (client, command, was, instead, mayHaveOthers) =>
      zh`${client} 的 ${command} 返回了 ${result(was)}。${instead.length === 0 ? '任何操作顺序都无法解释这个结果' : zh`只要操作顺序与先前的结果相符，它就应该返回 ${joinList(instead.map(result), '或')}${mayHaveOthers ? '，也可能是其他值' : ''}`}。`,
    refused: (client, command) => zh`${client} 的 ${command} 返回了失败，但从先前的结果来看，它一定已经生效。`,
    promised: '本次运行保证线性一致性：每个操作都在调用与返回之间的某一瞬间生效。',
    promisedLess:
      '这里不保证线性一致性。本次运行保证顺序一致性：所有操作可以排成一个统一的顺序，其中各客户端自己的操作次序不变，但不必符合实际的时间先后。',
    unpromised: '这里不保证线性一致性。',
    convergent: '这里不保证线性一致性。本次运行保证收敛：写入和故障停止后，同一个键的所有副本都会变得相同。',
    convergence: (state) => `收敛：${state}`,
    toDifference: (seq) => zh`跳到违反性质的事件 ${seq}`,
    lostWrites: (count) => zh`有 ${count} 次已确认的写入丢失了。`,
    lostWrite: '已丢失',
    sequential: {
      asking: '顺序一致性：正在检查…',
      true: '顺序一致性：成立',
      false: '顺序一致性：已违反',
      unknown: '顺序一致性：未知（要尝试的顺序太多）',
    },
    toWrong: (seq) => zh`跳到首个错误操作（事件 ${seq}）`,
    wrongLater: (seq) => zh`到事件 ${seq} 时将违反线性一致性`,
    showOrder: '显示顺序',
    orderHint: '在时间线上画一条线，按能解释结果的顺序串起各个操作',
    inside: '此操作期间的事件',
    firstWrong: '首个错误操作',
  },
  none: '本场景没有客户端。',
  request: '请求…',
  requestOf: (client) => zh`从 ${client} 发送请求`,
  operations: (count) => zh`${count} 个操作`,
  older: (count) => zh`${count} 个更早的操作`,
  noOperations: '还没有操作。',
  waiting: (since) => zh`已等待 ${since}`,
  outcomes: { ok: '成功', fail: '失败', unknown: '未知' },
  outcomeTexts: { ok: '已生效', fail: '没有生效，以后也不会生效', unknown: '可能已生效，也可能没有' },
} satisfies Translated<English['clients']>;

const selected = {
  title: '已选中',
  details: '查看状态',
  clear: '取消选中',
  disk: '磁盘上',
  memory: '内存中',
  lostMemory: '已在崩溃时丢失。',
  noFields: '没有字段。',
  unsynced: (writes) => zh`有 ${writes} 次写入尚未刷盘，断电时可能丢失。`,
  timers: '定时器',
  noTimers: '没有定时器在计时。',
  remaining: (remaining) => zh`还剩 ${remaining}`,
  overdue: (by) => zh`已逾期 ${by}`,
  clock: '本地时钟',
  clockReads: (reading, rate) => (rate === 1 ? reading : zh`${reading}，${rate} 倍速`),
  boots: (boots) => zh`启动过 ${boots} 次`,
  was: (value) => zh`原为 ${value}`,
  changed: '在此事件中改变',
  threw: '节点的代码抛出了错误',
  message: (type, from, to) => zh`${from} 发给 ${to} 的 ${type}`,
  fields: '字段',
  resetName: (from, to) => zh`${to}：与 ${from} 的连接已断开`,
  reset: (from, to) =>
    zh`这不是 ${from} 发送的消息，而是网络在通知 ${to}：与 ${from} 的连接已断开，连接上的在途消息也一并丢失。`,
  sent: (at, seq) => zh`${at} 时发出（事件 ${seq}）`,
  due: (at, remaining) => zh`将在 ${at} 送达，还有 ${remaining}`,
  heldFate: '已扣留：放行之前一直留在途中',
  notSentYet: (seq) => zh`尚未发送：将在事件 ${seq} 中发出`,
  arrived: (seq) => zh`已在事件 ${seq} 中送达`,
  lostAt: (seq, reason) => zh`在事件 ${seq} 中丢失：${reason}`,
  unknownFate: '已不在传输中',
  link: (a, b) => zh`链路 ${a} – ${b}`,
  direction: (from, to) => `${from} → ${to}`,
  site: {
    nodes: '节点与客户端',
    roundTrips: '往返时间',
    roundTrip: '往返时间',
    slowed: (millis, normal) => `${millis} ms（正常为 ${normal} ms）`,
  },
  healthy: '正常',
  cut: '已切断',
  heldLink: '已扣留',
  slow: (latency) => zh`延迟 ${latency}`,
  lossy: (percent) => zh`丢包 ${percent}`,
  inFlight: (count) => zh`${count} 条在途消息`,
  operation: (client, command) => `${client}：${command}`,
  called: '调用时间',
  returned: '返回时间',
  outcome: '状态',
  result: '结果',
  took: '耗时',
  stillWaiting: '仍在等待',
  notCalledYet: '截至当前事件，此操作尚未调用。',
  at: (time, seq) => zh`${time}，事件 ${seq}`,
} satisfies Translated<English['selected']>;

const rules = {
  search: '查找反例',
  lab: '全部规则',
  intro: '每条规则都在维护集群的安全性。关闭某条规则后，实验室会重放同一场景和你的操作。',
  more: (count) => `其余 ${count} 条规则`,
  compare: '对比开与关',
  rules: '规则',
  settings: '场景设置',
  none: '此协议没有可以关闭的规则。',
  noSettings: '此协议没有设置项。',
  guards: '保护',
  on: '开启',
  off: '关闭',
  ofDefault: (value) => (value === '' ? '默认为空' : zh`默认 ${value}`),
  allowed: (min, max, unit, isWhole) =>
    zh`请输入 ${min} 到 ${`${max} ${unit}`.trim()} 之间的${isWhole ? '整数' : '数'}。`,
  notAllowed: (typed) => `不能使用“${typed}”。`,
  options: '选项',
  measured: '实测：',
  documented: '依据文档：',
} satisfies Translated<English['rules']>;

const properties = {
  sighted: '已出现',
  unseen: '尚未出现',
  violatedAt: (seq) => zh`跳到违反性质的事件 ${seq}`,
  failedAt: (seq) => zh`跳到性质未满足的事件 ${seq}`,
  sightedAt: (seq) => zh`跳到出现此情况的事件 ${seq}`,
  violatedLater: (seq) => zh`到事件 ${seq} 时将违反此性质`,
  toOperation: (client, command) => zh`跳到 ${client} 的 ${command}`,
} satisfies Translated<English['properties']>;

export const table = translate<typeof drawerStrings>('drawers', { clients, selected, rules, properties, why });
