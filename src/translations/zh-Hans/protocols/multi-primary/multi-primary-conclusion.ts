import { translate } from '#model/translation.ts';
import { withCause } from '#model/wording.ts';
import type { conflictStrings } from '#protocols/multi-primary/strings/en-conclusion.ts';
import type { Loss } from '#protocols/multi-primary/verify/updates.ts';
import { nodeList, shortList, writeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const copy = (key: string, value: string | null): string => (value === null ? zh`${key} 的删除` : `${key} = ${value}`);

function whyLost(node: string, loss: Loss | null): string {
  if (loss === null) return zh`${node} 丢失了唯一的副本`;
  const { key, kept, excuse, timestamps } = loss;
  if (excuse === 'type-conflict') return zh`另一个节点把 ${key} 建成了其他类型`;
  if (timestamps === null) return zh`${node} 在合并时丢弃了它`;
  return zh`${excuse === 'last-writer-wins' ? '并发' : '较早'}的 ${copy(key, kept)} ${timestamps[0] === timestamps[1] ? '在平局时胜出' : '时间戳更大'}`;
}

export const table = translate<typeof conflictStrings>('multi-primary-conclusion', {
  noneRunning: '没有节点在运行，客户端无法写入。',
  accept: (nodes) => zh`${nodeList(nodes)} 无需等待其他节点即可接受写入。`,
  split: '分区的每一侧仍接受写入，因此可能发生冲突。',
  agree: (values) =>
    values.length === 0
      ? '所有节点都没有数据。'
      : zh`所有节点的数据一致：${shortList(values.map((one) => copy(...one)))}。`,
  behind: (nodes, keys) => zh`${nodeList(nodes)} 缺少 ${shortList(keys)} 的更新。`,
  lost: (write, node, loss) => withCause(zh`已确认的写入 ${write} 丢失了`, zh`，因为${whyLost(node, loss)}。`),
  conflict(key, copies, isFinal) {
    const values = copies.map(({ node, value }) => zh`${node} 上是 ${copy(key, value)}`).join('，');
    return isFinal ? withCause(values, '，尽管两者收到了相同的写入。') : { text: `并发写入发生冲突：${values}。` };
  },
  siblings: (key, values) => zh`并发写入发生冲突，因此 ${key} 把 ${shortList(values)} 保留为并存版本。`,
  overdrawn: (key, total) => withCause(zh`计数器 ${key} 降到了 ${total}`, '，因为每个节点只检查了自己的副本。'),
  stale: (client, node, key, value) =>
    zh`${client} ${value === null ? `没有读到 ${key} 的值` : `读到了旧值 ${key} = ${value}`}，因为 ${node} 错过了一次已确认的写入。`,
  stored: (writes, nodes) => zh`${writeList(writes)} ${nodes.length === 1 ? '只' : ''}保存在 ${nodeList(nodes)} 上`,
  overwritten: (writes) => zh`${writeList(writes)} 已被覆盖`,
  gone: (writes) => zh`${writeList(writes)} 已丢失`,
  questions: {
    isolate: '它是否仍接受写入？',
    write: '哪些节点会收到写入？',
    merge: '冲突如何解决？',
    conflict: '写入是否会冲突？',
  },
});
