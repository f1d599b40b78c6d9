import type { NodeId } from '#model/protocol.ts';
import { translate } from '#model/translation.ts';
import type { Proposal, Value } from '#protocols/paxos/node/state.ts';
import type { paxosStoryStrings, PrepareCause } from '#protocols/paxos/strings/en-story.ts';
import { ballotLabel, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { ballot, didNotWait, PHASE_NAMES, WHY_BALLOT } from '#translations/zh-Hans/protocols/shared/kit/zh-ballots.ts';
import { nodeList, withSelf } from '#translations/zh-Hans/zh-phrases.ts';
import { quoteChinese, zh } from '#translations/zh-Hans/zh-text.ts';

type Nodes = readonly NodeId[];
type Report = Proposal & { readonly by: NodeId };

const quorum = (isMajority: boolean): string => (isMajority ? '多数派' : '一个 Quorum');
const ofAcceptors = (isMajority: boolean): string => (isMajority ? '过半数的 Acceptor' : '一个 Quorum');
const proposal = ({ ballot: number, value }: Proposal): string => zh`${ballot(number)} 的提案 ${quoteChinese(value)}`;
const higherBallot = (promised: Ballot | null): string => (promised === null ? '更大的编号' : ballotLabel(promised));
const thenWaits = (waits: boolean): string => (waits ? '，等一会儿再重试' : '');
const isGenerated = (value: Value): boolean => /^c\d+\.\d+$/.test(value);
const learns = (isSound: boolean): string => (isSound ? '获知' : '认定');

const MOST_VOTES = 4;

function reports(nodes: Nodes, votes: readonly Report[]): string {
  const values = [...new Set(votes.map(({ value }) => value))];
  const votersFor = (value: Value): Nodes => votes.filter((vote) => vote.value === value).map(({ by }) => by);
  if (values.length === 0) return nodes.length === 1 ? '，此前没有接受过任何值' : '，此前都没有接受过任何值';
  if (values.length === 1 && new Set(votersFor(values[0]!)).size === nodes.length)
    return zh`，并报告自己接受过 ${quoteChinese(values[0]!)}`;
  if (values.length === 1) return zh`。${nodeList(votersFor(values[0]!))} 报告自己接受过 ${quoteChinese(values[0]!)}`;
  const listed = votes.toSorted((a, b) => b.ballot - a.ballot).slice(0, MOST_VOTES);
  return zh`。${listed.length < votes.length ? '编号最大的几次' : '报告的'}投票是 ${listed.map((vote) => zh`${ballotLabel(vote.ballot)} 的 ${quoteChinese(vote.value)}（${vote.by}）`).join('、')}`;
}

function prepares(node: NodeId, number: Ballot, cause: PrepareCause): string {
  const starts = zh`用${ballot(number)} 向 Acceptor 请求承诺`;
  switch (cause.kind) {
    case 'request':
      return zh`${cause.client} ${cause.value === null ? '想知道选定了什么值' : zh`想提议 ${quoteChinese(cause.value)}`}，于是 ${node} ${starts}。`;
    case 'preempted':
      return zh`${node} 得知有更大的${ballot(cause.higher)}，立即改用 ${ballotLabel(number)} 重新开始。`;
    case 'no-leader':
      return zh`${node} 收不到 Leader 的消息，于是自己接任，启用${ballot(number)}。`;
    case 'retry':
      return zh`${node} 再次尝试，${starts}。`;
  }
}

export const table = translate<typeof paxosStoryStrings>('paxosStory', {
  names: {
    ...PHASE_NAMES,
    noQuorum: '未达到 Quorum',
    nothingAccepted: '第一阶段完成',
    timeout: '超时',
    query: '查询',
    read: '读取',
    takeover: '新 Leader',
    stepDown: '退位',
    redirect: '重定向',
    reply: '响应',
  },
  proposer: (number) => zh`${ballot(number)} 的 Proposer`,

  prepares,
  whyBallot: WHY_BALLOT,
  promises: (nodes, number, votes) =>
    zh`${nodeList(nodes)} 承诺拒绝小于 ${ballotLabel(number)} 的编号${reports(nodes, votes)}。`,
  repeatsPromise: (nodes, number, votes) =>
    zh`${nodeList(nodes)} 再次收到请求，重申对${ballot(number)} 的承诺${reports(nodes, votes)}。`,
  whyPromises: 'Acceptor 承诺时会报告最近一次的投票，这样 Proposer 就不会漏掉可能已被选定的值。',
  refusesPrepare: (nodes, number, promised, responds) =>
    zh`${nodeList(nodes)} 已承诺 ${higherBallot(promised)}，因此${responds ? '拒绝' : '忽略'}${ballot(number)}。`,
  lacksPromises: (node, promises) => zh`${node} 目前只有 ${withSelf(promises, node)} 的承诺，还不够。`,
  findsNothing: (node, promises) =>
    zh`${node} 得到了 ${withSelf(promises, node)} 的承诺。承诺中没有报告任何值，它自己也没有值要提议。`,
  readsUnfinished: (node, client, value) =>
    zh`由于规则已关闭，${node} 只完成第一阶段，就向 ${client} 返回 ${value === null ? '空值' : quoteChinese(value)}。`,

  countsStalePromise: (node, from, old, own) =>
    zh`由于规则已关闭，${node} 把 ${from} 对${ballot(old)} 的承诺算到了 ${ballotLabel(own)} 上。`,
  proposesFreely: (node, promises, value, omitsVote) =>
    zh`${node} 得到了 ${withSelf(promises, node)} 的承诺。${omitsVote ? '这个 Quorum ' : '承诺中'}没有报告任何值，于是它提议 ${quoteChinese(value)}。`,
  didNotWait: (node, voters, value) => didNotWait(node, voters, quoteChinese(value)),
  whyFree: '如果一个 Quorum 中的 Acceptor 都没接受过任何值，更小的编号下就不可能有值已被选定。',
  adopts: (node, promises, { ballot: number, value }, own) =>
    zh`在 ${nodeList(promises)} 的承诺中，${quoteChinese(value)} 的编号最大（${ballotLabel(number)}），所以 ${node} 必须提议 ${quoteChinese(value)}${own === null || own === value ? '' : zh`，而不是 ${quoteChinese(own)}`}。`,
  breaksTie: (node, promises, { ballot: number, value }, tied) =>
    zh`在 ${nodeList(promises)} 的承诺中，${tied.map(quoteChinese).join('、')} 的编号相同（${ballotLabel(number)}）。${node} 提议最先收到的 ${quoteChinese(value)}。`,
  whyAdopts: (from, vote) =>
    zh`${from} 接受过${proposal(vote)}。如果已经有值被选定，那一定就是它。尚未送达的承诺不算在内。`,
  ignoresReport: (node, from, reported, value) =>
    zh`由于规则已关闭，尽管 ${from === node ? '自己' : from} 接受过 ${quoteChinese(reported)}，${node} 还是提议了 ${quoteChinese(value)}。`,
  adoptsOlder: (node, older, newer) =>
    zh`由于规则已关闭，${node} 沿用了${ballot(older.ballot)} 的 ${quoteChinese(older.value)}，而不是更大的${ballot(newer.ballot)} 的 ${quoteChinese(newer.value)}。`,
  proposesAgain: (node, second) =>
    zh`由于规则已关闭，${node} 又用${ballot(second.ballot)} 提议了 ${quoteChinese(second.value)}。`,

  accepts: (nodes, vote, isChosen, isMajority) =>
    zh`${nodeList(nodes)} 接受${proposal(vote)}。${isChosen ? zh`${quoteChinese(vote.value)} 得到${quorum(isMajority)}的支持，因此被选定。` : ''}`,
  acceptsLate: (nodes, vote) => zh`${nodeList(nodes)} 接受${proposal(vote)}。该值此前已被选定，所以结果不变。`,
  whyAccepts: (isMajority) =>
    zh`只要${quorum(isMajority)}在同一编号下接受了某个值，这个值就已被选定，哪怕还没有节点知道。`,
  acceptsAgain: (nodes, vote) => zh`${nodeList(nodes)} 确认已接受${proposal(vote)}。`,
  breaksPromise: (nodes, vote, promised) =>
    zh`由于规则已关闭，${nodeList(nodes)} 虽然已承诺 ${higherBallot(promised)}，却仍然接受${proposal(vote)}。`,
  refusesAccept: (nodes, vote, promised) =>
    zh`${nodeList(nodes)} 已承诺 ${higherBallot(promised)}，因此拒绝${proposal(vote)}。`,

  counts: (node, accepts, value, isSound) =>
    zh`${node} 得到 ${withSelf(accepts, node)} 的选票，${learns(isSound)} ${quoteChinese(value)} 已被选定。`,
  eachCounts: (nodes, value, isMajority, isSound) =>
    zh`${nodeList(nodes)} 各自收齐${quorum(isMajority)}的选票，${learns(isSound)} ${quoteChinese(value)} 已被选定。`,
  hearsOfChoice: (nodes, from, value, isSound) =>
    isSound
      ? zh`${nodeList(nodes)} 从 ${from} 那里获知 ${quoteChinese(value)} 已被选定。`
      : zh`${nodeList(nodes)} 收到 ${from} 的通知，称 ${quoteChinese(value)} 已被选定。`,
  mixesBallots: (nodes, value) =>
    zh`由于规则已关闭，${nodeList(nodes)} 把不同编号的选票加在一起，认定 ${quoteChinese(value)} 已被选定。`,
  repeatsVote: (nodes, vote) => zh`收到 Learner 的查询后，${nodeList(nodes)} 报告自己接受过${proposal(vote)}。`,

  abandons: (node, own, higher, waits) =>
    zh`${node} 得知有更大的${ballot(higher)}，于是放弃 ${ballotLabel(own)}${thenWaits(waits)}。`,
  timesOut: (node, own, waits) => zh`${node} 没能及时收到足够的响应，于是放弃${ballot(own)}${thenWaits(waits)}。`,
  whyBacksOff: '等待时间是随机的，而且随失败次数增长，好让其中一个 Proposer 来得及完成。',
  resends: (node, phase, to) =>
    zh`${node} 得到的${phase === 1 ? '承诺' : '选票'}还不够${to.length === 0 ? '' : zh`，于是再次向 ${nodeList(to)} 发出请求`}。`,

  takesOver: (node) => zh`${node} 收不到 Leader 的消息，于是自己担任主 Proposer。`,
  yields: (node, leader) => zh`${node} 收到 ${leader} 的消息，发现对方的编号更大，于是不再担任 Leader。`,
  redirects: (nodes, client, to) =>
    to === null
      ? zh`${nodeList(nodes)} 回复 ${client}：不知道谁是 Leader。`
      : zh`${nodeList(nodes)} 无权提议，把 ${client} 重定向到 ${to}。`,
  forwards: (nodes, client, to) => zh`${nodeList(nodes)} 无权提议，把 ${client} 的请求转发给 ${to}。`,
  receives(client, wanted, result) {
    if (wanted === null) return zh`${client} 的读请求返回 ${result ?? '空值'}。`;
    if (wanted === result) return zh`${client} 收到结果：${result}。`;
    return zh`${client} 提议的是 ${isGenerated(wanted) ? '另一个值' : wanted}，收到的结果却是 ${result}。`;
  },

  outlook: {
    noneRunning: '没有节点在运行。',
    noProposer: '没有 Proposer 在运行，无法发起新的提案。',
    staysChosen: (value, isMajority) =>
      zh`${quorum(isMajority)}已经接受 ${quoteChinese(value)}，今后不可能再选定其他值。`,
    canSucceed: (nodes, chosen, isMajority) =>
      zh`${nodes === null ? '运行中的 Proposer 都' : nodeList(nodes)}能连上${ofAcceptors(isMajority)}，所以${chosen === null ? '提案可以成功' : zh`发起新提案时会得知 ${quoteChinese(chosen)} 这个值`}。`,
    mayDuel: (nodes, isMajority) =>
      zh`${nodeList(nodes)} 能联系到 Acceptor 的 ${isMajority ? '多数派' : 'Quorum'}，但没有退避，竞争的 Proposer 可能一直互相抢占。`,
    cannotSucceed: (nodes, isMajority) =>
      nodes === null
        ? zh`没有 Proposer 能连上${ofAcceptors(isMajority)}，新的提案都无法成功。`
        : zh`${nodeList(nodes)} 连不上${ofAcceptors(isMajority)}，因此完成不了新的提案。`,
  },

  chapters: {
    firstProposer: 'n1、n2 是 Proposer，n3、n4、n5 是 Acceptor。n1 先开始。',
    crash: 'n1 还没收到选票就崩溃了，所以没有节点知道 tea 已被选定。',
    secondProposer: 'n2 对 tea 一无所知，想让 cake 被选定。',
    firstClient: '第一个客户端再次发出请求。',
    rivals: '两个 Proposer 互相竞争，被拒绝后谁也不等待。',
    secondFails: 'n2 的提案也以同样的方式失败。',
    forever: '同样的步骤不断重复，编号越来越大。如果每次被拒绝后随机等一会儿，互相抢占就会结束。',
  },
});
