import type { NodeId } from '#model/protocol.ts';
import { translate, type Translated } from '#model/translation.ts';
import type { Named } from '#protocols/shared/transactions/strings/en-story.ts';
import type { TwoPhaseStoryStrings, twoPhaseStoryStrings } from '#protocols/two-phase/strings/en-story.ts';
import { ballot, PHASE_NAMES } from '#translations/zh-Hans/protocols/shared/kit/zh-ballots.ts';
import { DECISIONS, DONE } from '#translations/zh-Hans/protocols/shared/transactions/zh-phrases.ts';
import { keyList, mention, the, withCommand } from '#translations/zh-Hans/protocols/shared/transactions/zh-story.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const AWAITED = {
  work: (named: Named) => zh`执行完${mention('', named, '中的')}操作`,
  vote: (named: Named) => zh`${mention('对', named)}投票`,
  ack: (named: Named) => zh`确认${mention('对', named, '的')}决定`,
};

const stayLocked = (keys: readonly string[]): string => (keys.length === 0 ? '' : zh`${keyList(keys)} 会一直锁着。`);

const decides = (node: NodeId, decision: 'commit' | 'abort', named: Named): string =>
  zh`${node} 决定${DECISIONS[decision]}${mention('', named)}`;

const paxos = {
  acceptsVotes: (nodes, named) => zh`${nodeList(nodes)} 作为 Acceptor，已接受每个参与者${mention('对', named)}投的票。`,
  decidesCommit: (node, named, acceptors) =>
    zh`${nodeList(acceptors)} 已接受每个参与者的投票，其中没有反对票，于是 ${decides(node, 'commit', named)}。`,
  breaksPromise: (nodes, from) =>
    zh`由于规则已关闭，${nodeList(nodes)} 虽已承诺更大的编号，仍接受了 ${from} 迟到的投票。`,
  refusesVote: (nodes, from) => zh`接管已经开始，所以 ${nodeList(nodes)} 拒绝了 ${from} 的投票。`,
  inquires: (nodes, named, asked) =>
    zh`${nodeList(nodes)} 不知道${mention('', named, '的')}结果，于是询问 ${nodes.length === 1 && nodes[0] === asked ? '本节点上的 Acceptor' : asked}。`,
  takesOver: (node, named, number) =>
    zh`${node} 启用${ballot(number)}，询问 Acceptor ${mention('在', named, '中')}接受过哪些投票。`,
  promises: (nodes, number) => zh`${nodeList(nodes)} 承诺${ballot(number)}，并报告已接受的投票。`,
  refuses: (nodes, number) => zh`${nodeList(nodes)} 已承诺过相同或更大的编号，所以拒绝${ballot(number)}。`,
  proposesVotes: (node, unreported) =>
    unreported.length === 0
      ? zh`收到的承诺里有每个参与者的投票，于是 ${node} 重新提议这些投票。`
      : zh`收到的承诺里都没有 ${nodeList(unreported)} 的投票，于是 ${node} 提议按反对票处理。`,
  proposesBlindly: (node) => zh`由于规则已关闭，${node} 无视 Acceptor 报告的投票，提议全部按反对票处理。`,
  accepts: (nodes, number) => zh`${nodeList(nodes)} 接受以${ballot(number)} 提议的投票。`,
  concludes: (node, named, no) =>
    no.length === 0
      ? zh`每个参与者的赞成票都已被多数派 Acceptor 接受，于是 ${decides(node, 'commit', named)}。`
      : zh`Acceptor 接受了记在 ${nodeList(no)} 名下的反对票，于是 ${decides(node, 'abort', named)}。`,
} satisfies Translated<TwoPhaseStoryStrings['paxos']>;

const outlook = {
  willAbort: (coordinator, named, silent) =>
    zh`${coordinator} 收不到 ${nodeList(silent)} 的投票，所以会中止${the(named)}。`,
  blocked: (nodes, named, keys) =>
    zh`${nodeList(nodes)} ${mention('对', named)}投了赞成票，又无法得知结果，因此陷入阻塞。${stayLocked(keys)}`,
  willRecover: (nodes, named) => zh`${nodeList(nodes)} ${mention('对', named)}投的赞成票已落盘，重启后会去询问结果。`,
  canLearn: (nodes, named, source) =>
    zh`${nodeList(nodes)} 处于存疑状态，但${source === null ? '仍然' : ''}可以${source === null || nodes.includes(source) ? '' : zh`从 ${source}`}得知${mention('', named, '的')}结果。`,
  willGiveUp: (nodes, named) => zh`${nodeList(nodes)} 还没有投票，所以超时后可以安全地中止${the(named)}。`,
  prepareInFlight: (nodes) => zh`发给 ${nodeList(nodes)} 的 Prepare 已在传输中。参与者一旦投了赞成票，就必须等待决定。`,
} satisfies Translated<TwoPhaseStoryStrings['outlook']>;

export const table = translate<typeof twoPhaseStoryStrings>('twoPhaseStory', {
  names: {
    work: '执行操作',
    workDone: '执行完毕',
    prepare: '准备（第一阶段）',
    vote: '投票',
    waiting: '等待',
    deadlock: '死锁',
    duplicate: '重复的投票',
    lateVote: '迟到的投票',
    timeout: '超时',
    decision: { commit: '提交（第二阶段）', abort: '中止（第二阶段）' },
    outcome: DONE,
    resend: '重发',
    end: '结束',
    inquiry: '询问结果',
    inquiryReply: '回复询问',
    presumption: '推定的结果',
    peerReply: '协作终止',
    blocked: '阻塞',
    voteNo: '运维命令',
    heuristic: '启发式决定',
    retry: '重复的请求',
    paxos: { ...PHASE_NAMES, takeover: '接管（1a）' },
  },

  begins: (node, client, command, participants) =>
    zh`${node} 把 ${withCommand(client, command)}${participants.length === 1 ? '交给' : '拆分给'} ${nodeList(participants)}。`,
  works: (nodes, named, keys) =>
    zh`${nodeList(nodes)} 锁住 ${keyList(keys)}，算出${mention('', named, '中')}${new Set(nodes).size === 1 ? '自己' : '各自'}那部分的结果，但暂不修改数据。`,
  waitsFor: (node, named, what, missing) => zh`${node} 还在等 ${nodeList(missing)} ${AWAITED[what](named)}。`,
  asksForVotes: (node, named, participants) =>
    zh`${node} 询问 ${nodeList(participants)} 能否提交${mention('', named)}。`,
  whyCollects: '在推定提交下，没有记录就表示提交，所以协调者要先把参与者名单刷盘。',
  whyPaxos: '在 Paxos Commit 中，投票发给一组 Acceptor，这样即使协调者出现故障，投票也不会丢失。',
  votesYes: (nodes, named, isSynced) =>
    isSynced
      ? zh`${nodeList(nodes)} 把${new Set(nodes).size === 1 ? '自己' : '各自'}的那部分刷盘，然后${mention('对', named)}投赞成票。`
      : zh`由于规则已关闭，${nodeList(nodes)} 没有刷盘就${mention('对', named)}投了赞成票。`,
  whyVotesYes: '赞成票一经投出就不能反悔：参与者即使中途崩溃，恢复后也必须能够提交，而且不能再自行中止。',
  votesReadOnly: (nodes, named) => zh`${nodeList(nodes)} 没有要写入的内容，于是${mention('对', named)}投只读票。`,
  willVoteNo: (nodes) => zh`${nodeList(nodes)} 接到命令：收到下一个 Prepare 时投反对票。`,
  hasVotedYes: (node) => zh`${node} 已投赞成票，不能反悔。`,
  hasNoVote: (node) => zh`${node} 不是参与者，没有投票权。`,
  votesNoAsTold: (nodes, named) => zh`${nodeList(nodes)} 投反对票，并中止${the(named)}。`,
  givesUp: (nodes, named) => zh`${nodeList(nodes)} 没有按时收到投票请求，于是自行中止${the(named)}。`,
  refusesPrepare: (nodes, named, isUnknown) =>
    zh`${nodeList(nodes)} ${isUnknown ? zh`没有${the(named)}的记录` : zh`已经中止了${the(named)}`}，于是投反对票。`,
  votesNoAfterRestart: (nodes, named) => zh`${nodeList(nodes)} ${mention('对', named)}投反对票，因为崩溃曾使锁被释放。`,
  preparesUnknown: (nodes, named) =>
    zh`由于规则已关闭，${nodeList(nodes)} 虽然没有可以提交的操作，却${mention('对', named)}投了赞成票。`,
  ignoresDuplicate: (node, voters) => zh`${node} 已经计入 ${nodeList(voters)} 的投票，所以忽略重复的消息。`,
  ignoresLateVote: (node, voters) => zh`${node} 忽略 ${nodeList(voters)} 迟到的投票。`,

  decidesCommit(node, named, yes, readOnly, isSynced) {
    if (yes.length === 0)
      return zh`${nodeList(readOnly)} 只读取了数据，所以 ${node} 直接提交${the(named)}，不需要第二阶段。`;
    const votes = zh`${nodeList(yes)} 投了赞成票${readOnly.length === 0 ? '' : zh`，${nodeList(readOnly)} 只读取了数据`}`;
    return zh`${votes}，于是 ${decides(node, 'commit', named)}，${isSynced ? '把决定刷盘后' : '并'}通知参与者。`;
  },
  whyCommitPoint: '从这条记录在协调者上落盘的那一刻起，事务就算提交了。',
  commitsWithout: (node, named, missing) =>
    zh`由于规则已关闭，${node} 没有得到 ${nodeList(missing)} 的赞成票就决定提交${mention('', named)}。`,
  countsTwice: (voters) => zh`它重复计入了 ${nodeList(voters)} 的投票。`,
  syncsParticipants: '它先把参与者名单刷盘。',
  presumesCommit: '它不需要确认，因为没有记录就表示提交。',
  presumesAbort: '它不把决定写入日志，也不需要确认，因为没有记录就表示中止。',
  presumesNothing: '和提交时一样，它把决定刷盘。',
  changesItsMind: (node, named, from) =>
    zh`${node} 本已中止${the(named)}，但由于规则已关闭，它计入 ${from} 迟到的投票，改为提交。`,
  abortsAfterNo: (node, named, voter) => zh`${voter} 投了反对票，于是 ${decides(node, 'abort', named)}。`,
  abortsAfterTimeout: (node, named, missing, isWorking) =>
    zh`${node} ${missing.length === 0 ? '等待超时' : zh`没有按时收到 ${nodeList(missing)} 的${isWorking ? '响应' : '投票'}`}，于是决定中止${mention('', named)}。`,
  whyMayAbort: '只要还没有决定提交，协调者随时中止都是安全的。',
  applies(nodes, named, decision, source, hadLocks) {
    const action = zh`${DECISIONS[decision]}${named.isOnly && named.isLatest ? '事务' : the(named)}`;
    if (source !== null) return zh`${nodeList(nodes)} 从 ${source} 得知结果，随即${action}。`;
    return zh`${nodeList(nodes)} ${action}${hadLocks ? '并释放锁' : ''}。`;
  },
  resends: (node, named, decision, to) =>
    zh`${node} 还没有收到 ${nodeList(to)} 的确认，于是${mention('为', named)}重发${DECISIONS[decision]}决定。`,
  forgets: (node, named, from) => zh`${nodeList(from)} 已确认收到决定，所以 ${node} 不必再为${the(named)}保留记录。`,
  forgetsEarly: (node, named, missing) =>
    zh`由于规则已关闭，${node} 不等 ${nodeList(missing)} 确认，就不再为${the(named)}保留记录。`,

  inquires(nodes, named, coordinator, peers) {
    const others = peers.filter((peer) => !nodes.includes(peer) && peer !== coordinator);
    const eachOther = peers.some((peer) => nodes.includes(peer)) ? '，同时也互相询问' : '';
    return zh`${nodeList(nodes)} ${mention('对', named)}投了赞成票，不能自行决定，于是询问 ${list([coordinator, ...new Set(others)])}${eachOther}。`;
  },
  deadlock: '这些事务互相等待，形成了死锁。',
  ignoresWork: (nodes) => zh`${nodeList(nodes)} 已经结束过标识相同的事务，所以不再执行。`,
  hasNothingToCommit: (nodes, named) =>
    zh`${nodeList(nodes)} 没有${the(named)}的记录，收到提交的决定后什么也没有应用。`,
  takesNoLocks: '由于规则已关闭，它没有加锁。',
  keepsWaiting: (nodes, named) =>
    zh`由于规则已关闭，${nodeList(nodes)} 只是等待${mention('', named, '的')}结果，不去询问。`,
  abortsAlone: (nodes, named) => zh`由于规则已关闭，${nodeList(nodes)} 虽然投了赞成票，却自行中止了${the(named)}。`,
  tells: (nodes, askers, named, decision) =>
    zh`${nodeList(nodes)} 告诉 ${nodeList(askers)}：${the(named)}${DONE[decision]}。`,
  hasNotDecided: (node, askers, named) =>
    zh`${node} 还没有${mention('对', named)}做出决定，所以无法把结果告诉 ${nodeList(askers)}。`,
  answersFromLog: (node, askers) => zh`由于规则已关闭，${node} 还在收集投票，就通知 ${nodeList(askers)} 中止。`,
  presumes: (node, askers, named, decision) =>
    zh`${node} 在未结束的记录中找不到${the(named)}，于是通知 ${nodeList(askers)} ${DECISIONS[decision]}。`,
  whyPresumes: {
    abort: '提交的决定会一直留在磁盘上，直到每个参与者都已确认，所以没有记录就表示中止。',
    commit: '在推定提交下，事务的记录会一直留在磁盘上，直到事务提交，或者所有参与者都确认了中止。',
  },
  hasNotVoted: (nodes, askers, named, aborts) =>
    zh`${nodeList(nodes)} 还没有${mention('对', named)}投票，于是通知 ${nodeList(askers)} 中止。${aborts ? '' : zh`由于规则已关闭，${nodeList(nodes)} 之后仍可以投赞成票。`}`,
  votesNoWhenAsked: (nodes, askers, named) =>
    zh`${nodeList(nodes)} 还没有${mention('对', named)}投票，于是投反对票，并通知 ${nodeList(askers)} 中止。`,
  cannotTell: (nodes) => zh`${nodeList(nodes)} 不知道结果。`,
  inDoubtToo: (nodes) => zh`${nodeList(nodes)} 处于存疑状态，帮不上忙。`,
  blocked: (nodes, named, keys) =>
    zh`${nodeList(nodes)} 能联系上的节点都不知道${mention('', named) && zh`${the(named)}是什么`}结果。${stayLocked(keys)}`,
  whyBlocked: '协调者失联之前，可能已决定提交，也可能已决定中止，所以怎么猜都可能与它的决定相反。',
  repeatsOutcome: (node, client) => zh`${node} 发现 ${client} 的请求已经处理过，于是再次回复结果。`,
  lostInCrash: (node, client) => zh`${client} 再次发来请求。${node} 没来得及提交事务就崩溃了，所以回复事务已中止。`,

  guesses: (node, named, decision) =>
    zh`运维人员在不知道结果的情况下，让 ${node} ${DECISIONS[decision]}${the(named)}。`,
  nothingToGuess: (node) => zh`${node} 上没有这样的存疑事务，所以拒绝了运维人员的命令。`,
  checksGuess: (nodes, coordinator) => zh`${nodeList(nodes)} 向 ${coordinator} 询问实际结果，以核对运维人员是否猜对。`,
  guessed: (nodes, guess, outcome) =>
    zh`${nodeList(nodes)} 得知实际结果是${DECISIONS[outcome]}，可见运维人员${guess === outcome ? '猜对了' : '猜错了'}。`,

  paxos,
  outlook,
  chapters: {
    allVoteYes: '第一阶段很顺利，三个参与者都投了赞成票。',
    participantCrashes: '一个参与者投票后崩溃，其他节点照常继续。',
    participantReturns: '这个参与者恢复后，兑现了投赞成票时的承诺。',
    coordinatorCrashes: '投票还没送达，协调者就崩溃了。',
    coordinatorReturns: '直到协调者恢复，参与者才结束等待。',
  },
});
