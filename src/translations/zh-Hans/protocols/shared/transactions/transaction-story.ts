import { translate } from '#model/translation.ts';
import type { transactionStoryStrings } from '#protocols/shared/transactions/strings/en-story.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { joinList, zh } from '#translations/zh-Hans/zh-text.ts';
import { keyList, mention, the } from './zh-story.ts';

const valueOf = (key: string, value: string | null): string =>
  value === null ? zh`${key} 没有值` : `${key} = ${value}`;

export const table = translate<typeof transactionStoryStrings>('transactionStory', {
  names: { lockWait: '等锁', lockTimeout: '等锁超时', vote: '投票', redirect: '重定向', reply: '响应' },
  coordinator: '协调者',

  waitsForLocks: (nodes, named, keys, blockers) =>
    zh`在 ${nodeList(nodes)} 上，${the(named)}正在等待 ${keyList(keys)} 的锁，排在${joinList([...new Set(blockers.map(the))])}之后。`,
  givesUpLocks: (nodes, named, keys) =>
    zh`${nodeList(nodes)} 等待 ${keyList(keys)} 的锁超时，于是${mention('对', named)}投反对票。`,
  whyGivesUpLocks: '这里不检测死锁，而是直接中止等锁太久的事务。',
  votesNo: (node, named, operation, found) =>
    zh`${node} ${mention('对', named)}投反对票：${valueOf(operation.split(' ')[1]!, found)}，所以“${operation}”执行失败。`,
  redirects: (nodes, client, to) => zh`${nodeList(nodes)} 把 ${client} 重定向到 ${to}。`,
  committed(client, reads) {
    const values = Object.entries(reads).map(([key, value]) => valueOf(key, value));
    return zh`${client} 得知自己的事务已提交${values.length === 0 ? '' : zh`，读取结果：${values.toSorted().join('，')}`}。`;
  },
  aborted: (client) => zh`${client} 得知自己的事务已中止。`,

  noCoordinator: (coordinator) => zh`没有 ${coordinator}，新事务就无法开始。`,
  needsAll: (away) => zh`需要 ${nodeList(away, 'or')} 投票的新事务无法提交。`,
  canCommit: (coordinator) => zh`${coordinator} 与所有参与者都连通，新事务可以提交。`,
});
