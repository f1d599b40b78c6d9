import type { Plain } from '#model/protocol.ts';
import type { Translated } from '#model/translation.ts';
import { printJson } from '#protocols/attached/node/json.ts';
import type { Shape } from '#protocols/attached/node/replies.ts';
import type { FieldKind } from '#protocols/attached/node/requests.ts';
import type { NoteParams } from '#protocols/attached/node/state.ts';
import type { WorkloadStrings } from '#protocols/attached/strings/en-workloads.ts';
import type { PropertyParams } from '#protocols/attached/verify/calls.ts';
import { propertyTexts } from '#translations/texts.ts';
import { joinList, list, zh } from '#translations/zh-Hans/zh-text.ts';
import { exitText } from './zh-view.ts';

const LONGEST = 200;
const shrunk = (text: string): string => (text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text);
const shown = (value: Plain): string => shrunk(printJson(value));

const FIELDS: { readonly [kind in FieldKind]: string } = {
  any: '任意值',
  integer: '整数',
  natural: '非负整数',
  key: '字符串',
  keys: '一个或多个键',
  offsets: '成对的键和整数',
  appends: '形如“r KEY”和“append KEY VALUE”的步骤',
  writes: '形如“r KEY”和“w KEY VALUE”的步骤',
};

const SHAPES: { readonly [shape in Shape]: string } = {
  any: '',
  integer: '，其值为不超过 53 位的整数',
  list: '，其值为列表',
  offsets: '，其值为键到整数的映射',
  records: '，其值为键到 [offset, message] 列表的映射',
  transaction: '，其中要列出请求的各个步骤，并填上读到的值',
};

export const malformedReply = ({ from, op, field, expected, reply }: NoteParams['malformed-reply']): string =>
  zh`${from} 对 ${op} 的响应${field === 'type' ? `，类型必须是“${expected}”` : `必须包含字段“${field}”${SHAPES[expected as Shape]}`}：${reply}`;

export const workloadProperties = propertyTexts<PropertyParams>(
  {
    EchoMatches: `回显一致
      每个 echo 请求都会收到响应，其中包含客户端发送的内容。`,
    UniqueIds: `ID 唯一
      无论 ID 来自同一个节点还是不同节点，任意两个请求拿到的 ID 都不相同。`,
    NothingLost: `值不会丢失
      此前已确认或被读到过的每个值，都会出现在每个节点的最终读取结果中。`,
    NothingInvented: `值不会凭空出现
      读取只返回客户端发送过的值。如果添加某个值的请求已明确失败，就不会读到这个值。`,
    CounterAddsUp: `计数器的总和正确
      每个节点的最终读取结果都等于所有已确认的累加之和。结果未知的累加可以计入，也可以不计入。此前的读取可以读到旧值，但不能超出客户端已累加的范围。`,
    UniqueOffsets: `偏移量唯一
      一个键的每个偏移量上只有一条消息，只发送过一次的消息也只有一个偏移量。`,
    OffsetsRise: `偏移量递增
      一次拉取返回的偏移量从请求的偏移量开始递增。同一个客户端向同一个键发送消息时，同一个节点分配的偏移量也是递增的。`,
    NoRecordSkipped: `不跳过记录
      拉取可以提前结束，但从请求的偏移量到返回的最后一个偏移量之间，不会跳过任何记录。`,
    NoRecordLost: `记录不会丢失
      每条已确认的记录，都至少会出现在一个节点的最终拉取结果中。`,
    NoRecordInvented: `记录不会凭空出现
      拉取只返回客户端向该键发送过的消息，且不会返回发送失败的消息。`,
    CommittedOffsets: `已提交的偏移量不跳过记录
      消费者以查询到的已提交偏移量为起点消费时，绝不会跳过未提交的记录。`,
    Isolation: `隔离性
      事务中不会出现本次运行的一致性模型所禁止的异常。`,
    Availability: `节点可用
      即使在故障期间，成功的操作也能达到要求的比例。`,
    KeepsRunning: `程序持续运行
      没有进程自行退出。`,
  },
  {
    EchoMatches: ({ op, server, sent, returned, failure }) =>
      failure === 'no-echo'
        ? zh`echo 请求（${op}）发送了 ${shown(sent)}，但 ${server} 没有给出有效的响应。`
        : zh`echo 请求（${op}）发送的是 ${shown(sent)}，${server} 却返回了${failure === 'error' ? '错误' : ''} ${shown(returned)}。`,
    UniqueIds: ({ op, server, id, first, firstServer }) =>
      zh`${server} 把 ID ${shown(id)} 分配给了 ${op}，但 ${firstServer} 已经把它分配给了 ${first}。`,
    NothingLost: ({ op, server, value, by, more, readBy, readFrom }) =>
      zh`${server} 的最终读取（${op}）缺少 ${shown(value)}，但这个值${readBy === undefined ? zh`已在 ${by} 中得到确认` : zh`曾由 ${readFrom} 返回给 ${readBy}`}。${more === 0 ? '' : `此外还缺少 ${more} 个值。`}`,
    NothingInvented: ({ op, server, value, refused }) =>
      zh`${op} 从 ${server} 读到了 ${shown(value)}，但${refused === undefined ? '没有客户端发送过这个值' : `添加这个值的操作（${refused}）已返回错误，确定失败了`}。`,
    CounterAddsUp: ({ op, server, value, sum, uncertain, bounds }) =>
      bounds !== undefined
        ? zh`${op} 从 ${server} 读到了 ${value}，但按目前为止的累加，值只可能在 ${bounds[0]} 到 ${bounds[1]} 之间。`
        : zh`${server} 的最终读取（${op}）返回了 ${value}，但已确认的累加之和是 ${sum}${uncertain === 0 ? '' : `，${uncertain} 次结果未知的累加也解释不了这个差值`}。`,
    UniqueOffsets: ({ op, server, key, offset, value, by, newOffset, newValue }) =>
      zh`${server} 对 ${op} 的响应表明 ${shown(newValue)} 位于键 ${shown(key)} 的偏移量 ${newOffset}，但对 ${by} 的响应表明 ${shown(value)} 位于偏移量 ${offset}。`,
    OffsetsRise: ({ op, server, key, offset, after, where }) =>
      ({
        poll: zh`${op} 从 ${server} 拉取时，先读到键 ${shown(key)} 的偏移量 ${after}，之后却读到了偏移量 ${offset}。`,
        start: zh`${op} 从 ${server} 拉取时，要求从键 ${shown(key)} 的偏移量 ${after} 开始，却得到了偏移量 ${offset}。`,
        send: zh`${server} 把键 ${shown(key)} 的偏移量 ${offset} 分配给了 ${op}，但此前它已给同一个客户端分配过偏移量 ${after}。`,
      })[where],
    NoRecordSkipped: ({ op, server, key, offset, value, by, next }) =>
      zh`${op} 从 ${server} 拉取时，读到了键 ${shown(key)} 的偏移量 ${next}，却跳过了偏移量 ${offset}，那里保存着 ${shown(value)}（${by}）。`,
    NoRecordLost: ({ op, key, offset, value, by }) =>
      zh`对 ${by} 的响应确认了 ${shown(value)} 已写入键 ${shown(key)} 的偏移量 ${offset}，但所有节点的最终拉取都没有读到这个位置（最后一次是 ${op}）。`,
    NoRecordInvented: ({ op, server, key, offset, value, refused }) =>
      refused === op
        ? zh`${server} 回复说 ${op} 失败了，但有一次拉取在键 ${shown(key)} 的偏移量 ${offset} 处读到了该操作发送的消息 ${shown(value)}。`
        : zh`${op} 从 ${server} 拉取时，在键 ${shown(key)} 的偏移量 ${offset} 处读到了 ${shown(value)}，但${refused === null ? '没有客户端向该键发送过这条消息' : `发送这条消息的操作（${refused}）失败了`}。`,
    CommittedOffsets: ({ op, server, key, listed, offset, committed }) =>
      zh`${server} 把键 ${shown(key)} 的偏移量 ${listed} 列为已提交（${op}），但客户端${committed === null ? '没有提交过任何偏移量' : `最多只提交到 ${committed}`}。从那里开始消费，就会漏掉偏移量 ${offset}。`,
    Isolation: ({ anomaly, title, transactions, reasons }) =>
      `${anomaly}：${title}。${transactions.map(([name, op, steps]) => zh`${name} 是 ${op}（${steps}）`).join('；')}。${reasons.join('；')}。`,
    Availability: ({ op, server, ok, of, required }) =>
      required === 100
        ? zh`发给 ${server} 的请求 ${op} 没有成功，但要求每个操作都必须成功。`
        : zh`${of} 个操作中有 ${ok} 个成功，但要求的成功率是 ${required}%。第一个没有成功的是发给 ${server} 的请求 ${op}。`,
    KeepsRunning: ({ node, how, lastLines }) =>
      zh`${node} 的进程意外退出（${exitText(how)}）。${lastLines.length === 0 ? '' : `它最后的输出是：${lastLines.map(shrunk).join(' | ')}`}`,
  },
);

export const workloadChinese = {
  requests: {
    unknown: (type, workload, examples) =>
      zh`${type === '' ? '缺少请求' : zh`工作负载 ${workload} 没有“${type}”这种请求`}；可以试试${list(examples.map((example) => `“${example}”`))}，或者用 JSON 写出消息体`,
    misused: (type, fields, example) =>
      fields.length === 0
        ? zh`${type} 不带参数`
        : zh`${type} 的参数是 ${joinList(fields.map(([field, kind]) => `${field}（${FIELDS[kind]}）`))}，例如“${example}”`,
    notJson: (word) => zh`${shrunk(word)} 不是有效的 JSON`,
    notABody: (example) => zh`消息体必须是带有“type”的 JSON 对象，例如 ${example}`,
  },
  isolation: (model) => `隔离性：${model}`,
  figures: {
    title: '统计',
    empty: '还没有开始任何操作。',
    columns: ['指标', '值'],
    names: { operations: '操作数量', messages: '节点间的消息', latency: '延迟', stableLatency: '稳定可见延迟' },
    operations: (begun, ok, fail, unknown) => {
      const open = begun - ok - fail - unknown;
      return `${begun}（成功 ${ok}，失败 ${fail}，未知 ${unknown}${open === 0 ? '' : `，进行中 ${open}`}）`;
    },
    messages: (count, perOperation) => `${count}（每个操作 ${perOperation} 条）`,
    spread: (median, max) => `中位数 ${median} ms，最大值 ${max} ms`,
  },
  lacking: {
    title: '各节点缺少的数据',
    empty: '还没有已确认的数据。',
    server: '节点',
    columns: ['最近一次读取', '缺少的值'],
    pollColumns: ['已确认但尚未拉取到'],
    notRead: '暂无',
    read: (op, at) => `${op}（${at} ms 时）`,
    nothing: '无',
    values: (values, more) => zh`${list(values.map(shrunk), '')}${more === 0 ? '' : `，另有 ${more} 个`}`,
    record: (key, offset) => zh`键 ${key}，截至偏移量 ${offset}`,
    counter: (value, sum) => `读到 ${value}，但当时总和是 ${sum}`,
  },
} satisfies Translated<WorkloadStrings>;
