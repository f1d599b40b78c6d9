import { translate } from '#model/translation.ts';
import type { Resolution } from '#protocols/multi-primary/node/notes.ts';
import type { multiPrimaryStoryStrings } from '#protocols/multi-primary/strings/en-story.ts';
import { commandText, nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { keyList, TYPES } from './zh-phrases.ts';

const copy = (key: string, value: string | null): string => (value === null ? zh`${key} 没有值` : `${key} = ${value}`);

const OUTCOMES: Record<Resolution, string> = {
  timestamps: '时间戳更大的胜出',
  siblings: '并发的版本作为并存版本保留',
  counter: '双方的计数合并',
  set: '双方的添加和移除记录合并',
  types: '两种类型只能保留一种',
  overwrite: '收到的副本覆盖本地副本',
};

export const table = translate<typeof multiPrimaryStoryStrings>('multiPrimaryStory', {
  names: { write: '写入', refused: '拒绝', read: '读取', replicate: '复制', conflict: '冲突', antiEntropy: '反熵' },
  accepts: (node, command, key, value) =>
    zh`${node} 不询问其他节点，直接接受 ${commandText(command)}。${
      commandText(command) === copy(key, value) ? '' : zh`现在 ${node} 上 ${copy(key, value)}。`
    }`,
  discards: (node, command) => zh`${node} 确认了 ${commandText(command)}，却将其丢弃，因为按时间戳比较，本地副本胜出。`,
  refusesDecrement: (node, key, value, amount) => zh`${node} 上 ${key} = ${value}，所以它拒绝扣减 ${amount}。`,
  wrongType: (node, command, key, type) =>
    zh`${node} 拒绝 ${commandText(command)}，因为 ${key} 是${TYPES[type as keyof typeof TYPES] ?? type}。`,
  reads: (node, key, ahead) =>
    ahead.length > 0
      ? zh`${node} 读取 ${key} 的本地副本，但它已过期：缺少 ${nodeList(ahead)} 上的更新。`
      : zh`${node} 不询问其他节点，直接读取 ${key} 的本地副本。`,
  update: (nodes, from, key, value, more) =>
    zh`${nodeList(nodes)} 从 ${from} 收到 ${value === null ? zh`对 ${key} 的删除` : copy(key, value)}${more === 0 ? '' : '，还有其他键的更新'}。`,
  resolve: (nodes, { from, key, by, mine, theirs, value }) =>
    zh`${nodeList(nodes)} 上 ${copy(key, mine)}，而 ${from} 发来的副本中 ${copy(key, theirs)}。${OUTCOMES[by]}，最终 ${copy(key, value)}。`,
  sendsMissing: (node, peer, keys) =>
    zh`${peer} 的版本向量表明它缺少 ${keyList(keys)} 的更新，于是 ${node} 把这些更新发过去。`,
});
