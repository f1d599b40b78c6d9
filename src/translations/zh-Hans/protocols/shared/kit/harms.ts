import { translate } from '#model/translation.ts';
import type { harmStrings } from '#protocols/shared/kit/strings/en-harms.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof harmStrings>('harms', {
  lostEntry: ({ index, leader }) => zh`已提交的条目 ${index} 丢失了，因为没有该条目的 ${leader} 当选了。`,
  electedWithout: ({ leader }) => zh`已提交的数据不再安全，因为缺少这些数据的 ${leader} 当选了。`,
  electable: ({ index, node }) => zh`已提交的条目 ${index} 有丢失的风险，因为没有该条目的 ${node} 也能当选。`,
  votedTwice: ({ first, second, term, node }) =>
    zh`${first} 和 ${second} 都赢得了任期 ${term}，因为 ${node} 给两者都投了票。`,
  disrupted: ({ leader }) => zh`Leader ${leader} 能联系到多数派，却被一次不必要的选举干扰。`,
  executedTwice: ({ client, first }) =>
    zh`${client} 的请求${first === null ? '在结束之后才被执行' : '执行了两次'}，因为它没有被识别为重复请求。`,
  oldLease: ({ node, leader }) => zh`${node} 可能返回过期的值，因为 ${leader} 已成为 Leader，它却仍相信自己的租约。`,
  olderLeader: ({ leader, follower }) => zh`写入有丢失的风险，因为历史比 ${follower} 旧的 ${leader} 成为了 Leader。`,
  diverged: ({ node }) => zh`历史出现了分叉：${node} 在已应用过另一个写入的位置应用了一个写入。`,
  badSync: ({ node, leader }) => zh`${node} 完成了与 Leader ${leader} 的同步，但两者的历史并不相同。`,
  dirtySnapshot: ({ node }) => zh`${node} 把未提交的写入存入了快照，截断日志也无法撤销它。`,
  differentData: ({ node, other, key }) =>
    other === undefined
      ? zh`${node} 上 ${key} 的值与它已应用的写入不符。`
      : zh`${node} 和 ${other} 应用了相同的写入，${key} 的值却不同。`,
  skippedSlot: ({ node, slot }) => zh`副本可能出现分歧，因为 ${node} 没有按顺序执行槽位 ${slot}。`,
  wrongMembers: ({ slot }) => zh`槽位 ${slot} 可能出现两个值，因为决定它的不是应有的那组节点。`,
  unlocked: ({ key }) => zh`其他事务可能覆盖 ${key}，因为已准备的事务不再持有它的锁。`,
  unlogged: ({ node }) => zh`一次崩溃就可能使事务的结果不一致，因为 ${node} 未写日志就发出了消息。`,
  reusedId: ({ node }) => zh`两个事务可能被混淆，因为 ${node} 给了它们相同的标识符。`,
  missedWrite: ({ key }) => zh`尽管 R + W > N，对 ${key} 的读取仍漏掉了一个已确认的写入。`,
  lastCopy: ({ key, node }) => zh`${node} 丢失最后一个副本后，对 ${key} 的一个已确认写入不在任何磁盘上。`,
});
