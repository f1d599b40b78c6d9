import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { panelStrings } from '#ui/run/panels/strings/en.ts';
import { logs, terms } from './zh-tabs.ts';

export const table = translate<typeof panelStrings>('panel', {
  tabs: {
    picture: '图示',
    network: '网络',
    state: '状态',
    clients: '客户端',
    checks: '检查',
    laws: '性质',
    rules: '规则',
    settings: '设置',
    editStart: '编辑初始状态',
    doneEditing: '完成',
    otherPictures: '其他图示',
    allOf: (title) => zh`最近的 ${title}`,
    terms: (epoch) => epoch,
    overTime: '随时间变化',
  },
  servers: '节点',
  pendingValue: '仍可能改变',
  rawState: '显示原始状态',
  changes: {
    title: '此事件带来的变化',
    columns: ['节点', '字段', '之前', '之后'],
    none: '没有字段发生变化。选中节点或消息，可以查看它的所有字段。',
    playing: '暂停运行后，可以查看事件带来的变化。',
  },
  event: (seq) => zh`事件 ${seq}`,
  toEvent: (seq) => zh`跳到事件 ${seq}`,
  more: (count) => zh`还有 ${count} 项`,
  node: (id) => zh`节点 ${id}`,
  down: '已宕机',
  costs: {
    sent: '发送的消息',
    delivered: '送达的消息',
    lost: '丢失的消息',
    bytes: '发送的字节数',
    forcedWrites: '刷盘次数',
    decided: '提交的条目',
    messagesPer: '每个条目的消息数',
    writesPer: '每个条目的刷盘次数',
    bytesPer: '每个条目的字节数',
  },
  status: { up: '运行中', down: '已宕机', paused: '已暂停' },
  epochOf: (epoch, value) => zh`${epoch} ${value}`,
  logs,
  terms,
});
