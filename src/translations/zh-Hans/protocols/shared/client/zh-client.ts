import { sentenceIn } from '#model/sentence.ts';
import type { Translated } from '#model/translation.ts';
import type { ClientNoteParams } from '#protocols/shared/client/node/client.ts';
import type { ClientStrings } from '#protocols/shared/client/strings/en.ts';
import { allOn, noteTexts, titledTexts } from '#translations/texts.ts';
import { CHINESE, zh } from '#translations/zh-Hans/zh-text.ts';

const OUTCOMES = {
  ok: '该操作已执行。',
  fail: '该操作没有生效。',
  unknown: '结果未知：该操作可能已执行，也可能没有执行。',
};

const request = (seq: number): string => (seq === 0 ? '会话请求' : zh`操作 ${seq}`);

export const clientChinese = {
  role: '客户端',
  nothing: '无',
  labels: { register: '建立会话', session: (session) => zh`会话 ${session}` },
  statuses: { redirect: '不是 Leader', expired: '会话不存在', busy: '繁忙', refused: '已拒绝' },
  waiting: (command) => `${command} …`,
  every: (millis) => zh`每 ${millis} ms`,
  fields: {
    session: '会话',
    current: '正在等待',
    queue: '排队的命令',
    server: '目标节点',
    operations: '操作数量',
    workload: '工作负载',
  },
  timers: { retry: '重试', deadline: '放弃时限', workload: '下一条命令' },
  settings: titledTexts({
    sessions: `客户端会话
      开启：客户端先建立会话，重试的命令只会执行一次。关闭：客户端从不重试写入，没收到响应的写入结果未知。`,
    retryAfter: `客户端重试间隔
      客户端等待响应的时长，超时后就重试，重试时可能换一个节点。`,
    giveUpAfter: `客户端放弃时限
      客户端对一个操作持续重试的最长时间，超过后就放弃。`,
    rotateServers: `客户端轮流尝试各节点
      开启：遇到超时，或者节点不知道 Leader 是谁、一直繁忙时，客户端都换一个不同的节点。关闭（与较早保存的运行一致）：它总是按顺序找下一个节点，而该节点可能一直把它重定向到已被隔离的 Leader。`,
  }),
  notes: noteTexts<ClientNoteParams>({
    'client-not-understood': ({ text, why }, node) => zh`${node} 无法发送这条命令
      “${text.replaceAll('\n', ' ')}”：${sentenceIn(why, CHINESE)}。`,
    'client-registers': ({ to }, node) => zh`${node} 向 ${to} 申请会话
      节点靠会话 ID 识别重试的命令。`,
    'client-has-session': ({ session }, node, off) => zh`${node} 获得会话 ${session}
      此后它的命令都带上这个会话 ID 和一个序号${allOn(off, 'session-table') ? '，所以重试的命令不会再次执行' : ''}。`,
    'client-sends': ({ to, seq, attempt, command }, node) => zh`${node} 向 ${to} 发送 ${command}
      这是该客户端的 ${seq} 号操作${attempt === 1 ? '' : zh`，第 ${attempt} 次尝试，序号不变`}。`,
    'client-follows': ({ from, to, seq }, node) => zh`${node} 被重定向到 ${to}
      ${from} 回复说 Leader 是 ${to}，于是 ${node} 把操作 ${seq} 发了过去。`,
    'client-pauses': ({ from, seq, status }, node) => zh`${node} 稍后再重试
      ${from} ${status === 'busy' ? zh`现在无法执行操作 ${seq}` : '不是 Leader，也不知道谁是 Leader'}。`,
    'client-lost-session': ({ session, seq }, node) => zh`${node} 的会话已失效
      节点上已经没有${session === null ? '这个会话' : zh`会话 ${session}`}的记录，无法判断操作 ${seq} 是否执行过，因此拒绝了它。`,
    'client-no-answer': ({ from, seq }, node) => zh`${node} 等待响应超时
      ${from === null ? '没有节点' : zh`${from} 没有`}回复${request(seq)}。可能是请求丢了，也可能是响应丢了。`,
    'client-gives-up': ({ seq, attempts, outcome }, node) => zh`${node} 放弃操作 ${seq}
      请求共发送了 ${attempts} 次。${OUTCOMES[outcome]}`,
    'client-ignores': ({ from, seq }, node) => zh`${node} 忽略 ${from} 迟到的响应
      这是对${request(seq)}的响应，而该操作已经结束。`,
  }),
} satisfies Translated<ClientStrings>;
