import { translate } from '#model/translation.ts';
import type { LibraryNotes } from '#protocols/shared/redis/node/notes.ts';
import type { redisStoryStrings } from '#protocols/shared/redis/strings/en-story.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

function failure({ why, agreed, of }: Pick<LibraryNotes['try-fails'], 'why' | 'agreed' | 'of'>): string {
  if (why === 'replica') return '请求发给了从节点';
  if (why === 'late') return '响应来得太慢，有效期已经耗尽';
  if (of === 1) return why === 'timeout' ? '没有及时收到响应' : '主节点拒绝了请求';
  if (why !== 'timeout') return '拒绝请求的主节点太多';
  return agreed === 0 ? `${of} 个主节点都没有及时接受请求` : `${of} 个主节点中只有 ${agreed} 个及时接受了请求`;
}

export const table = translate<typeof redisStoryStrings>('redisStory', {
  names: { set: 'SET', attemptFails: '尝试失败' },
  sets: (nodes, client, lock, ttl, replaced) =>
    zh`${nodeList(nodes)} 为 ${client} 设置键 ${lock}${replaced === null ? '' : zh`（覆盖了 ${replaced} 的键）`}，${ttl === null ? '暂时没有过期时间' : `${ttl} ms 后过期`}。`,
  refuses: (nodes, client, lock, holder) =>
    zh`${nodeList(nodes)} 拒绝了 ${client}，因为键 ${lock} 已被${holder === client ? '它先前的一次尝试' : holder}占用。`,
  whyPolls: 'Redis 没有等待队列，也不发通知，所以客户端被拒绝后，会过一段时间再试。',
  deletes: (nodes, client, lock, holder, isOwn) =>
    isOwn
      ? zh`${nodeList(nodes)} 删除了 ${client} 的键 ${lock}。`
      : zh`${nodeList(nodes)} 按 ${client} 的请求删除了键 ${lock}，但这个键其实属于${holder === client ? '另一次尝试' : holder}。`,
  keeps: (nodes, client, lock, holder) =>
    zh`${nodeList(nodes)} 忽略了 ${client} 的解锁请求，因为键 ${lock} 现在属于 ${holder}。`,
  expires: (nodes, holder, lock) => zh`${holder} 的键 ${lock} 在 ${nodeList(nodes)} 上过期了。`,
  whyExpiry: '键过期时，Redis 不会通知设置它的客户端。',
  removes: (nodes, holder, lock) =>
    zh`运维人员在 ${nodeList(nodes)} 上删除了 ${holder} 的键 ${lock}。${holder} 不会收到通知。`,
  attemptFails: (client, failed) => zh`${client} 这次尝试失败，因为${failure(failed)}。`,
  extensionFails: (client, lock, failed) => zh`${client} 没能为 ${lock} 续期，因为${failure(failed)}。`,
  ignoresValidity: (client, lock) => zh`有效期已过，${client} 却还在继续使用 ${lock}。`,
  validityOver: (client) => zh`${client} 的锁已过有效期`,
  extensionRefused: (client) => zh`${client} 的续期请求被拒绝`,
});
