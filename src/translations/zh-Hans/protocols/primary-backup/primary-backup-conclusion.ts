import { translate } from '#model/translation.ts';
import { withCause } from '#model/wording.ts';
import type { failoverStrings } from '#protocols/primary-backup/strings/en-conclusion.ts';
import { nodeList, shortList, writeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { causeText } from './zh-properties.ts';

const wereLost = (writes: readonly string[]): string =>
  writes.length === 1 ? zh`已确认的写入 ${writes[0]} 丢失了` : `${writes.length} 次已确认的写入丢失了`;

export const table = translate<typeof failoverStrings>('primary-backup-conclusion', {
  outlook: {
    accepts: (node) => zh`主节点 ${node} 可以接受写入。`,
    alone: (node) => zh`${node} 仍会确认写入，但没有从节点能收到。`,
    degrades: (node) => zh`${node} 的从节点不足，将退化为异步复制。`,
    splitBrain: (nodes) => zh`${nodeList(nodes)} 都接受写入，数据可能分叉。`,
    readOnly: (node) => zh`主节点 ${node} 已设为只读，因此拒绝写入。`,
    noLease: (node) => zh`${node} 联系不上监控节点，租约到期后不再接受写入。`,
    tooFewReplicas: (node) => zh`${node} 的从节点不足，一旦发现就会拒绝写入。`,
    stepsDown: (node) => zh`${node} 联系不上多数派，只在退位之前接受写入。`,
    unconfirmed: (node, need, have) => zh`${node} 无法确认写入：需要 ${need} 个从节点确认，现有 ${have} 个。`,
    awaits: (node, replicas) => zh`${node} 上的写入要等待 ${nodeList(replicas)}，直到连接超时或恢复。`,
    noPrimary: (hasReplica) =>
      hasReplica ? '在主节点恢复或你提升从节点之前，客户端无法写入。' : '没有节点在运行，客户端无法写入。',
    onlyReplicas: '现在所有节点都是从节点，在你提升其中一个之前，客户端无法写入。',
    loses: (nodes, isCertain) => zh`现在提升 ${nodeList(nodes, 'or')} ${isCertain ? '会' : '可能'}丢失已确认的写入。`,
    noFailover: (monitor, quorum) =>
      zh`客户端无法写入：没有主节点在运行，而故障切换需要${monitor === null ? `${quorum} 个可达的从节点` : `监控节点 ${monitor}`}。`,
    noElection: (need, size) => zh`客户端无法写入：没有主节点在运行，而选举需要多数派（${size} 个中的 ${need} 个）。`,
    failsOver: (nodes, monitor) =>
      monitor === null
        ? zh`${nodeList(nodes)} 可以选出新的主节点。`
        : zh`监控节点 ${monitor} 可以提升 ${nodeList(nodes, 'or')}。`,
  },
  noPrimary: '没有主节点在运行。',
  primary(node, isWritable, current, behind) {
    const start = isWritable ? zh`主节点 ${node} 可以接受写入` : zh`${node} 是主节点`;
    if (behind.length > 0) return zh`${start}，但 ${nodeList(behind)} 落后了。`;
    return current.length === 0 ? `${start}。` : zh`${start}，${nodeList(current)} 拥有它的全部日志。`;
  },
  twoPrimaries: (nodes, areWritable) =>
    zh`${nodeList(nodes)} 都在充当主节点${areWritable ? '并接受写入：发生了脑裂' : ''}。`,
  diverged: (nodes, key, values) =>
    `脑裂：${nodes.map((node, i) => zh`主节点 ${node} 上${values[i] === null ? `没有 ${key}` : `${key} = ${values[i]}`}`).join('，')}。`,
  lost: (writes, { primary, cause }) =>
    withCause(zh`${wereLost(writes)}`, zh`，因为 ${causeText(primary, cause, writes.length === 1 ? '它' : '它们')}。`),
  lostLate: (writes, { node, primary }) =>
    withCause(zh`${wereLost(writes)}`, zh`，因为 ${node} 接受写入时 ${primary} 已经接管。`),
  missing: (writes, { node, primary }) => ({
    text: zh`${node} 确认了 ${shortList(writes)}，但当前的主节点 ${primary} 上没有。`,
  }),
  lostRead: (client, key, value, { primary, cause }) =>
    withCause(
      zh`${client} 读到的 ${value === null ? `${key} 的删除` : `${key} = ${value}`} 随后丢失了`,
      zh`，因为 ${causeText(primary, cause, '它')}。`,
    ),
  keepsAll: (node) => zh`新的主节点 ${node} 拥有全部已确认的写入。`,
  rejoined(node, primary, writes, isComplete) {
    const named = writes.length === 0 ? '没有丢弃任何写入' : zh`丢弃了 ${shortList(writes)}`;
    return zh`${node} 已作为 ${primary} 的从节点重新加入，${isComplete ? named : zh`丢弃了 ${primary} 上没有的所有写入`}。`;
  },
  stored: (writes, nodes) => zh`${writeList(writes)} ${nodes.length === 1 ? '只' : ''}保存在 ${nodeList(nodes)} 上`,
  unacknowledged: (writes, nodes) => zh`${writeList(writes)} 已在 ${nodeList(nodes)} 上，但尚未确认`,
  notOnPrimary: (writes, node, isAcknowledged) =>
    zh`主节点 ${node} 上没有 ${writeList(writes)}${isAcknowledged ? '' : '，但写入从未得到确认'}`,
  refused: (writes, node) => zh`${writeList(writes)} 被拒绝，因为 ${node} 当时是只读的从节点`,
  questions: {
    crash: '客户端是否还能写入？',
    write: '哪些节点会收到写入？',
    loss: '已确认的写入是否会丢失？',
    splitBrain: '是否会出现两个主节点？',
    rejoin: '它会丢弃哪些写入？',
  },
});
