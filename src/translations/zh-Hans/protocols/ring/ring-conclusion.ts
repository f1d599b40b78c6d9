import { translate } from '#model/translation.ts';
import type { ringConclusionStrings } from '#protocols/ring/strings/en-conclusion.ts';
import { nodeList, writeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof ringConclusionStrings>('ring-conclusion', {
  noRing: '环上没有节点。',
  joined: (nodes) => zh`${nodeList(nodes)} 已加入哈希环。`,
  left: (nodes) => zh`${nodeList(nodes)} 已不在环上。`,
  noValue: (key) => zh`没有节点保存 ${key}。`,
  upToDate: (key, replicas) =>
    zh`${key} 在${replicas.length === 1 ? '唯一的' : '所有'}副本（${nodeList(replicas)}）上已是最新。`,
  behind: (key, current, behind) =>
    current.length === 0
      ? zh`${key} 的副本都不是最新的。`
      : zh`${key} 在 ${nodeList(current)} 上是最新的，在 ${nodeList(behind)} 上不是。`,
  stored: (writes, owners, hinted) =>
    zh`${writeList(writes)} ${[...(owners.length === 0 ? [] : [zh`保存在 ${nodeList(owners)} 上`]), ...(hinted.length === 0 ? [] : [zh`暂存在 ${nodeList(hinted)} 上`])].join('，并')}`,
  overwritten: (writes) => zh`${writeList(writes)} 已被覆盖`,
  inTransit: (writes) => zh`${writeList(writes)} 尚无定论：还未落盘，但仍在传递`,
  lost: (writes) => zh`${writeList(writes)} 已丢失，因为没有节点保存副本`,
  questions: { crash: '请求还能成功吗？', isolate: '副本会存到哪里？', write: '哪些节点会保存它？' },
});
