import type { MessageGroup, NetworkStrings } from '#app/narration/rounds/strings/en-network.ts';
import { formatNumber } from '#base/english.ts';
import type { Translated } from '#model/translation.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { joinList, zh } from '#translations/zh-Hans/zh-text.ts';

function phrase({ type, count, from, to, which }: MessageGroup): string {
  const ends = from.some((node) => to.includes(node))
    ? zh`${nodeList([...from, ...to])} 之间${which === 'justSent' ? '刚发出' : ''}`
    : zh`${nodeList(from)} ${which === 'justSent' ? '刚发给' : '发给'} ${nodeList(to)}`;
  const name = type === null ? '消息' : zh`${type} 消息`;
  if (which === 'further') return zh`${ends} 的另外 ${count} 条 ${name}`;
  return count === 1 ? zh`${ends} 的 ${name}` : zh`${ends} 的 ${count} 条 ${name}`;
}

const subject = (messages: readonly MessageGroup[]): string => joinList(messages.map(phrase));

export const network = {
  names: { copy: '重复消息', limit: '消息上限' },
  lost: (messages) => zh`${subject(messages)}丢失了。`,
  wereLost: (messages, rounds) =>
    zh`${subject(messages)}此前已丢失${rounds.length === 0 ? '' : `（另见第 ${rounds.join('、')} 轮）`}。`,
  neverArrived: (messages, rounds) => zh`${subject(messages)}一直没有送达（在第 ${rounds.join('、')} 轮丢失）。`,
  held: (messages, isPast) => zh`${subject(messages)}${isPast ? '当时' : ''}仍被扣留。`,
  inFlight: (messages, isPast) => zh`${subject(messages)}${isPast ? '当时' : ''}仍在传输中。`,
  clock: (node, rate, waited) =>
    zh`${node} 的时钟以 ${rate} 倍速运行，所以它的定时器${rate > 1 ? `只过了 ${waited} ms 就触发了` : '触发得晚'}。`,
  copy: (type, from, to) => zh`${from} 的 ${type} 消息再次送达 ${to}。`,
  wasCopy: (type, from, to) => zh`${to} 处理的是来自 ${from} 的重复 ${type} 消息。`,
  old: (type, from, to, age) => zh`${from} 的 ${type} 消息发出 ${age} ms 后才送达 ${to}。`,
  changesNothing: (node) => zh`${node} 已处理过这条消息，所以状态不变。`,
  respondsAgain: (node) => zh`${node} 已处理过这条消息，所以只是再回复一次。`,
  handlesAgain: (node) => zh`${node} 又处理了一次。`,
  full: (limit, { kind, count, nodes }) =>
    zh`在途消息达到 ${formatNumber(limit)} 条的上限，实验室自己丢弃了消息：有 ${formatNumber(count)} 条${kind === 'paused' ? zh`在等待已暂停的 ${nodeList(nodes)}` : zh`积压在 ${nodeList(nodes)} 之间的链路上`}。`,
  fullInbox: (limit, node) => zh`发给 ${node} 的在途消息达到 ${formatNumber(limit)} 条的上限，实验室自己丢弃了消息。`,
  fullBuffer(from, to, cause, isConnection) {
    const owner = {
      paused: zh`${to} 已暂停，它的`,
      disk: zh`${to} 正在等待磁盘，它的`,
      link: zh`从 ${from} 到 ${to} 的链路`,
    }[cause];
    const drops = cause === 'link' ? '会丢弃这条链路上的后续消息' : zh`会丢弃之后发给 ${to} 的消息`;
    return zh`${owner}缓冲区已满，所以实验室${isConnection ? zh`重置了 ${from} 与 ${to} 的连接` : drops}。`;
  },
  stillFull: '实验室的网络已满，所以它又丢弃了一些消息。',
  ordered: '不过，服务器连接上的消息不会重复，也不会乱序。',
  tcp: {
    resends: '在 TCP 连接上，丢失的消息会重传，只是到得更晚。',
    resets: '本次运行中，TCP 连接一旦丢包就会断开。',
    breaks: 'TCP 不能跳过消息，所以双方的连接断开。',
    discards: '在 TCP 连接上，重复的消息在交给协议之前就会被丢弃。',
    orders: '在 TCP 连接上，消息仍按顺序到达。',
  },
} satisfies Translated<NetworkStrings>;
