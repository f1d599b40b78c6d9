import { translate } from '#model/translation.ts';
import type { chubbyStoryStrings } from '#protocols/chubby/strings/en-story.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { EVENTS, REFUSALS } from './zh-phrases.ts';

const OBSTACLES = {
  'fail-over': () => '故障切换完成',
  held: (file: string) => zh`${file} 空闲`,
  'lock-delay': (file: string) => zh`${file} 的 lock-delay 结束`,
};

export const table = translate<typeof chubbyStoryStrings>('chubbyStory', {
  master: 'Master',
  names: {
    masterLease: 'Master 租约',
    jeopardy: '危险期',
    safe: '恢复安全',
    file: '文件',
    cache: '缓存',
    event: '事件',
    sequencer: 'sequencer',
  },
  grants: (node, { client, file, generation, shared }) =>
    zh`${node} 把 ${file} ${shared ? '的共享锁' : ''}授予 ${client}，锁世代号为 ${generation}。`,
  whyGeneration: '锁每次从空闲变为被持有，世代号都会递增。它就是 sequencer 中的 fencing token。',
  blocks: (node, { client, file, why }) => zh`${node} 挂起 ${client} 的调用，直到${OBSTACLES[why](file)}。`,
  refuses: (node, { client, file, why, handle }) => zh`${node} 拒绝了 ${client} 的调用。${REFUSALS[why](file, handle)}`,
  releases: (node, { client, file, held }) =>
    held
      ? zh`${node} 按 ${client} 的请求释放了 ${file}。`
      : zh`${node} 忽略了 ${client} 的解锁请求，因为 ${client} 并未持有 ${file}。`,
  endsSession: (node, { client, why }) =>
    why === 'expired'
      ? zh`${client} 的租约在 ${node} 上过期，${node} 提议结束该会话。`
      : zh`${node} 按运维人员的要求，提议结束 ${client} 的会话。`,
  delays: (node, { file, delay }) =>
    zh`持有者还没解锁，会话就结束了，所以 ${node} 让 ${file} 在 ${delay} ms 内不可获取。`,
  whyDelay: 'lock-delay 留出一段时间，让旧持有者的请求能在新持有者出现之前送达。',
  delayOver: (node, file) => zh`lock-delay 已结束，于是 ${node} 提议重新开放 ${file}。`,
  takesOver: (node, { sessions, lease }) => zh`${node} 成为 Master，恢复了 ${sessions} 个会话，租期为 ${lease} ms。`,
  servesAgain: (node) => zh`所有会话都已确认故障切换或已经结束，于是 ${node} 恢复处理调用。`,
  losesLease: (node) => zh`${node} 的 Master 租约已过期，所以它不再为会话续期，也不再处理读请求。`,
  leaseOver: (client) => zh`${client} 的本地租约已过期`,
  graceOver: (client) => zh`${client} 的宽限期已结束`,
  inJeopardy: (client, grace) => zh`${client} 的本地租约已过期，于是它阻塞自己的调用，最多花 ${grace} ms 寻找 Master。`,
  expires: (cause, client) => zh`${cause}，所以 ${client} 清空缓存，并申请新会话。`,
  writeWaits: (node, { client, file, caches }) =>
    zh`${node} 挂起 ${client} 的修改，因为 ${nodeList(caches)} 可能缓存了 ${file}。`,
  hears: (client, kind, file) => zh`${client} 收到事件：${EVENTS[kind](file)}`,
  readsCache: (client, file, contents) =>
    zh`${client} 没有询问 Master，直接从缓存中读到 ${contents === null ? zh`${file} 为空` : `${file} = ${contents}`}。`,
});
