import type { StoryStrings } from '#app/narration/rounds/strings/en.ts';
import type { Translated } from '#model/translation.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const UNITS = { vote: '票', promise: '个承诺', ack: '个确认', reply: '个响应', lock: '把锁', server: '个节点' };
const VOTERS = { old: '旧投票成员的', new: '新投票成员的' };

export const deliveries: Translated<StoryStrings['deliveries']> = {
  tally: (node, have, need, unit, voters) =>
    zh`${node} 需要${voters === null ? '' : VOTERS[voters]} ${need} ${UNITS[unit]}，${have === 0 ? '目前还没有' : zh`现有 ${have} ${UNITS[unit]}`}。`,
  stillSyncing: '它自己的副本还在刷盘。',
  synced: (node) => zh`${node} 已完成刷盘。`,
  withContent: (type, content) => (content === '' ? type : `${type}（${content}）`),
  restartsTimer: (node, from, timer) => zh`${node} 收到 ${from} 的消息，重置定时器“${timer}”。`,
  heardFrom: (node, from) => zh`${node} 记下 ${from} 仍有响应。`,
  records: (node, from, message) => zh`${node} 记下 ${from} 的 ${message}。`,
  responds: (node, to, message) => zh`${node} 向 ${to} 回复 ${message}。`,
  changesNothing: (node, from, message) => zh`${from} 的 ${message} 对 ${node} 没有任何影响。`,
  outdated: (node, from, type, old, current) =>
    zh`${node} 忽略了 ${from} 的 ${type}：它来自 ${old}，而 ${node} 已进入 ${current}。`,
  heartbeat: '心跳',
  sendsHeartbeat: (node, to, willResend) =>
    zh`${node} 向 ${nodeList(to)} 发送心跳。${willResend ? '下次心跳时，它会重发仍未确认的内容。' : ''}`,
  keepsState: (node, from, message) => zh`${from} 的 ${message} 没有改变 ${node} 的状态。`,
};
