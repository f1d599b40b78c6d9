import type { Tally } from '#model/story/story.ts';
import { translate } from '#model/translation.ts';
import type { Configuration } from '#protocols/raft/node/state.ts';
import { isProvisional } from '#protocols/shared/client/node/machine.ts';
import type { Described, Recipients, raftStoryStrings } from '#protocols/raft/strings/en-story.ts';
import { commandText, nodeList, shortList, writeList } from '#translations/zh-Hans/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const entries = (from: number, to: number): string =>
  from >= to ? `条目 ${to}` : `条目 ${from}${to === from + 1 ? '、' : '–'}${to}`;

function andSends({ sent, awaited }: Recipients): string {
  if (sent.length === 0) return awaited.length === 0 ? '' : '，但要等之前的条目得到确认后才发送';
  if (awaited.length === 0) return '，并发给各 Follower';
  return zh`，并发给 ${nodeList(sent)}。${nodeList(awaited)} 要先确认之前的条目`;
}

const members = ({ voters, old }: Configuration): string =>
  old === null ? `成员配置（${list(voters)}）` : `联合配置（${list(old)} → ${list(voters)}）`;

function content({ entry, command }: Described): string {
  if (entry.kind === 'command') return command === null ? `任期 ${entry.term} 的条目` : commandText(command);
  if (entry.kind === 'config') return members(entry.config);
  if (entry.kind === 'no-op' && entry.outcome !== undefined)
    return isProvisional(entry.outcome)
      ? zh`${entry.outcome.client} 的转移请求`
      : zh`${entry.outcome.client} 的命令结果`;
  return entry.kind === 'register' ? zh`${entry.client} 的会话` : 'no-op';
}

const range = (from: number, to: number, last: Described | null): string =>
  `${entries(from, to)}${from >= to && last?.command != null ? `（${content(last)}）` : ''}`;

const withWrites = (from: number, to: number, writes: readonly string[]): string =>
  `${entries(from, to)}${writes.length === 0 ? '' : `（${shortList(writes.map(commandText))}）`}`;

const quorum = (isJoint: boolean): string => (isJoint ? '新旧两个多数派' : '多数派');
const inVain = (isHopeless: boolean, isJoint: boolean): string =>
  isHopeless ? `，但${isJoint ? '无法同时连上' : '连不上'}${quorum(isJoint)}` : '';
const bothCounts = (old: Tally, next: Tally): string =>
  `${old.of} 个旧成员中的 ${old.nodes.length} 个和 ${next.of} 个新成员中的 ${next.nodes.length} 个`;

function votesWon(node: string, tally: Tally): string {
  const { nodes, old } = tally;
  if (old !== undefined) return `凭两个多数派（${bothCounts(old, tally)}）`;
  return nodes.length > 1 ? `以 ${nodes.length} 票` : zh`凭${nodes[0] === node ? '自己' : nodes[0]}的一票`;
}

const OBJECTIONS = {
  'leader-alive': 'Leader 可能还在运行',
  standing: '规则关闭后，Candidate 不支持其他节点',
  'last-leader': '规则关闭后，上一任 Leader 会被拒绝',
};

const CAUSES = { timeout: '没等到心跳而超时', 'pre-vote': '得到了足够的支持', transfer: '收到接任通知' };

export const table = translate<typeof raftStoryStrings>('raftStory', {
  heartbeats: '每次心跳都会重置 Follower 的选举计时器。',
  names: {
    refused: '请求被拒绝',
    retry: '重试',
    preVote: 'PreVote',
    preVoteReply: 'PreVote 响应',
    requestVote: 'RequestVote',
    vote: '投票',
    splitVote: '选票瓜分',
    counting: '计票',
    elected: '选出 Leader',
    lost: '落选',
    stepDown: '退位',
    newTerm: '新任期',
    redirect: '重定向',
    append: 'AppendEntries',
    appendReply: 'AppendEntries 响应',
    catchUp: '追赶',
    check: '一致性检查',
    repair: '日志修复',
    commit: '提交',
    commitRule: '提交规则',
    apply: '应用',
    read: '读取',
    readConfirmed: '读取已确认',
    snapshot: 'InstallSnapshot',
    transfer: 'Leader 转移',
    force: '新集群',
  },
  term: (term) => `任期 ${term}`,
  leader: 'Leader',

  asksForPreVotes: (nodes, isTold, isHopeless, isJoint) =>
    zh`${nodeList(nodes)} ${isTold ? '收到接任通知，先' : '超时，'}询问其他节点是否愿意投票给自己${inVain(isHopeless, isJoint)}。`,
  whyPreVote: '只有多数派愿意投票，节点才会增大任期，所以无法当选的节点不会干扰 Leader。',
  wouldVote: (nodes, candidate) => zh`${nodeList(nodes)} 愿意投票给 ${candidate}。`,
  wouldNotVote: (nodes, candidate, why) =>
    zh`${nodeList(nodes)} 不愿投票给 ${candidate}，因为${why === 'log-behind' ? zh`${candidate} 的日志不够新` : OBJECTIONS[why]}。`,
  asksForVotes: (nodes, term, cause, isHopeless, isJoint) =>
    zh`${nodeList(nodes)} ${CAUSES[cause]}，成为任期 ${term} 的 Candidate 并开始拉票${inVain(isHopeless, isJoint)}。`,
  asksInVain: (nodes, isJoint) => zh`${nodeList(nodes)} 超时后开始拉票${inVain(true, isJoint)}。`,
  votes: (nodes, candidate, term) => zh`${nodeList(nodes)} 在任期 ${term} 投票给 ${candidate}。`,
  whyVotes: '每个节点在一个任期内只投一票，而且只投给日志至少和自己一样新的 Candidate。',
  alreadyVoted: (nodes, candidate, term, votedFor) =>
    zh`${nodeList(nodes)} 在任期 ${term} 已经投票给 ${votedFor ?? '自己'}，所以拒绝了 ${candidate}。`,
  splitVote: (nodes, rivals, term) =>
    zh`${nodeList(nodes)} 拒绝再次投票。任期 ${term} 的选票被 ${nodeList(rivals)} 瓜分，谁都没有得到多数票。`,
  logBehind: (nodes, candidate) => zh`${candidate} 的日志不够新，${nodeList(nodes)} 拒绝投票给它。`,
  logWasBehind: (nodes, candidate) => zh`${candidate} 的请求描述的是过时的日志，${nodeList(nodes)} 拒绝投票给它。`,
  whyLogBehind: (candidate, index, term) =>
    index === 0
      ? zh`${candidate} 的日志是空的。`
      : zh`${candidate} 的日志止于任期 ${term} 的条目 ${index}。比较日志时，先看谁的末尾任期高；任期相同，再看谁的日志长。`,
  ignoresCandidate: (nodes, candidate) =>
    zh`Leader 可能还在运行，所以 ${nodeList(nodes)} 忽略了 ${candidate} 的投票请求。`,
  hasVotes: (node, tally) =>
    tally.old === undefined
      ? zh`${node} 需要 ${tally.need} 票，目前有 ${tally.nodes.length} 票。`
      : zh`${bothCounts(tally.old, tally)}已投票给 ${node}，而它需要两边都过半。`,
  wins: (node, tally, term, hasNoOp) =>
    zh`${node} ${votesWon(node, tally)}当选任期 ${term} 的 Leader${hasNoOp ? '，并追加一条 no-op' : ''}。`,
  whyNoOp: 'no-op 是空条目。提交它时，之前的 Leader 留下的条目也会一并提交。',
  loses: (node, term, refused) => zh`${nodeList(refused)} 拒绝投票，${node} 无法在任期 ${term} 当选。`,
  isDisrupted: (node, term, from) => zh`${from} 不在 ${node} 的投票成员中，但它的任期 ${term} 仍迫使 ${node} 退位。`,
  hearsOfTerm: (node, term, from) => zh`${node} 从 ${from} 得知任期已增大到 ${term}，于是退位。`,
  isInLaterTerm: (nodes, candidate, term) => zh`${nodeList(nodes)} 已经处于任期 ${term}，不愿投票给 ${candidate}。`,
  learnsTerm: (node, term, from) => zh`${node} 从 ${from} 的拒绝中得知任期 ${term}，并进入该任期。`,
  forgetsLeader: (leader) => zh`由于规则已关闭，它忘了自己收到过 Leader ${leader} 的消息。`,
  forgetsVote: (node, leader, votedFor) =>
    zh`${node} 收到 ${leader} 的消息，变回 Follower。由于规则已关闭，它忘了自己投票给过 ${votedFor}。`,
  dropsEntries: (node, term, from, to, writes) =>
    zh`${node} 得知任期已增大到 ${term}，于是退位，并丢弃自己的${withWrites(from, to, writes)}。`,
  lacksQuorum: (node, isJoint) => zh`${node} 太久没有${isJoint ? '同时' : ''}收到${quorum(isJoint)}的消息，于是退位。`,
  forces: (node, term) => zh`${node} 强制组建新集群。它是唯一的成员，并成为任期 ${term} 的 Leader。`,
  ignoresOldCluster: (nodes) => zh`${nodeList(nodes)} 忽略来自旧集群的消息。`,
  wasRemoved: (node) => zh`${node} 不再是成员，于是退位。`,
  redirects: (node, clients, leader) =>
    leader === null
      ? zh`${node} 告诉 ${nodeList(clients)}，自己不知道谁是 Leader。`
      : zh`${node} 不是 Leader，于是把 ${nodeList(clients)} 重定向到 ${leader}。`,

  appends: (node, described, recipients) =>
    zh`${node} 把 ${content(described)} 追加到日志，记为条目 ${described.entry.index}${andSends(recipients)}。`,
  appendsAll: (node, all, recipients) =>
    zh`${node} 把 ${writeList(all.map(content))} 追加到日志，记为${entries(all[0]!.entry.index, all.at(-1)!.entry.index)}${andSends(recipients)}。`,
  stores: (nodes, leader, from, to, last) => zh`${nodeList(nodes)} 保存了 ${leader} 发来的${range(from, to, last)}。`,
  storesResent: (nodes, leader, from, to, last) =>
    zh`${leader} 重发了 AppendEntries，这次 ${nodeList(nodes)} 保存了${range(from, to, last)}。`,
  alreadyHas: (node, leader, from, to, last, end) =>
    zh`${node} 已有 ${leader} 发来的${range(from, to, last)}${end > to ? `。没有冲突，所以它保留${range(to + 1, end, null)}` : '，所以日志保持不变'}。`,
  resends: (node, followers) => zh`${node} 没有收到 ${nodeList(followers)} 的确认，于是重发 AppendEntries。`,
  lacks: (nodes, leader, index) => zh`${nodeList(nodes)} 缺少条目 ${index}，${leader} 只好从日志中更早的位置开始发送。`,
  isStuck: (nodes, leader) => zh`${nodeList(nodes)} 缺少曾经确认过的条目，而 ${leader} 不会重发这些条目。`,
  differs: (nodes, leader, index) =>
    zh`双方的日志在条目 ${index} 处不一致，${nodeList(nodes)} 拒绝了 ${leader} 的 AppendEntries。`,
  replaces: (nodes, leader, from, to, lost, kept) =>
    from === to && lost.length === 1 && kept !== null
      ? zh`${nodeList(nodes)} 用 ${kept.command === null ? content(kept) : zh`${leader} 的 ${content(kept)}`} 覆盖了条目 ${from} 中的 ${commandText(lost[0]!)}。`
      : zh`${nodeList(nodes)} 的${withWrites(from, to, lost)} 与 ${leader} 的日志不一致，因此被删除。`,
  cutsAfterMessage: (nodes, leader, from, to, lost) =>
    zh`${leader} 的消息止于条目 ${from - 1}，由于规则已关闭，${nodeList(nodes)} 删除了${withWrites(from, to, lost)}。`,
  whyReplaces: (ownTerm, term) =>
    zh`原条目来自任期 ${ownTerm}，Leader 的条目来自任期 ${term}。Follower 总是以 Leader 的日志为准。`,
  commits: (node, tally, from, to, last, clients) =>
    zh`${tally.old === undefined ? nodeList(tally.nodes) : bothCounts(tally.old, tally)} 已${tally.old === undefined ? '' : '确认'}保存${range(to, to, last)}，${tally.old === undefined ? '' : '两边都已过半，'}于是 ${node} 提交${from < to ? entries(from, to) : '该条目'}${clients.length === 0 ? '' : zh`，并回复 ${nodeList(clients)}`}。`,
  commitsAll: (node, from, to, writes, clients) =>
    zh`多数派已保存${withWrites(from, to, writes)}，于是 ${node} 提交这些条目${clients.length === 0 ? '' : zh`，并回复 ${nodeList(clients)}`}。`,
  waitsForOwnTerm: (node, index, last, term) =>
    zh`多数派已保存${range(index, index, last)}，但它来自任期 ${term}，所以 ${node} 还不能提交。`,
  whyWaits: 'Leader 只对本任期的条目统计副本数，更早的条目随它们一并提交。',
  commitsOldTerm: (node, index, term) =>
    zh`条目 ${index} 来自任期 ${term}，但由于规则已关闭，${node} 仅凭副本数就提交了它。`,
  applies: (nodes, from, to) => zh`${nodeList(nodes)} 得知${entries(from, to)} 已提交。`,
  confirmsUnsynced: (nodes, index) => zh`由于规则已关闭，${nodeList(nodes)} 在条目 ${index} 刷盘之前就确认了它。`,
  recognisesDuplicate: (node, client) => zh`${node} 认出 ${client} 的请求是重复的，于是返回保存的结果，不再执行。`,
  executesAgain: (nodes, client, index) => zh`${nodeList(nodes)} 应用条目 ${index}，于是再次执行了 ${client} 的请求。`,
  takesSnapshot: (node, index) => zh`${node} 生成截至条目 ${index} 的快照，并压缩日志。`,
  sendsSnapshot: (node, to, index) => zh`${node} 已丢弃 ${to} 需要的条目，所以改发截至条目 ${index} 的快照。`,
  installsSnapshot: (nodes, from, index, lost) =>
    zh`${nodeList(nodes)} 安装 ${from} 的快照，其中涵盖截至条目 ${index} 的日志${lost.length === 0 ? '' : zh`，并丢弃 ${shortList(lost.map(commandText))}`}。`,

  trustsLease: (node) => zh`按 ${node} 自己的时钟，租约仍然有效，所以它准备不经确认就处理读请求。`,
  readsAlone: (node) => zh`${node} 在自己的成员配置中单独构成多数派，所以无需确认就能处理读请求。`,
  checksLeadership: (node) => zh`处理读请求之前，${node} 先向 Follower 确认自己是否仍是 Leader。`,
  leadershipConfirmed: (node, isJoint) => zh`${quorum(isJoint)}确认 ${node} 仍是 Leader，它可以处理读请求了。`,
  readsByLease: (node) => zh`按 ${node} 自己的时钟，租约仍然有效，所以它不经确认就处理了读请求。`,
  readsLocally: (node, client) => zh`${node} 没有询问其他节点，直接用本地状态处理 ${client} 的读请求。`,
  beginsCatchUp: (node, added) => zh`${node} 开始把日志复制给 ${nodeList(added)}，新节点追上之后才能成为投票成员。`,
  doesNotAdd: (node, added, behind) =>
    zh`${nodeList(behind)} 没有及时追上日志，所以 ${node} 不添加 ${nodeList(added)}。`,
  postponesChange: (node, client) => zh`${node} 还没有提交本任期的条目，所以暂时拒绝 ${client} 的成员变更。`,
  isTransferring: (node, client, to) =>
    zh`${node} 正在把 Leader 身份转移给 ${to ?? 'Follower'}，所以拒绝了 ${client} 的请求。`,
  stopsAfterTransfer: (node, leader) => zh`${node} 收到新 Leader ${leader} 的消息，随即停机。`,
  seeksSuccessor: (node) => zh`${node} 停止接受写入，并发出一个 no-op。最先存下它的投票成员将接任。`,
  logsTransfer: (node, to) => zh`${node} 停止接受写入，并在日志中记下把 Leader 身份转移给 ${to} 的请求。`,
  beginsTransfer: (node, to) => zh`${node} 停止接受写入，开始把 Leader 身份转移给 ${to}。`,

  chapters: {
    beforeCrash: '集群选出 Leader，并提交一次写入。',
    crash: 'Leader 崩溃。',
    newLeader: '旧 Leader 不在，新 Leader 照常接受写入。',
    rejoin: '旧 Leader 回归。',
    question: 'x = 2 还可能丢失吗？',
    a: '(a) n1 是任期 2 的 Leader。出现网络分区，它的条目 x = 2 只复制到了 n2。',
    b: '(b) n1 崩溃。n5 在任期 3 当选，但还没来得及复制条目 x = 3 就被隔离了。',
    c: '(c) n5 崩溃。n1 在任期 4 当选，把 x = 2 复制到了多数派，但还没来得及复制 x = 4 就被隔离了。',
    d: '(d) n1 崩溃。n5 仍能当选，并覆盖了 x = 2，尽管多数派已经保存过它。',
    e: '(e) 安全的结局（论文中以 n1 为例）：Leader 在崩溃之前复制了本任期的条目。',
  },
});
