import { translate } from '#model/translation.ts';
import type { ringConclusionStrings } from '#protocols/ring/strings/en-conclusion.ts';
import { nodeList, shortList, writeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof ringConclusionStrings>('ring-conclusion', {
  noRing: '环上没有节点。',
  joined: (nodes) => zh`${nodeList(nodes)} 已加入哈希环。`,
  left: (nodes) => zh`${nodeList(nodes)} 已不在环上。`,
  noValue: (key) => zh`没有节点保存 ${key}。`,
  version: (key, values) =>
    values.length === 1 ? `${key} = ${values[0]}` : zh`${key} 的${values.length === 0 ? '删除标记' : '完整版本集合'}`,
  upToDate: (version, replicas) =>
    replicas.length === 1
      ? zh`${version} 已在唯一的副本 ${nodeList(replicas)} 上。`
      : zh`${version} 已在全部 ${replicas.length} 个副本上。`,
  behind: (version, current, behind) =>
    current.length === 0
      ? zh`${version} 不在任何副本上。`
      : zh`${version} 在 ${nodeList(current)} 上，但不在 ${nodeList(behind)} 上。`,
  keepsHint: (node, home, hasCopy) =>
    hasCopy ? zh`${home} 的副本未得到确认，所以 ${node} 暂存了一份。` : zh`${node} 替 ${home} 暂存了一份。`,
  conflict: (key, values, isCauseKnown) =>
    zh`${shortList(values.map((value) => `${key} = ${value}`))} 互相冲突${isCauseKnown ? '，因为写入时都没有读到过对方' : ''}。`,
  readFailed: (client, node, count, needs) =>
    zh`${client} 的读取失败了，因为 ${node} 需要 R = ${needs} 个响应，却只得到 ${count} 个。`,
  writeUnconfirmed: (client, key, needs) =>
    zh`${client} 对 ${key} 的写入没有达到 Quorum：确认的副本少于 W = ${needs} 个。`,
  succeeded: (client) => zh`尽管如此，${client} 的写入仍然成功了。`,
  resolve: '这些版本会一直保留，直到有客户端读取它们并写入新值。',
  cameBack: (write, node) => ({ text: zh`${node} 丢掉最后一个副本后，已确认的写入 ${write} 一度不在任何磁盘上。` }),
  stored: (writes, owners, hinted) =>
    zh`${writeList(writes)} ${[...(owners.length === 0 ? [] : [zh`保存在 ${nodeList(owners)} 上`]), ...(hinted.length === 0 ? [] : [zh`暂存在 ${nodeList(hinted)} 上`])].join('，并')}`,
  overwritten: (writes) => zh`${writeList(writes)} 已被覆盖`,
  inTransit: (writes) => zh`${writeList(writes)} 尚无定论：还未落盘，但仍在传递`,
  lost: (writes) => zh`${writeList(writes)} 已丢失，因为没有节点保存副本`,
  questions: { crash: '请求还能成功吗？', isolate: '副本会存到哪里？', write: '哪些节点会保存它？' },
});
