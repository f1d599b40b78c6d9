import { translate } from '#model/translation.ts';
import type { consulStoryStrings } from '#protocols/consul-lock/strings/en-story.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const EFFECTS = { release: '同时释放', delete: '同时删除', keep: '却仍让该会话持有' };

export const table = translate<typeof consulStoryStrings>('consulLockStory', {
  invalidated: '会话失效',
  acquires: (node, { client, lock, from }) =>
    zh`${node} 把键 ${lock} 交给 ${client} 的会话${from === null ? '' : zh`，尽管 ${from} 的会话还持有这个键`}。`,
  refuses: (node, client, lock) => zh`${node} 拒绝了 ${client}，因为键 ${lock} 由另一个会话持有。`,
  waits: (client, lock) => zh`${client} 发现键 ${lock} 已被占用，于是等待它发生变化。`,
  whyWaits: 'Consul 没有队列。键一变化，所有等待中的客户端都会被唤醒，谁都可能抢到锁。',
  releases: (node, { client, lock, held }) =>
    held
      ? zh`${node} 按 ${client} 的请求释放了键 ${lock}。`
      : zh`${node} 忽略了 ${client} 的解锁请求，因为 ${client} 的会话并未持有键 ${lock}。`,
  runsOut: (node, { client, failed, millis }) =>
    zh`${node} 已有 ${millis} ms 没收到 ${client} ${failed ? '对健康检查的响应' : '的续期请求'}，于是提议结束它的会话。`,
  invalidates: (node, { client, why, locks, did }, delay) =>
    zh`${node} ${why === 'expired' || why === 'failed' ? '' : '按运维人员的要求'}让 ${client} 的会话失效${
      locks.length === 0 ? '' : zh`，${EFFECTS[did]} ${list(locks)}`
    }${delay === null ? '' : `，并进入 ${delay} ms 的 lock-delay`}。`,
  delays: (node, client, lock) => zh`${lock} 的 lock-delay 还没结束，所以 ${node} 拒绝了 ${client}。`,
  whyDelay: '旧持有者可能还在运行，lock-delay 让它有时间发现锁已丢失并停下来。',
  seesLoss: (client) => zh`${client} 发现键已经变了`,
  readFails: (client) => zh`${client} 对键的阻塞查询失败了`,
});
