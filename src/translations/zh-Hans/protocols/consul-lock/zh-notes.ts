import type { ConsulRule, NoteParams } from '#protocols/consul-lock/node/notes.ts';
import { allOn, noteTexts } from '#translations/texts.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const REASONS = {
  expired: '该会话没有按时续期。',
  failed: '该会话所在的节点没有通过健康检查。',
  operator: '这是运维人员要求的。',
  check: '运维人员移除了该会话的健康检查。',
  node: '运维人员移除了该会话所在的节点。',
};

const DONE = { release: '已释放', delete: '已删除', keep: '仍由该会话持有' };

const AFTER_FAILED_READ = {
  retry: '持有者的监控重试次数还没用完，所以它再次读取这个键。',
  'give-up': '持有者已没有剩余的监控重试次数，所以客户端库报告锁已丢失。会话其实仍然有效。',
  'stop-waiting': 'Consul 客户端在等锁期间不重试，而是把错误返回给应用程序。',
};

export const chineseNotes = noteTexts<NoteParams, ConsulRule>({
  'session-created': ({ session, client, millis }, node) => zh`${node} 为 ${client} 创建会话 ${session}
    连续 ${millis} ms（TTL 的两倍）没有续期，Leader 就会让它失效。`,
  'session-renewed': ({ session, client, millis }, node) => zh`${node} 确认会话 ${session} 的续期
    ${millis === null ? zh`它已经提议结束这个会话，却仍回复 ${client} 说会话存在。` : zh`${client} 的会话将在 ${millis} ms 后到期。这次续期不写日志。`}`,
  'session-not-found': ({ session, client }, node) => zh`${node} 找不到 ${client} 的会话 ${session}
    它的存储中没有这个会话。`,
  'session-ran-out': ({ session, client, millis, failed }, node) => zh`${node} 提议让 ${client} 的会话 ${session} 失效
    ${failed ? `客户端所在的节点已有 ${millis} ms 没有响应探测，因此被判定为故障，但它可能还在运行。` : `已有 ${millis} ms 没收到续期请求。`}`,
  'session-invalidated': ({ session, client, why, locks, did }, node) => zh`${node} 让 ${client} 的会话 ${session} 失效
    ${REASONS[why]}${locks.length === 0 ? '会话没有持有任何锁。' : zh`${list(locks)} ${DONE[did]}。`}`,
  deregistered: (
    { client, what, sessions },
    node,
  ) => zh`${node} 移除 ${client} 的${what === 'node' ? '节点' : '节点检查'}
    ${sessions === 0 ? '没有会话依赖它。' : `同一条日志条目还让 ${sessions} 个会话失效。`}`,
  'sessions-taken-over': ({ sessions, millis }, node) => zh`${node} 接管 ${sessions} 个会话
    它不知道各会话上次续期是什么时候，所以把截止时间都设在 ${millis} ms 之后。`,
  'key-acquired': ({ client, lock, lockIndex, from }, node) => zh`${node} 把键 ${lock} 交给 ${client}
    ${from === null ? '此前没有有效的会话持有这个键。' : zh`它不检查键是否空闲，直接替换了 ${from} 的会话。`}现在键的锁索引是 ${lockIndex}。`,
  'key-held': ({ client, lock, session, own }, node) => zh`${node} 没有改动键 ${lock}
    ${own ? zh`${client} 的会话已经持有这个键，所以获取成功。` : zh`这个键由会话 ${session} 持有，所以 ${client} 被拒绝。`}`,
  'key-released': ({ client, lock, held }, node) => zh`${node} ${held ? '释放' : '没有释放'}键 ${lock}
    ${held ? zh`这是 ${client} 主动释放的，所以没有 lock-delay。` : zh`${client} 的会话并未持有这个键。`}`,
  'delay-begins': ({ lock, millis }, node, off) => zh`${node} 开始为 ${lock} 的 lock-delay 计时
    它已应用了让持有者会话失效的条目，并把这 ${millis} ms 的延迟记在内存中。${allOn(off, 'delay-at-the-leader') ? '只有 Leader 上的延迟才起作用。' : '延迟结束之前，凡是获取这个键的日志条目，它都会拒绝。'}`,
  'delay-refuses': ({ client, lock }, node) => zh`${node} 拒绝把 ${lock} 交给 ${client}
    lock-delay 还没结束。这个请求不会写入日志。`,
  'entry-refused': ({ client, lock }, node) => zh`${node} 在应用条目时拒绝把 ${lock} 交给 ${client}
    它自己的 lock-delay 还没结束，而其他节点上的可能已经结束了。`,
  'readers-woken': ({ lock, clients }, node) => zh`${node} 唤醒 ${lock} 上的所有阻塞查询
    键发生了变化，所以 ${list(clients)} 会收到通知。这里没有队列。`,
  'confirms-read': ({ client, lock }, node) => zh`${node} 确认自己是否仍是 Leader
    ${client} 以一致性模式读取 ${lock}，所以要等多数派确认一轮心跳之后才能响应。`,
  'answers-read': ({ client, lock }, node) => zh`${node} 响应 ${client} 的一致性读
    读请求到达后，多数派确认了它仍是 Leader，所以它保存的 ${lock} 不会比请求到达时的状态更旧。`,
  'fails-read': ({ client, lock, leader }, node) => zh`${client} 读取 ${lock}，${node} 返回错误
    ${leader === null ? zh`${node} 已不是 Leader，无法处理一致性读。` : zh`${node} 把读请求转发给了 ${leader}，但两者之间的连接断开了。`}`,
  'read-fails': ({ lock, next }, node) => zh`${node} 对 ${lock} 的阻塞查询失败
    ${AFTER_FAILED_READ[next]}`,
  'waits-for-change': ({ lock, session }, node) => zh`${node} 等待 ${lock} 发生变化
    这个键由会话 ${session} 持有。下一次读取会阻塞在 Leader 上，直到键发生变化或读取超时。`,
  'acquires-later': ({ lock, millis }, node) => zh`${node} 将在 ${millis} ms 后再次请求 ${lock}
    虽然没有其他会话持有这个键，但 lock-delay 还没结束，所以它被拒绝了。`,
  'sees-loss': ({ lock }, node) => zh`${node} 发现自己失去了 ${lock}
    它在持有锁期间一直监控这个键，而键已经变了。`,
});
