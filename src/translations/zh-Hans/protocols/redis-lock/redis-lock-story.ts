import { translate } from '#model/translation.ts';
import type { replicationStoryStrings } from '#protocols/redis-lock/strings/en-story.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof replicationStoryStrings>('redisLockStory', {
  names: { wait: 'WAIT', sync: '全量同步' },
  confirms: (master, replicas, lock, client) =>
    zh`${nodeList(replicas)} 已复制键 ${lock}，于是 ${master} 回复 ${client}。`,
  promoted: (node, locks) =>
    zh`${node} 提升为主节点，此时该节点上${locks.length === 0 ? '没有任何键' : zh`有键 ${list(locks)}`}。`,
  whyPromoted: '复制是异步的，所以原主节点已经确认的键，从节点上可能还没有。',
  stepsDown: (node, master) => zh`${node} 得知 ${master} 已提升为主节点，于是成为它的从节点。`,
  losesKeys: (node, master, locks) =>
    zh`${node} 从 ${master} 复制了全部数据，${locks.length === 0 ? '没有丢失任何键' : zh`因此丢失了键 ${list(locks)}`}。`,
});
