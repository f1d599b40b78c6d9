import { translate } from '#model/translation.ts';
import { withCause } from '#model/wording.ts';
import type { serverConclusionStrings } from '#protocols/shared/kit/strings/en-conclusion.ts';
import { nodeList, writeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof serverConclusionStrings>('server-conclusion', {
  steppedDown: (old, leader, epoch) => zh`最后只剩一个：${old} 已退位，${leader} 是 ${epoch} 的 Leader。`,
  readUnconfirmed: (node, client) => zh`${node} 无法确认自己仍是 Leader，所以一直没有响应 ${client} 的读取。`,
  readWithoutLeader: (node, client) => zh`${node} 与多数派不通，所以无法处理 ${client} 的读取。`,
  lost: (writes, absence, cause) =>
    absence === null
      ? zh`${writeList(writes)} 已丢失，因为 ${cause}`
      : zh`${writeList(writes)} 已丢失：${absence.node} ${{ down: '崩溃后', unreplicated: '还没复制出去就崩溃了', paused: '暂停后', disk: '等待磁盘期间', cut: '被隔离后' }[absence.kind]}，${cause}`,
  lostCommit: (writes, leader) =>
    withCause(zh`已提交的写入 ${writeList(writes)} 丢失了`, leader && zh`，因为缺少该写入的 ${leader} 当选了。`),
  erased: (nodes) => zh`${nodeList(nodes)} 曾有副本，但磁盘被替换了。`,
  unaware: (client) => zh`${client} 没有得到结果。`,
  writeWithout: (node) => zh`没有 ${node} 也能提交吗？`,
  noLeader: '运行中的节点里没有 Leader。',
  leads: (leader, epoch, followers) =>
    zh`${leader} 是 ${epoch} 的 Leader${followers.length === 0 ? '' : zh`，${nodeList(followers)} 跟随它`}。`,
  strandedLeader: (node) => zh`${node} 仍以为自己是 Leader，但已被隔离，无法提交。`,
  rivalLeader: (node, epoch) => zh`${node} 也以为自己是 Leader，处于 ${epoch}。`,
  blockedLeader: (node, epoch) => zh`${node} 是 ${epoch} 的 Leader，但它正在等待磁盘，什么也不处理。`,
  blockedRival: (node) => zh`${node} 正在等待磁盘，还不知道自己已被取代。`,
  outOfTouch: (nodes, leader) => zh`${nodeList(nodes)} 与 ${leader} 之间不通。`,
  committed: (writes) => zh`${writeList(writes)} 已提交`,
  survived: (writes, leader) => zh`${writeList(writes)} 在 Leader ${leader} 被取代后保留了下来，现已提交`,
  uncommitted: (writes, holders) =>
    zh`${writeList(writes)} 尚无定论：还未提交，${holders.length === 0 ? '目前也不在任何日志中' : zh`但在 ${nodeList(holders)} 的日志中`}`,
  inMinority: (writes, holders) =>
    zh`${writeList(writes)} 尚无定论：已在 ${nodeList(holders)} 的日志中，但 ${nodeList(holders)} 联系不上多数派`,
  unsynced: (writes, nodes) =>
    zh`${writeList(writes)} 尚无定论：${nodeList(nodes)} 还没有刷盘，而只有已落盘的副本才算数`,
  waitsForDisks: (writes, nodes, areStuck) =>
    zh`${writeList(writes)} 尚无定论：${nodeList(nodes)} 的磁盘${areStuck ? '卡住了' : '太慢'}，还没有刷盘`,
  partlySynced: (writes, holders, waiting) =>
    zh`${writeList(writes)} 尚无定论：已在 ${nodeList(holders)} 的日志中，但 ${nodeList(waiting)} 还没有刷盘`,
  contradicted: (writes) => zh`${writeList(writes)} 提交后又出现缺失，实验室无法判断结果`,
  unknown: (writes) => zh`实验室无法判断 ${writeList(writes)} 的结果`,
  questions: {
    read: '会读到旧值吗？',
    write: '能提交吗？',
    isolate: '会出现两个 Leader 吗？',
    crash: '其他节点能接替吗？',
  },
});
