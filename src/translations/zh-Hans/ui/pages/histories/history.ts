import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { joinList, list, zh } from '#translations/zh-Hans/zh-text.ts';
import type { historyStrings, VerdictStrings } from '#ui/pages/histories/strings/en.ts';

/** The levels that have no usual Chinese name keep Elle's. */
const LEVELS: { readonly [level: string]: string } = {
  'read-uncommitted': '读未提交',
  'read-committed': '读已提交',
  'cursor-stability': '游标稳定性',
  'repeatable-read': '可重复读',
  'snapshot-isolation': '快照隔离',
  'parallel-snapshot-isolation': '并行快照隔离',
  'strong-session-snapshot-isolation': '强会话快照隔离',
  'strong-snapshot-isolation': '强快照隔离',
  serializable: '可串行化',
  'strong-session-serializable': '强会话可串行化',
  'strict-serializable': '严格可串行化',
};

const levelName = (level: string): string => LEVELS[level] ?? level;

const verdict = (name: string, means: string): VerdictStrings => ({
  name,
  holds: zh`满足${name}`,
  broken: zh`不满足${name}`,
  unknown: zh`无法确定是否满足${name}`,
  means,
});

const took = (ms: number): string => zh`检查用时${ms < 1 ? '不到 1' : formatNumber(Math.round(ms))} ms`;

export const table = translate<typeof historyStrings>('history', {
  transactions: {
    verdict: (promise) =>
      verdict(
        levelName(promise),
        '结论依据的是事务中发现的异常，异常的名称沿用 Elle（Kingsbury and Alvaro 2020; Adya 1999）。',
      ),
    clean: (count, ms) => zh`${formatNumber(count)} 个事务中没有发现异常。${took(ms)}。`,
    ruledOut: (not) => zh`这些异常说明，${list(not.map(levelName))} 以及所有更强的保证都不成立。`,
    unknown: {
      unrelated: '没有事务读取或覆盖过其他事务的写入，所以无法得出结论。',
      limit: '环太多，无法全部检查，所以无法得出结论。',
    },
    anomalies: '异常',
    before: (one, other) => zh`${one} 先于 ${other}：`,
    place: (event, line) => zh`事件 ${event}${line === null ? '' : zh`，第 ${line} 行`}`,
  },
  text: '检查客户端收到的响应是否满足线性一致性或可串行化。',
  about: (format, operations, processes) =>
    `${format} · ${formatNumber(processes)} 个进程的 ${formatNumber(operations)} 个操作`,
  formats: {
    'jepsen-text': 'Jepsen 日志',
    edn: 'Jepsen 或 Knossos 的 EDN',
    json: 'JSON',
    kv: '键值日志',
    jsonl: 'JSON Lines',
    porcupine: 'Porcupine',
  },
  open: '打开文件…',
  paste: '粘贴文本',
  entry: {
    label: '粘贴操作历史',
    submit: '检查',
    choose: '打开文件…',
    drop: '或把文件拖到本页任意位置',
    pasted: '粘贴的操作历史',
    formats:
      '支持 Jepsen、Knossos、Elle 和 Maelstrom 的 EDN 与 JSON，Jepsen 日志，以及 Porcupine 的页面和数据。所有数据都只留在浏览器中。',
    samplesTitle: '或者试试示例',
    samples: {
      linearizable: {
        title: '线性一致的寄存器',
        text: '两次读取与一次写入在时间上重叠，有一种顺序能同时解释这两次读取。',
      },
      staleRead: { title: '过期读', text: '写入 2 已得到确认，之后的读取却返回 1。' },
      counter: { title: '丢失更新的计数器', text: '两个客户端分别加 1 和加 2，之后的读取却返回 2。' },
      writeSkew: { title: '写偏斜', text: '两个事务都没有读到对方的写入。' },
    },
  },
  progress: (progress) =>
    progress.part === 'reading'
      ? `正在读取：${Math.round(progress.share * 100)}%`
      : progress.steps === 0
        ? '正在检查'
        : zh`正在检查：已尝试 ${formatNumber(progress.steps)} 个搜索状态`,
  stop: '停止',
  failed: (name) => zh`无法检查 ${name}。`,
  verdicts: {
    linearizable: verdict(
      '线性一致性',
      '线性一致性：存在一种操作顺序能解释所有结果，且每个操作都在调用与返回之间生效（Herlihy and Wing 1990）。',
    ),
    sequential: verdict(
      '顺序一致性',
      '顺序一致性：存在一种操作顺序能解释所有结果，且保持每个进程自身的操作顺序，不考虑实际时间（Lamport 1979）。',
    ),
    causal: verdict(
      '因果一致性',
      '因果一致性：各进程看到的写入顺序可以不同，但有因果关系的写入，总是先看到因，再看到果（Ahamad and others 1995）。',
    ),
    pram: verdict(
      'PRAM 一致性',
      'PRAM 一致性：对任一进程的写入，其他进程看到的顺序都与它发出的顺序一致（Lipton and Sandberg 1988）。',
    ),
    'per-key-sequential': verdict(
      '单键顺序一致性',
      '单键顺序一致性：对每个键，都存在一种操作顺序能解释所有结果，且保持每个进程自身的操作顺序。',
    ),
    'read-bounds': {
      name: '读取范围',
      holds: '每次读取都在范围内',
      broken: '有读取超出了范围',
      unknown: '无法确定读取是否都在范围内',
      means: '读取范围：每次读到的值，都介于计数器在读取期间可能取到的最小值和最大值之间。',
    },
    'constant-total': {
      name: '总额不变',
      holds: '总额保持不变',
      broken: '有一次读到的余额不对',
      unknown: '无法确定总额是否不变',
      means: '总额不变：每次读到的余额之和都相同，允许读到旧值。',
    },
    convergent: {
      name: '收敛',
      holds: '已收敛',
      broken: '未收敛',
      unknown: '无法确定是否收敛',
      means: '收敛：最终读取包含所有已确认的更新，在此之前允许读到旧值。',
    },
  },
  onlyWithoutNullReads: '这份操作历史能通过，只是因为该模型不检查返回 nil 的读操作。',
  nothingToCheck: '没有可检查的内容',
  nothingToCheckText: (hasUpdates) =>
    `${hasUpdates ? '没有任何读操作观察到更新的效果' : '所有操作都没有可供检查的结果'}，所以无法给出结论。`,
  porcupineDisagrees: '实验室与 Porcupine 的结论不一致。',
  unusedFields: '有些内容没有检查，可能会影响结论。',
  needsReadsAndWrites: '这项保证只对普通的读和写有定义，而此操作历史还包含其他操作。请改为检查顺序一致性。',
  noFinalRead: '没有成功的最终读取。',
  explanation: (why) => `${why}。`,
  failedKeys: (named, failed, total) =>
    zh`${formatNumber(total)} 个键中有 ${formatNumber(failed)} 个未通过：${list(named)}${failed > named.length ? '等' : ''}。`,
  basis: {
    summary: (model, unchecked, operations) =>
      unchecked === 0
        ? zh`已按模型 ${model} 检查 ${formatNumber(operations)} 个操作`
        : zh`已按模型 ${model} 检查，${formatNumber(operations)} 个操作中有 ${formatNumber(unchecked)} 个未检查`,
    reason: (model, reason) => zh`选用模型 ${model}，因为${reason}。`,
    assumed: (assumption) => `假设：${assumption}。`,
    unchecked: (cause) => `未检查：${cause}。`,
    suggestion: (reason) => `${reason}：`,
    startWith: (value) => zh`以 ${value} 为初始值`,
    fields: {
      key: (fields) => zh`以 ${joinList(fields.split(','))} 为键`,
      time: (field) => zh`按 ${field} 排序`,
      returns: (returned) => `视为返回${returned === 'old' ? '旧值' : '新值'}`,
      ignore: (fields) => zh`忽略 ${joinList(fields.split(','))}`,
    },
    fieldsChosen: '这个结论以你指定的字段含义为前提。',
    resetFields: '重置字段',
  },
  weaker: '更弱的保证',
  holds: '成立',
  violated: '已违反',
  holdsText: (operations, steps, ms) =>
    zh`${operations === 1 ? '只检查了 1 个操作，其结果' : zh`共检查 ${formatNumber(operations)} 个操作，结果都`}能得到合理解释。${took(ms)}${steps === 0 ? '' : zh`，尝试了 ${formatNumber(steps)} 个搜索状态`}。`,
  violatedText: (process, operation, event, states, isFirst) =>
    zh`进程 ${process} 的 ${operation}（事件 ${event}）${isFirst ? '是第一个用任何顺序都无法解释的操作' : '用任何顺序都无法解释'}。${states.length === 0 ? '' : zh`就在该操作之前，状态可能是 ${joinList(states, '或')}。`}`,
  unknownText: (steps) =>
    zh`检查器尝试了 ${formatNumber(steps)} 个搜索状态，既没有找到合法的顺序，也不能断定它不存在，所以无法得出结论。`,
  weakViolated: '在这项保证允许的顺序中，没有一种能解释全部结果。',
  weakUnknown: '需要尝试的顺序太多，无法得出结论。只有较短的操作历史才能检查更弱的保证。',
  continue: (times) => zh`以 ${times} 倍上限继续搜索`,
  verdict: '结论',
  settings: '设置',
  model: '模型',
  models: {
    register: '寄存器',
    'cas-register': 'CAS 寄存器',
    'cas-register-strict': 'CAS 寄存器（严格）',
    'knossos-register': '寄存器（Knossos）',
    'knossos-multi-register': '多寄存器（Knossos）',
    'key-value': '键值存储',
    'versioned-key-value': '带版本的存储（MIT 6.5840）',
    'versioned-register': '带版本的寄存器（etcd）',
    mutex: '锁',
    'multi-register': '多寄存器事务',
    'list-append': '列表事务（Elle）',
    'rw-register': '寄存器事务（Elle）',
    set: '集合',
    counter: '计数器',
    bank: '银行',
    'bank-with-overdrafts': '允许透支的银行',
    'fifo-queue': 'FIFO 队列',
    'unordered-queue': '无序队列',
    'transactional-store': '事务型存储',
    'typed-store': '含寄存器、计数器和集合的存储',
    consensus: '单值共识',
    'get-and-append': '支持原子 get-and-append 的列表',
  },
  initial: '初始值',
  initialHint: '无',
  badInitial: (why) => `无法使用这个初始值（${why}）。下面仍是之前的初始值的结果。`,
  badChoice: (why, model) => `无法使用这个选项（${why}）。下面仍是模型“${model}”的结果。`,
  columns: { call: '事件', process: '进程', operation: '操作' },
  promise: '保证',
  key: '键',
  allKeys: '全部键',
  axis: '横轴',
  axes: { order: '事件顺序', time: '时间' },
  order: '显示顺序（O）',
  toWrong: '跳到首个错误操作（V）',
  fit: '显示全部（F）',
  zoomIn: '放大（W）',
  zoomOut: '缩小（S）',
  find: '查找操作（/）',
  findHint: '查找：read 4、p7…',
  found: (count) => zh`找到 ${formatNumber(count)} 个`,
  tick: (axis, at, step) => {
    if (axis === 'order') return Number.isInteger(at) ? formatNumber(at) : '';
    return step >= 1_000 ? `${formatNumber(at / 1_000)} s` : `${formatNumber(Math.round(at * 1_000) / 1_000)} ms`;
  },
  picture: (processes, operations) =>
    zh`${formatNumber(processes)} 个进程的 ${formatNumber(operations)} 个操作，每个操作画成从调用到返回的横条。操作列表以文字形式提供同样的信息。`,
  operations: '按调用顺序排列的操作',
  row: (process, operation, event, wrong) =>
    zh`进程 ${process}：${operation}，在事件 ${event} 调用${wrong ? '，首个错误操作' : ''}`,
  process: (process) => zh`进程 ${process}`,
  called: (event) => zh`在事件 ${event} 调用`,
  returned: (event) => zh`在事件 ${event} 返回`,
  neverReturned: '一直没有返回：可能在之后任何时刻生效，也可能永不生效',
  failedOperation: (operation) => `${operation}，失败`,
  firstWrong: '首个错误操作',
  otherStates: '其他状态',
  statesBefore: '该操作之前可能的状态',
  place: (place) => zh`在生效顺序中排第 ${formatNumber(place)} 位`,
  keys: '滚轮缩放，拖动平移，Shift+滚轮沿时间轴移动。',
  legend: { reads: '读', changes: '写', unknown: '结果未知', failed: '失败', wrong: '首个错误操作', band: '故障' },
});
