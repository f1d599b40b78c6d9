import { formatNumber } from '#base/english.ts';
import type { historyErrorStrings } from '#checks/histories/strings/strings.ts';
import { translate } from '#model/translation.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const EVENT = '{:process 0, :type :invoke, :f :read, :value nil}';
const TYPES = 'invoke、ok、fail、info';

export const table = translate<typeof historyErrorStrings>('historyError', {
  line: (line, why) => zh`第 ${line} 行：${why}`,
  empty: '操作历史是空的，应每行写一个事件，或写成事件列表',
  notAHistory: (formats) => zh`无法识别操作历史的格式，支持的格式有：${list(formats)}`,
  unknownFormat: (name, known) => zh`没有“${name}”这种格式，可用的格式有：${list(known)}`,
  unknownModel: (name, known) => zh`没有“${name}”这个模型，可用的模型有：${list(known)}`,
  noUsualModel: (asked, known) =>
    zh`没有哪个模型支持这段操作历史中的全部操作（${list(asked)}），现有的模型是：${list(known)}`,
  unsupportedWorkload: (workload) => zh`工作负载 ${workload} 没有对应的模型，所以无法检查这段操作历史`,
  longFork:
    '工作负载 long-fork 没有对应的模型；要在这些事务中查找长分叉，请选择模型 rw-register 和一致性级别 snapshot-isolation',
  counterOrSet: (event, value) => zh`事件 ${event} 的读操作返回了 ${value}，无法判断这是计数器还是集合，请指定模型`,
  badArgument: (event, f, value, form) => zh`事件 ${event}：${f} 的值是 ${value}，但必须是${form}`,
  badResult: (event, f, value, form) => zh`事件 ${event}：${f} 的结果是 ${value}，但必须是${form}`,
  forms: {
    cas: '二元组 [期望值 新值]',
    delta: '整数',
    transfer: '形如 {:from 0, :to 1, :amount 5} 的映射',
    versioned: '形如 {:value "a", :version 1} 的映射',
    versionPair: '二元组 [版本 值]，cas 则为 [版本 [期望值 新值]]',
    scalar: '字符串或数字',
    element: 'nil 以外的元素，因为 nil 表示队列为空',
    drained: '出队元素的列表',
    transaction: '形如 [[:r x nil] [:w x 1]] 的列表',
    sameSteps: '列表，且其中的操作、键和写入的值与调用时相同',
    string: '字符串，因为 append 的作用是拼接字符串',
  },
  okButFalse: (event, f) => zh`事件 ${event}：${f} 的类型是 ok，却返回了 false；如果它没有生效，请记为 fail`,
  missingKey: (event, other) => zh`事件 ${event} 没有键，而事件 ${other} 有，请给每个操作都加上键`,
  notKeyed: (event, value, other) =>
    zh`事件 ${event}：值 ${value} 不是二元组 [键 值]${other === null ? '' : zh`，但从事件 ${other} 来看，这段操作历史使用了相互独立的键`}`,
  noField: (name, others) =>
    zh`未使用的字段中没有“${name}”，${others.length === 0 ? '也没有其他字段可选' : `可选的字段有：${list(others)}`}`,
  notATimeField: (name) =>
    zh`字段 ${name} 不能用作时间：每个事件的该字段都必须是数字或 ISO 8601 日期，且在同一进程内递增`,
  noResults: (model, known) => zh`模型 ${model} 无法检查更新操作的结果，可用的模型有：${list(known)}`,
  nothingReturned: '更新操作都没有返回可与对象的值比较的结果',
  otherNumbering: (op, name, why) =>
    zh`Op ${op} ${why === 'has-value' ? '带有值' : '从来不带值'}，似乎不是 ${name}；请把数字换成 "get"、"put" 这样的名称`,
  resultElsewhere: (fields) =>
    zh`所有读操作的“value”字段中都没有结果；读操作还有字段 ${list(fields)}，请把存放结果的字段改名为 value`,
  strangeWords: (model, known, strange) => zh`模型 ${model} 支持操作 ${list(known)}，但不支持 ${list(strange)}`,
  unknownConsistency: (name, known) => zh`没有“${name}”这种一致性级别，可用的级别有：${list(known)}`,
  otherConsistency: (model, name, known) =>
    zh`模型 ${model} 不支持检查一致性级别“${name}”，可用的级别有：${list(known)}`,
  notAnEvent: `事件必须是映射，例如 ${EVENT}`,
  noType: (found, fields) =>
    found === null
      ? zh`缺少 type 字段（现有字段：${list(fields)}），可用的类型有：${TYPES}`
      : zh`${found} 不是有效的类型，可用的类型有：${TYPES}`,
  noValues: (fields) => zh`所有事件都没有“value”字段，无从检查；现有的字段是 ${list(fields)}`,
  noProcess: (found) =>
    zh`${found === null ? '缺少 process 字段' : zh`${found} 不是有效的进程号`}，请写成整数或 nemesis`,
  noFunction: `缺少操作（f），事件应形如 ${EVENT}`,
  anotherTest: '从这里开始是另一次测试，请分别检查每次测试的输出',
  notALogLine: (text) => `“${text}”不是有效的事件，请依次写出进程、:type、:f 和值，例如 0 :invoke :read nil`,
  trailing: (text) => `值的后面多了“${text}”，这里只能有一个值`,
  unclosed: (bracket) => `这个“${bracket}”没有闭合`,
  wrongClose: (bracket, opened, line) => zh`“${bracket}”与第 ${line} 行的“${opened}”不匹配`,
  unopened: (bracket) => `“${bracket}”没有对应的左括号`,
  endlessString: '这个字符串缺少结尾的引号',
  lonelyKey: (key) => zh`映射中的键 ${key} 没有值`,
  badEscape: (escape) => `“${escape}”不是有效的转义序列`,
  notAValue: (text) => `“${text}”不是有效的值`,
  noValue: '缺少值',
  noPorcupineData: '这个页面中没有 Porcupine 的操作历史',
  notOfPorcupine: (text) => zh`${text} 不是 Porcupine 的操作`,
  notATime: (text) => `“${text}”不是有效的时间，请写成整数`,
  otherDescription: (text) => `无法解析描述“${text}”，请把操作写成 put('x', '1')、get('x') -> '1' 或 cas(1, 2) -> ok`,
  badOrders: (partition) =>
    zh`第 ${partition} 个分区的 PartialLinearizations 与其 History 不符，请使用 Porcupine 生成的原始页面`,
  unknownInput: (text) =>
    zh`输入 ${text} 没有指明操作，请加上 op 字段（如 "get" 或 "put"），如果操作带有键和值，也要一并写上`,
  tooMany: (count, most) =>
    zh`操作历史有 ${formatNumber(count)} 个操作，而上限是 ${formatNumber(most)} 个，请只检查一部分，或按键分别检查`,
  unknownArgument: (f, fields, expected) => zh`${f} 的输入有字段 ${list(fields)}，但参数必须放在 ${expected} 中`,
  unknownOutput: (f, fields) => zh`${f} 的输出有字段 ${list(fields)}，请把结果放在 Value 中，用 Ok 或 Err 表示是否成功`,
  unknownOutcome: (f, text) => zh`${f} 的结果是 ${text}，无法判断是否成功，请写成 ok、fail 或 unknown`,
  notAClient: (text) => zh`${text} 不是有效的 ClientId，请写成整数`,
  notAKind: (text) => zh`${text} 不是有效的 Kind，请用 0 表示调用，用 1 表示返回`,
  unpairedId: (id) => zh`Id ${id} 必须对应一次调用，其后最多有一次返回`,
  noStart: (model) => zh`${model} 的初始值固定为空列表`,
  badStart: (model, text, example) => zh`${model} 的初始值不能是“${text}”，可以写成 ${example} 这样的形式`,
  deep: (limit) => zh`值的嵌套超过了 ${limit} 层`,
});
