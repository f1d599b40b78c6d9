import { formatNumber } from '#base/english.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import { translate } from '#model/translation.ts';
import { CHINESE, zh } from '#translations/zh-Hans/zh-text.ts';
import type { stripStrings } from '#ui/run/strip/strings/en.ts';

export const table = translate<typeof stripStrings>('strip', {
  strip: '性质、操作历史与开销',
  holding: (count) => zh`${formatNumber(count)} 条性质成立`,
  broken: (count) => zh`违反了 ${formatNumber(count)} 条性质`,
  open: '性质、操作历史与累计开销',
  properties: '性质',
  toViolation: (seq) => zh`跳到事件 ${seq}`,
  history: '操作历史',
  operations: (count) => zh`${formatNumber(count)} 个操作`,
  linearizable: '线性一致',
  asking: '正在检查线性一致性',
  unknown: '线性一致性未知：可能的顺序太多',
  notLinearizable: '不满足线性一致性',
  notSequential: '不满足顺序一致性',
  notPromised: '不满足线性一致性（本就不保证）',
  toWrong: (seq) => zh`跳到首个错误操作（事件 ${seq}）`,
  outcomes: ({ ok, fail, unknown }) =>
    [
      zh`${formatNumber(ok)} 个成功`,
      ...(fail > 0 ? [zh`${formatNumber(fail)} 个失败`] : []),
      ...(unknown > 0 ? [zh`${formatNumber(unknown)} 个未知`] : []),
    ].join('，'),
  waiting: (count, first, why) =>
    count === 1
      ? zh`1 个操作在等待：${first}（${why}）`
      : zh`${formatNumber(count)} 个操作在等待，第一个是 ${first}（${why}）`,
  waits: (command, client, why) => zh`${client}：${command} 正在等待（${why}）`,
  reasons: {
    onItsWay: (to) => zh`正在发往 ${to}`,
    held: (to) => zh`在发往 ${to} 的途中被扣留`,
    lost: (to) => zh`发给 ${to} 的消息已丢失`,
    down: (to) => zh`${to} 已宕机`,
    paused: (to) => zh`${to} 已暂停`,
    waitsForDisk: (to) => zh`${to} 正在等待磁盘`,
    alone: (to, reached, of) => zh`${to} 只连得上 ${of} 个节点中的 ${reached} 个`,
    asked: (to) => zh`${to} 尚未回复`,
    answering: (to) => zh`${to} 的响应正在传输`,
    answered: (to) => zh`${to} 已回复，操作尚未结束`,
    clientDown: '客户端已宕机',
    unsent: '尚未发送',
  },
  stuck: '不会再有新的事件',
  held: (count) => zh`已扣留 ${formatNumber(count)} 条消息`,
  paused: (nodes) => zh`${nodes.join('、')} 已暂停`,
  crashed: (nodes) => zh`${nodes.join('、')} 已宕机`,
  idle: (lines) => zh`计划中有 ${formatNumber(lines)} 行未生效`,
  idleLines: '计划中未生效的行',
  idleLine: (line, why) => `${line}：${explainRefusal(why, CHINESE)}`,
  cost: '累计开销',
  costs: {
    messages: (sent, lost) => zh`消息 ${formatNumber(sent)}${lost === 0 ? '' : zh`（丢失 ${formatNumber(lost)}）`}`,
    bytes: (text) => zh`流量 ${text}`,
  },
});
