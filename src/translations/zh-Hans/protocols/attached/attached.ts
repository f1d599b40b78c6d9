import { translate } from '#model/translation.ts';
import { CONSISTENCY_MODELS, TOPOLOGIES, WORKLOADS, type NoteParams } from '#protocols/attached/node/state.ts';
import type { attachedStrings } from '#protocols/attached/strings/strings.ts';
import { asTyped, noteTexts, titledTexts } from '#translations/texts.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { exitText, viewChinese } from './zh-view.ts';
import { malformedReply, workloadChinese, workloadProperties } from './zh-workloads.ts';

export const table = translate<typeof attachedStrings>('attached', {
  name: '接入的程序',
  epoch: 'epoch',
  epochText: String,
  promise: '你自己的程序以进程的形式运行，彼此通过实验室的网络通信。',
  survives: [],
  fails: [],
  ...workloadChinese,
  noDisks: '接入的程序自己管理磁盘，所以场景不能预设磁盘内容',
  noRandomTests: '要测试接入的程序，请使用 `consensus-lab attach --test`',
  view: viewChinese,
  rules: {},
  properties: workloadProperties,
  scenarios: {},
  notes: noteTexts<NoteParams>({
    // A plain template keeps the spaces in the program's own output.
    log: ({ text }, node) => `${node} 向标准错误写入内容
      ${text}`,
    exit: ({ text }, node) => zh`${node} 的进程退出
      这是一次意外退出（${exitText(text)}）。`,
    'not-a-message': ({ text }, node) => zh`${node} 输出了一行不是消息的内容
      标准输出中有一行不是消息：${text}
      消息是一行带有“dest”和“body”的 JSON。日志应当写到标准错误。`,
    'too-long': ({ text }, node) => zh`${node} 输出的一行太长
      每行最多 ${text} 个字符，所以这一行被丢弃。`,
    throttled: ({ text }, node) => zh`${node} 输出太快
      实验室每秒最多从每个程序读取 ${text} 行。在输出被读走之前，${node} 会一直阻塞。`,
    'log-skipped': ({ text }, node) => zh`${node} 的日志太多
      本次运行省略了标准错误中的 ${text} 行。
      使用 --logs FOLDER 可以把所有行写入文件。`,
    'unknown-destination': ({ dest }, node) => zh`${node} 向未知节点发送消息
      ${node} 向“${dest}”发送了一条消息，但这个节点不存在。`,
    'late-reply': ({ from, op }, node) => zh`${node} 忽略一条响应
      ${from} 回复了 ${op}，但该操作已经结束。`,
    'not-a-reply': ({ from }, node) => zh`${node} 忽略一条消息
      ${from} 发给 ${node} 的消息没有“in_reply_to”，或者它的值不是任何请求的“msg_id”。`,
    'malformed-reply': (params, node) => zh`${node} 收到格式错误的响应
      ${malformedReply(params)}`,
    'timed-out': ({ op, to, outcome }, node) => zh`${node} 不再等待
      ${to} 没有及时回复 ${op}。${outcome === 'fail' ? '这是读操作，所以算作失败。' : '该操作可能已经生效，也可能以后才生效。'}`,
  }),
  settings: titledTexts({
    workload: `工作负载
      客户端发送哪些请求，以及检查哪些性质。`,
    program: `程序
      所接入文件的名称。`,
    topology: `拓扑
      broadcast 工作负载为每个节点推荐哪些邻居节点。`,
    clientTimeout: `客户端超时
      客户端等待响应的最长时间。`,
    consistencyModel: `一致性模型
      在两种事务型工作负载中，事务必须满足的模型。`,
    availability: `可用性
      必须成功的操作所占的百分比。`,
    exponentialLatency: `指数分布的延迟
      节点间的延迟服从指数分布，均值为配置的延迟。`,
    staleNoOpWrites: `seq-kv 的空写入可作用于旧状态
      如果一次写入或 CAS 不会改变 seq-kv 过去的某个状态，它就可以作用于那个状态，与 Maelstrom 一致。`,
  }),
  values: asTyped(...WORKLOADS, ...TOPOLOGIES, ...CONSISTENCY_MODELS),
  timers: { timeout: '超时' },
});
