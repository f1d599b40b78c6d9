/** Texts for a client that finds the leader and keeps a session. */
import type { Translated } from '#model/translation.ts';
import type { CallNotes } from '#protocols/shared/locks/node/leader-client.ts';
import type { callTimersEnglish, callViewEnglish } from '#protocols/shared/locks/strings/en-calls.ts';
import { noteTexts } from '#translations/texts.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const callNotesChinese = noteTexts<CallNotes>({
  'not-the-leader': ({ client, leader }, node) => zh`${node} 不处理 ${client} 的请求
    ${leader === null ? '它不知道谁是 Leader。' : leader === node ? '它是 Leader，但还没有在本任期内提交过条目。' : zh`它把客户端重定向到 Leader ${leader}。`}`,
  'too-many-requests': ({ client, pending }, node) => zh`${node} 丢弃 ${client} 的请求
    它已有 ${pending} 个条目尚未提交。客户端会重试。`,
  'forwards-request': ({ client, leader }, node) => zh`${node} 把 ${client} 的请求转发给 ${leader}
    它认为 ${leader} 是 Leader。客户端不需要知道哪个节点是 Leader。`,
  'relays-answer': ({ client, leader }, node) => zh`${node} 把响应转交给 ${client}
    ${node} 之前转发过一个请求，这是 ${leader} 对该请求的响应。`,
  'asks-other-server': ({ server, named }, node) => zh`${node} 改连 ${server}
    ${named ? zh`它被重定向到了 ${server}。` : '上一个节点没有处理它的请求。'}未完成的请求会重新发给这个节点。`,
  'loses-connection': ({ server }, node) => zh`${node} 与 ${server} 的连接断开
    连接被重置或拒绝，客户端将尝试下一个节点。`,
  'stays-with-server': ({ server }, node) => zh`${node} 继续等待 ${server}
    虽然没有收到响应，但连接还没有断开，所以客户端不会尝试其他节点。`,
  'has-session': ({ session, ttl, every, timed }, node) => zh`${node} 获得会话 ${session}
    它每 ${every} ms 为会话续期一次${timed ? zh`，连续 ${ttl} ms 收不到响应就放弃会话` : '。即使续期失败，它也不会放弃自己的锁'}。`,
  'gives-up-session': ({ session, told }, node) => zh`${node} 放弃会话 ${session}
    ${told ? '锁服务告知该会话已经结束。' : '整整一个 TTL 内，没有一次续期得到确认。'}客户端转而申请新会话。`,
});

export const callTimersChinese = {
  call: '请求重试',
  renew: '下次续期',
  session: '会话过期',
} satisfies Translated<typeof callTimersEnglish>;

export const callViewChinese = {
  connect: '连接',
  accepted: '已接受',
  refused: '已拒绝',
  notLeader: (leader) => (leader === null ? '无 Leader' : `Leader ${leader}`),
  from: (client, request) => `${client}：${request}`,
  to: (client, answer) => zh`给 ${client}：${answer}`,
  alive: (ttl) => (ttl === 0 ? '已结束' : `TTL ${ttl} ms`),
  fields: { server: '当前节点', session: '会话', calls: '未完成的请求' },
} satisfies Translated<typeof callViewEnglish>;
