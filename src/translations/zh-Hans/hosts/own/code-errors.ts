import type { codeErrorStrings } from '#hosts/own/strings/en-code-errors.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

/** Lists arrive as one string with English commas. */
const names = (list: string): string => list.replaceAll(', ', '、');

export const table = translate<typeof codeErrorStrings>('codeErrors', {
  mistakes: {
    noProtocol: '文件必须导出一个协议：export default protocol({ name, initialState, … })',
    noTests: "测试文件必须导出一个包含各项测试的对象：export default { 'Title': { plan, expect } }",
    noInitialState: '协议需要 initialState 函数，用来返回新节点的状态',
    stateNotAnObject: 'initialState 必须返回对象，例如 initialState: () => ({ count: 0 })',
    notAFunction: (field) => zh`${field} 必须是函数`,
    notATable: (field) => zh`${field} 必须是对象`,
    otherImport: (name) => `协议只能导入 'consensus-lab'，不能导入 '${name}'`,
    notDefined: (field, key) => zh`${field}.${key} 未定义`,
    noType: "消息必须有 type，例如 node.send('n2', { type: 'Ping' })",
    noServer: (id) => zh`没有节点 ${id}`,
    notARequest: '第一个参数必须是客户端发来的请求',
    badTimeout: (min, max) => `setTimer 的时间以 ms 为单位，且须满足 0 ≤ min ≤ max，但传入的是 ${min} 和 ${max}`,
    badSlot: (slot) => zh`decide 的槽位必须是非负整数，但传入的是 ${slot}`,
    nothingPersistent: '调用 persist() 前，要先在 `persistent` 中列出字段',
    asyncHandler: '处理函数不能是 async 函数。请先发送消息，再在另一个处理函数中处理响应',
    selfMessages: (limit) => `节点在一步之内给自己发了超过 ${limit} 条消息`,
    tooManyEffects: (limit) => `一步之内发送消息、打印日志或写盘超过了 ${limit} 次。是不是有死循环？`,
    notJson: (path, what) =>
      zh`${path} 是 ${what.replace(/^an? /, '')}。只能使用对象、数组、字符串、有限的数、布尔值和 null`,
    setTimeout: "请改用 node.setTimer('name', 100)，这样节点崩溃时定时器也会停止",
    date: '请改用 Date.now()，它读取的是节点的模拟时钟',
    tooLong: '代码运行太久。这个函数里是不是有死循环？',
    tooDeep: '代码或数据嵌套太深。是不是有无限递归？',
    outOfMemory: (megabytes) => `代码需要的内存超过 ${megabytes} MB。是不是有数据在无限增长？`,
    circular: '状态或消息中有循环引用，无法存为 JSON',
    stateReplaced: 'node.state 不能整体替换。请修改它的字段，或使用 Object.assign(node.state, { … })',
    frozen: (detail) => `全局变量和内置对象不能修改，请把数据放在 node.state 中（${detail}）`,
    answerTooLarge: '这一步的状态和消息超过了 1 MB',
    sandboxStopped: '沙箱已停止，很可能是因为数据嵌套太深。请重新运行文件',
  },
  descriptions: {
    noTests: '文件中没有测试',
    malformed: '沙箱返回的内容无法读取。代码是不是定义了 toJSON？',
    badLeads: 'leads 必须返回非负整数（例如任期）或 null',
    badDisplay: 'display 必须返回 { role?: string, term?: 非负整数, badges?: string[] }，且文字要简短',
    badExecute: 'application.execute 必须返回二元组：[nextState, result]',
    noClient: (client) => zh`没有客户端 ${client}`,
    badDisk: '磁盘必须是包含持久化字段的对象',
  },
  fields: {
    missing: '缺失',
    text: '必须是字符串',
    shortText: (chars) => `最多 ${chars} 个字符`,
    nonEmpty: '不能为空',
    list: '必须是数组',
    object: '必须是对象',
    boolean: '必须是 true 或 false',
    wholeNumber: (min, max) => `必须是 ${min} 到 ${max} 之间的整数`,
    oneOf: (values) => zh`只能包含 ${names(values)}`,
    unknownField: (known) => `不是已知的字段，可用的有：${names(known)}`,
    misspeltField: (meant) => zh`不是已知的字段，是不是想写 ${meant}？`,
    notInState: (fields) => `不是初始状态的字段，可用的有：${names(fields)}`,
    badName: '不是有效的名称。名称以字母开头，由字母、数字、连字符和下划线组成，最多 40 个字符',
    reserved: '是保留名称，请换一个',
    clientMessage: '是内置客户端使用的消息。请换一个名称，并在 `request` 中处理客户端的请求',
    tooManyLiars: (servers) => `必须小于节点数 ${servers}`,
  },
  at: (path, problem) => zh`${path} ${problem}`,
  withLine: (reason, line) => `${reason}（第 ${line} 行）`,
});
