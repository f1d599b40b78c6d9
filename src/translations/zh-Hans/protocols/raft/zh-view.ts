import type { NodeId } from '#model/protocol.ts';
import type { Translated } from '#model/translation.ts';
import type { ViewStrings } from '#protocols/raft/strings/en-view.ts';
import { asTyped } from '#translations/texts.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const voters = (now: readonly NodeId[], old: readonly NodeId[] | null): string =>
  old === null ? `{${now.join(', ')}}` : `{${old.join(', ')}} 与 {${now.join(', ')}} 联合`;

export const chineseView = {
  none: '–',
  forcedWithout: (node) => zh`已得到确认，但 ${node} 强制组建新集群时缺少这次写入`,
  roles: {
    follower: 'Follower',
    candidate: 'Candidate',
    leader: 'Leader',
    learner: 'Learner',
    down: '已宕机',
    preCandidate: 'Pre-candidate',
    nonVoter: '非成员',
  },
  fields: {
    ...asTyped('currentTerm', 'votedFor', 'commitIndex', 'lastApplied'),
    log: '日志',
    snapshot: '快照',
    role: '角色',
    votes: '选票',
    round: '心跳轮次',
    leaderId: 'Leader',
    synced: '已刷盘至',
    config: '投票成员',
    termStart: '本任期起始索引',
    lease: '租约起点',
    reads: '待处理的读请求',
    store: '状态机',
    heardAt: '上次收到 Leader 消息',
  },
  labels: {
    PreVote: '预投票',
    PreVoteResponse: '预投票',
    RequestVote: '投票',
    RequestVoteResponse: '投票',
    AppendEntries: '追加',
    AppendEntriesResponse: '追加',
    InstallSnapshot: '快照',
    TimeoutNow: '请接任',
    ReadIndex: '读索引？',
    ReadIndexResponse: '读索引',
  },
  heartbeat: '心跳',
  oldTerm: '旧任期',
  panels: {
    logs: { title: '日志', empty: '还没有条目。' },
    progress: { title: 'Follower', empty: '没有 Leader。' },
    sessions: { title: '会话', empty: '运行中的节点上都没有会话。' },
    stores: { title: '状态机', empty: '还没有应用任何条目。' },
  },
  columns: {
    follower: 'Follower',
    mode: '模式',
    server: '节点',
    session: '会话',
    client: '客户端',
    applied: '已应用',
    contents: '内容',
    nextIndex: '下一条',
    matchIndex: '已匹配',
    active: '有响应',
    lastSeq: '最后一条命令',
    result: '结果',
  },
  modes: { probe: '探测', replicate: '连续发送', snapshot: '快照' },
  followersOf: (leader) => zh`Leader ${leader} 视角下的 Follower`,
  cells: {
    noop: 'no-op',
    config: '新配置',
    jointConfig: '旧+新',
    register: '+',
    cell: (index, term, command) => `条目 ${index}，任期 ${term}${command && `：${command}`}`,
  },
  log: {
    snapshot: (index, term) => zh`快照，截至任期 ${term} 的条目 ${index}`,
    mayCommit: (index) => zh`已有足够多的节点保存条目 ${index}，即将提交`,
    mayNotCommit: (index, entryTerm, currentTerm) =>
      zh`已有足够多的节点保存条目 ${index}，但它来自任期 ${entryTerm}，而非当前任期 ${currentTerm}，暂不提交`,
    leaderBehind: (leader, known, committed) =>
      zh`已提交到条目 ${committed}，但 ${leader} ${known === 0 ? '还不知道有条目已提交' : `只知道提交到了条目 ${known}`}`,
    nothingToCommit: (index) => (index === 0 ? '还没有已提交的条目' : `已提交到条目 ${index}`),
    tooShort: (prevLogIndex, lastIndex) => zh`新条目接在条目 ${prevLogIndex} 之后，而这份日志只到条目 ${lastIndex}`,
    conflict: (prevLogIndex, prevLogTerm, ownTerm) =>
      zh`Leader 的条目 ${prevLogIndex} 来自任期 ${prevLogTerm}，而这份日志中的来自任期 ${ownTerm}`,
    config: ({ voters: now, old, learners }, index, committed) =>
      zh`${index === 0 ? '成员配置' : `条目 ${index} 的成员配置${committed ? '' : '（未提交）'}`}：${voters(now, old)}${learners.length === 0 ? '' : `，Learner 为 ${list(learners)}`}`,
  },
  legend: {
    leading: 'Leader',
    following: 'Follower',
    seeking: 'Candidate 或 Pre-candidate',
    learning: 'Learner：接收日志但不投票',
    match: '已匹配：到这里为止与 Leader 的日志一致',
    next: '下一条：接下来要发送的条目',
    local: '已写入日志，尚不知是否已提交',
    unsynced: '尚未落盘',
    committed: '已提交',
    applied: '已提交并应用',
    doomed: '这个索引上已提交了另一个条目',
  },
} satisfies Translated<ViewStrings>;
