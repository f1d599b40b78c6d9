import { translate } from '#model/translation.ts';
import type { zabAskStrings } from '#protocols/zab/strings/en-ask.ts';
import { oneOf, routeText } from '#translations/zh-Hans/zh-ask.ts';
import { nodeNames } from '#translations/zh-Hans/zh-phrases.ts';
import { joinList, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof zabAskStrings>('zab-ask', {
  canProposal: (zxid, isLoss) => zh`提案 ${zxid} 还可能${isLoss ? '丢失' : '提交'}吗？`,
  wasCommitted: (node, at) => zh`${node} 已在 ${at} ms 时提交了它。`,
  wasLost: (node, epoch, at) => zh`${node} 在 ${at} ms 时开始了 epoch ${epoch} 的广播，其事务历史中没有它。`,
  inSnapshot: '初始快照包含它，所以它在运行开始前就已提交。',
  gone: '有投票权的节点都没有它，也没有消息能把它带回来。',
  guarded: (guards, isLoss) =>
    zh`新 Leader 需要 ${oneOf(guards)} 的支持，而其事务历史比任何${isLoss ? '不含' : '含有'}此提案的事务历史都新。`,
  leavesOut: (route, truncating) =>
    zh`${truncating.length === 0 ? '' : zh`${nodeNames(truncating)} 可能在重新连接时截断它，随即崩溃。`}${routeText(route, '建立 epoch', '在没有它的情况下开始广播')}`,
  commits: (route) => routeText(route, '建立 epoch', '在 Quorum 确认后提交它'),
  proposalNow: (zxid, isLoss) => zh`提案 ${zxid} 现在已${isLoss ? '丢失' : '提交'}。`,
  mayTruncate: (leader) => zh`写入多数派的磁盘还不够，因为 Follower 重新连接 ${leader} 时会先截断未提交的提案。`,
  tooLong: (limit) =>
    zh`搜索只支持不超过 ${limit} 个提案的事务历史。请用表格或 "consensusLab": 15 的场景文件只给出事务历史的末尾部分。`,
  initialSnapshot: '只有初始快照是所有节点共有的前缀时，论证才适用。',
  impossibleHistories: (zxid) => zh`ZAB 的任何运行都不会产生这些初始磁盘：它们在 ${zxid} 或之前有空缺或矛盾。`,
  epochNotJoined: (epoch) =>
    zh`初始磁盘上有 epoch ${epoch} 的提案，却没有 Quorum 加入过它。请把一个 Quorum 的 currentEpoch 设为至少 ${epoch}。`,
  reusedEpoch: (epoch, highest) =>
    zh`初始磁盘已经到了 epoch ${highest}，却又有 Leader 建立了 epoch ${epoch}。请把每个节点的 acceptedEpoch 设为至少 ${highest}。`,
  noProposal: (text, known) =>
    zh`到目前为止没有提案“${text}”。${known.length === 0 ? '请在之后的事件处提问。' : zh`请指定一个 zxid，例如 ${joinList(known, '或')}。`}`,
});
