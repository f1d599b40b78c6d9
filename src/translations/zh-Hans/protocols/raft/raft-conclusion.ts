import { translate } from '#model/translation.ts';
import type { raftConclusionStrings } from '#protocols/raft/strings/en-conclusion.ts';
import { nodeList, writeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof raftConclusionStrings>('raft-conclusion', {
  raisesTerm: (nodes, isCutOff) => zh`${nodeList(nodes)} ${isCutOff ? '已被隔离，任期' : '的任期'}不断增大。`,
  asksInVain: (nodes, isCutOff) => zh`${nodeList(nodes)} ${isCutOff ? '已被隔离，一直' : '一直'}在尝试当选。`,
  displaces: (leader) => zh`新 Leader ${leader} 提交了另一个条目`,
  votedAnyway: (voters, leader) => zh`${nodeList(voters)} 有这次写入，只因一条规则已关闭才投票给 ${leader}。`,
  disrupts: (node) => zh`${node} 不知道自己已被移除，它发起的选举不断迫使 Leader 退位。`,
  remedy: (node) => zh`要制止它，请关停 ${node}，或开启 Pre-Vote 和 CheckQuorum。`,
  stalledChange: (need, voters, missing) =>
    zh`成员变更无法提交：它需要 ${voters} 个投票成员中的 ${need} 个，而 ${nodeList(missing)} 不可达。`,
  stuck: (nodes, leader) => zh`${nodeList(nodes)} 缺少曾经确认过的条目，在 ${leader} 被取代或发来快照之前无法追上。`,
  recovered: (survivor) => zh`${survivor} 强制组建了新集群，此前确认过的写入都还在。`,
  oldMustStayDown: '如果旧成员中的多数派恢复，就会出现两个集群。',
  twoClusters: (survivor) => zh`现在有两个集群，因为 ${survivor} 强制组建了新集群。`,
  bothCommit: (old, fresh) => zh`旧集群有 ${nodeList(old)}，新集群有 ${nodeList(fresh)}，它们各自提交写入。`,
  lostByForcing: (writes, survivor) =>
    zh`${writeList(writes)} 已得到确认，却丢失了：${survivor} 强制组建新集群时缺少这些数据。`,
  missedBySurvivor: (writes, survivor) =>
    zh`${writeList(writes)} 丢失了，因为 ${survivor} 强制组建新集群时缺少这些数据`,
  onlyInOld: (writes) => zh`${writeList(writes)} 只在旧集群中提交了`,
  onlyInNew: (writes) => zh`${writeList(writes)} 只在新集群中提交了`,
  loseEntry: '这次写入还能提交吗？',
  endDisruption: 'Leader 能稳定下来吗？',
  unstable: (count) => zh`Leader 无法稳定：新的选举已连续 ${count} 次迫使 Leader 退位。`,
  forcedElection: (node) => zh`${node} 与 Leader 断开期间提高了任期，后来因此引发了一次选举。`,
  wasUnstable: (count) => zh`此前，新的选举接连迫使 ${count} 任 Leader 退位。`,
  skipped: (writes) => zh`${writeList(writes)} 没有执行，因为会话已过期或已执行较新的命令`,
  why: (count) => (count === 0 ? '还没有条目提交。' : zh`日志已提交到条目 ${count}，与这部分冲突的条目都会丢失。`),
});
