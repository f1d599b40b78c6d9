import type { NoteParams, Resolution } from '#protocols/multi-primary/node/notes.ts';
import type { RuleName } from '#protocols/multi-primary/node/settings.ts';
import { noteTexts } from '#translations/texts.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { keyList, TYPES, valueOrNone } from './zh-phrases.ts';

const RESOLUTIONS: Record<Resolution, string> = {
  timestamps: '比较时间戳后只保留一个',
  siblings: '双方都没有取代的版本全部保留',
  counter: '每个分量都取较大的计数',
  set: '每个元素的添加和移除记录合并到一起',
  types: '两者类型不同，只能保留一种类型',
  overwrite: '本地副本不经合并就被直接覆盖',
};

const COMMANDS = { register: 'put 和 delete', counter: 'increment 和 decrement', set: 'add 和 remove' };

const has = (key: string, value: string | null): string =>
  value === null ? zh`${key} 没有值` : zh`${key} 是 ${value}`;

export const notes = noteTexts<NoteParams, RuleName>({
  'accepts-write': ({ command, key, value, timestamp }, node) => zh`${node} 接受 ${command}
    它不等待其他任何节点。现在 ${node} 上的 ${has(key, value)}${timestamp === null ? '' : zh`，时间戳为 ${timestamp}`}。`,
  'discards-write': ({ command, timestamp, kept, keptTimestamp }, node) => zh`${node} 确认 ${command}，却将其丢弃
    按 ${node} 的时钟，这次写入的时间戳是 ${timestamp}，没有超过已保存的时间戳 ${keptTimestamp}，所以 ${node} 保留${valueOrNone(kept)}。`,
  'refuses-decrement': ({ key, value, amount }, node) => zh`${node} 拒绝扣减 ${key}
    本地副本的值是 ${value}，减去 ${amount} 就会小于零。`,
  'wrong-type': ({ command, key, type }, node) => zh`${node} 拒绝 ${command}
    ${key} 是${TYPES[type]}，只能用 ${COMMANDS[type]} 修改。请改用这些命令，或者换一个键。`,
  'duplicate-request': ({ op }, node) => zh`${node} 忽略请求 ${op}
    它已经处理过这次写入，或者同一客户端更晚的写入。`,
  reads: ({ key, value }, node) => zh`${node} 读取 ${key} 的本地副本
    ${node} 上的 ${has(key, value)}。它不会询问其他节点是否有较新的更新。`,
  'updates-copy': ({ from, key, value }, node) => zh`${node} 更新 ${key} 的本地副本
    ${from} 发来的副本包含 ${node} 已有的全部更新，还多出一些。现在 ${node} 上的 ${has(key, value)}。`,
  'resolves-conflict': ({ from, key, by, mine, theirs, value }, node) => zh`${node} 收到对 ${key} 的并发更新
    ${node} 上是${valueOrNone(mine)}，${from} 上是${valueOrNone(theirs)}，两个副本各有对方缺少的更新。${RESOLUTIONS[by]}，所以 ${has(key, value)}。`,
  'ignores-copy': ({ from, key }, node) => zh`${node} 已有 ${key} 的这个副本
    ${from} 发来的副本中，每次更新都已计入 ${node} 的版本向量。`,
  'requests-sync': ({ peer }, node) => zh`${node} 向 ${peer} 索取缺少的更新
    它发送自己每个键的版本向量，这就是反熵。`,
  'sends-missing': ({ peer, keys }, node) => zh`${node} 给 ${peer} 补发缺少的更新
    版本向量表明，${peer} 缺少 ${keyList(keys)} 的更新。`,
  'nothing-missing': ({ peer }, node) => zh`${node} 没有新内容要发给 ${peer}
    版本向量表明，${node} 有的更新 ${peer} 都有。`,
  restarted: ({ keys }, node) => zh`${node} 重启，存有 ${keys} 个键
    它可能错过了一些更新，但仍会立即接受读写。`,
});
