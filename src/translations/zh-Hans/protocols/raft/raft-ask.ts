import { translate } from '#model/translation.ts';
import type { raftAskStrings } from '#protocols/raft/strings/en-ask.ts';
import { oneOf, routeText } from '#translations/zh-Hans/zh-ask.ts';
import { commandText, nodeNames } from '#translations/zh-Hans/zh-phrases.ts';
import { joinList, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof raftAskStrings>('raft-ask', {
  canEntry: ({ index, term }, isLoss) => zh`任期 ${term} 的条目 ${index} 还可能${isLoss ? '丢失' : '提交'}吗？`,
  canLead: (node) => zh`${node} 可能赢得下一次选举吗？`,
  wasCommitted: (node, at) => zh`${node} 已在 ${at} ms 时提交了它。`,
  wasLost: (node, at) => zh`${node} 已在 ${at} ms 时提交了与之冲突的条目。`,
  everywhere: '每个节点的磁盘上都有它，所以今后的每个 Leader 都会有它。',
  gone: '已经没有节点保存它，也没有消息能把它带回来。',
  guarded: (guards, isLoss) =>
    zh`新 Leader 需要 ${oneOf(guards)} 的选票，而其日志比任何${isLoss ? '不含' : '含有'}此条目的日志都新。`,
  notVoter: (node) => zh`${node} 没有投票权。`,
  outvoted: (node, refusing, voters) =>
    zh`${nodeNames(refusing)} 的日志更新，所以 ${node} 最多只能得到 ${voters} 票中的 ${voters - refusing.length} 票。在此之前，也没有 Leader 能让它追上。`,
  displaces(route, { index, term }, command, isSameIndex) {
    const name = command === null ? zh`任期 ${term} 的条目 ${index}` : commandText(command);
    const earlier = command === null ? zh`提交与之冲突的${name}` : zh`把 ${name} 提交为与之冲突的条目 ${index}`;
    return routeText(route, '赢得任期', isSameIndex ? zh`在同一位置提交 ${name}` : earlier);
  },
  commits: (route, term) =>
    routeText(route, '赢得任期', term === null ? '提交它' : zh`把它与任期 ${term} 的条目一起提交`),
  wins: (route, votes) => routeText(route, zh`凭 ${nodeNames(votes)} 的选票赢得任期`),
  winsLater: ({ node, restarts, catchUp, epoch }, votes, index) =>
    zh`但凭它现在的日志不行。${restarts ? '重启并' : ''}收到 ${catchUp!.from} 发来的条目 ${index} 后，${node} 可以凭 ${nodeNames(votes)} 的选票赢得任期 ${epoch!}。`,
  entryNow: ({ index, term }, isLoss) => zh`任期 ${term} 的条目 ${index} 现在已${isLoss ? '丢失' : '提交'}。`,
  leaderNow: (node) => zh`${node} 现在已赢得这次选举。`,
  changingMembers: '成员变更正在进行，而这里的论证要求有投票权的节点固定不变。',
  forcedCluster: (node) => zh`论证要求多数派彼此相交，而 ${node} 强制组建了新集群。`,
  differentMembers: '各节点启动时的成员配置不同。',
  differentSnapshots: '各节点启动时的快照不同。',
  inPrefix: (last) => zh`条目 ${last} 及之前的条目都假定已提交。请询问更靠后的条目。`,
  impossibleLogs: (term) => zh`Raft 的任何运行都不会产生这些初始日志：它们对任期 ${term} 的 Leader 的日志记录不一致。`,
  reusedTerm: (term, highest) =>
    zh`初始日志已经到了任期 ${highest}，任期 ${term} 却又选出了 Leader。请把每个节点的 currentTerm 设为至少 ${highest}。`,
  noServer: (name, servers) => zh`没有节点“${name}”。请指定 ${nodeNames(servers, 'or')}。`,
  notAnEntry: (text) => zh`“${text}”不是条目。请先写索引，再写任期，例如 2@3。两者都从 1 开始。`,
  noEntry: ({ index, term }, terms) =>
    zh`到目前为止，没有日志包含过任期 ${term} 的条目 ${index}。${
      terms.length === 0
        ? '请先写索引，再写任期。'
        : zh`在这个索引上，可以询问 ${joinList(
            terms.map((one) => `${index}@${one}`),
            '或',
          )}。`
    }`,
});
