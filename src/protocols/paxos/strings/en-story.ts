/** The English sentences of Paxos's rounds. The table that uses them is in `story/`. */
import { joinList } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList, withSelf } from '#model/strings/en-phrases.ts';
import type { Phase } from '#protocols/paxos/node/roles.ts';
import type { Proposal, Value } from '#protocols/paxos/node/state.ts';
import { ballotLabel, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { ballot, didNotWait, PHASE_NAMES, WHY_BALLOT } from '#protocols/shared/kit/strings/en-ballots.ts';

type Nodes = readonly NodeId[];
type Report = Proposal & { readonly by: NodeId };

/** Why a proposer starts a ballot. The `value` of a read is null. */
export type PrepareCause =
  | { readonly kind: 'request'; readonly client: NodeId; readonly value: Value | null }
  | { readonly kind: 'preempted'; readonly higher: Ballot }
  | { readonly kind: 'no-leader' | 'retry' };

const quorum = (isMajority: boolean): string => (isMajority ? 'a majority' : 'a quorum');
const ofAcceptors = (isMajority: boolean): string => (isMajority ? 'a majority of the acceptors' : 'a quorum');
const proposal = ({ ballot: number, value }: Proposal): string => `${value} in ${ballot(number)}`;
const higherBallot = (promised: Ballot | null): string =>
  promised === null ? 'higher ballots' : ballotLabel(promised);
const thenWaits = (waits: boolean): string => (waits ? ' and waits before it tries again' : '');

/** A workload's values, such as `c1.3`, mean nothing to the reader. */
const isGenerated = (value: Value): boolean => /^c\d+\.\d+$/.test(value);

/** With a rule off, what a learner concludes may be wrong. */
const learns = (count: number, isSound: boolean): string =>
  `${isSound ? 'learn' : 'conclude'}${count === 1 ? 's' : ''}`;

const MOST_VOTES = 4;

function reports(nodes: Nodes, votes: readonly Report[]): string {
  const values = [...new Set(votes.map(({ value }) => value))];
  const votersFor = (value: Value): Nodes => votes.filter((vote) => vote.value === value).map(({ by }) => by);
  if (values.length === 0) return `, and ${nodes.length === 1 ? 'has' : 'have'} accepted nothing yet`;
  if (values.length === 1 && new Set(votersFor(values[0]!)).size === nodes.length)
    return `, and ${nodes.length === 1 ? 'reports' : 'report'} having accepted ${values[0]}`;
  if (values.length === 1) return `. ${does(votersFor(values[0]!), 'reports', 'report')} having accepted ${values[0]}`;
  const listed = votes.toSorted((a, b) => b.ballot - a.ballot).slice(0, MOST_VOTES);
  return `. Their ${listed.length < votes.length ? 'highest ' : ''}votes are ${joinList(listed.map((vote) => `${vote.value} in ${ballotLabel(vote.ballot)} (${vote.by})`))}`;
}

function prepares(node: NodeId, number: Ballot, cause: PrepareCause): string {
  const starts = `starts ${ballot(number)} and asks the acceptors for promises`;
  switch (cause.kind) {
    case 'request':
      return `${cause.client} ${cause.value === null ? 'asks what is chosen' : `wants ${cause.value}`}, so ${node} ${starts}.`;
    case 'preempted':
      return `${node} hears of the higher ${ballot(cause.higher)}, and at once starts over with ${ballotLabel(number)}.`;
    case 'no-leader':
      return `${node} hears from no leader, so it takes over and starts ${ballot(number)}.`;
    case 'retry':
      return `${node} tries again: it ${starts}.`;
  }
}

const en = {
  names: {
    ...PHASE_NAMES,
    noQuorum: 'No quorum yet',
    nothingAccepted: 'Phase 1 complete',
    timeout: 'Timeout',
    query: 'Query',
    read: 'Read',
    takeover: 'New leader',
    stepDown: 'Step down',
    redirect: 'Redirect',
    reply: 'Reply',
  },
  proposer: (number: Ballot) => `the proposer of ${ballot(number)}`,

  prepares,
  whyBallot: WHY_BALLOT,
  promises: (nodes: Nodes, number: Ballot, votes: readonly Report[]) =>
    `${does(nodes, 'promises', 'promise')} to reject ballots below ${ballotLabel(number)}${reports(nodes, votes)}.`,
  repeatsPromise: (nodes: Nodes, number: Ballot, votes: readonly Report[]) =>
    `Asked again, ${does(nodes, 'repeats its', 'repeat their')} promise for ${ballot(number)}${reports(nodes, votes)}.`,
  whyPromises: 'A promise reports the acceptor’s latest vote, so that the proposer finds any value that may be chosen.',
  /** `promised` is null if they have promised different ballots. */
  refusesPrepare: (nodes: Nodes, number: Ballot, promised: Ballot | null, responds: boolean) =>
    `${responds ? does(nodes, 'rejects', 'reject') : does(nodes, 'ignores', 'ignore')} ${ballot(number)}, having promised ${higherBallot(promised)}.`,
  lacksPromises: (node: NodeId, promises: Nodes) =>
    `So far, ${node} has ${promises.length === 1 ? 'a promise' : 'promises'} only from ${withSelf(promises, node)}, which is not enough.`,
  findsNothing: (node: NodeId, promises: Nodes) =>
    `${node} has promises from ${withSelf(promises, node)}. They report no value, and it has none to propose.`,
  readsUnfinished: (node: NodeId, client: NodeId, value: Value | null) =>
    `With the rule off, ${node} returns ${value ?? 'no value'} to ${client} after phase 1 alone.`,

  countsStalePromise: (node: NodeId, from: NodeId, old: Ballot, own: Ballot) =>
    `With the rule off, ${node} counts ${from}’s promise for ${ballot(old)} towards ${ballotLabel(own)}.`,
  /** `omitsVote` is true if an acceptor outside this quorum has reported a value. */
  proposesFreely: (node: NodeId, promises: Nodes, value: Value, omitsVote: boolean) =>
    `${node} has ${promises.length === 1 ? 'a promise' : 'promises'} from ${withSelf(promises, node)}. ${omitsVote ? 'That quorum reports no value' : 'No value was reported'}, so it proposes ${value}.`,
  didNotWait,
  whyFree: 'If no acceptor of a quorum has accepted anything, no lower ballot can have chosen a value.',
  /** `own` is the value of the proposer's client, if it has one. */
  adopts: (node: NodeId, promises: Nodes, { ballot: number, value }: Proposal, own: Value | null) =>
    `In the ${promises.length === 1 ? 'promise' : 'promises'} from ${nodeList(promises)}, ${value} has the highest ballot (${ballotLabel(number)}), so ${node} must propose ${value}${own === null || own === value ? '' : ` instead of ${own}`}.`,
  breaksTie: (node: NodeId, promises: Nodes, { ballot: number, value }: Proposal, tied: readonly Value[]) =>
    `In the promises from ${nodeList(promises)}, ${joinList(tied)} tie at ${ballot(number)}. ${node} proposes ${value}, which was reported first.`,
  whyAdopts: (from: NodeId, vote: Proposal) =>
    `${from} had accepted ${proposal(vote)}. If any value is already chosen, it is that one. Promises that have not arrived do not count.`,
  ignoresReport: (node: NodeId, from: NodeId, reported: Value, value: Value) =>
    `With the rule off, ${node} proposes ${value}, although ${from === node ? 'it' : from} had accepted ${reported}.`,
  adoptsOlder: (node: NodeId, older: Proposal, newer: Proposal) =>
    `With the rule off, ${node} adopts ${older.value} from ${ballot(older.ballot)}, and not ${newer.value} from the higher ${ballotLabel(newer.ballot)}.`,
  proposesAgain: (node: NodeId, second: Proposal) => `With the rule off, ${node} also proposes ${proposal(second)}.`,

  accepts: (nodes: Nodes, vote: Proposal, isChosen: boolean, isMajority: boolean) =>
    `${does(nodes, 'accepts', 'accept')} ${proposal(vote)}.${isChosen ? ` With ${quorum(isMajority)} behind it, ${vote.value} is chosen.` : ''}`,
  acceptsLate: (nodes: Nodes, vote: Proposal) =>
    `${does(nodes, 'accepts', 'accept')} ${proposal(vote)}. That value was already chosen, so the outcome is the same.`,
  whyAccepts: (isMajority: boolean) =>
    `A value is chosen as soon as ${quorum(isMajority)} has accepted it in one ballot, even if no server knows that yet.`,
  acceptsAgain: (nodes: Nodes, vote: Proposal) =>
    `${does(nodes, 'confirms', 'confirm')} having accepted ${proposal(vote)}.`,
  breaksPromise: (nodes: Nodes, vote: Proposal, promised: Ballot | null) =>
    `With the rule off, ${does(nodes, 'accepts', 'accept')} ${proposal(vote)}, despite having promised ${higherBallot(promised)}.`,
  refusesAccept: (nodes: Nodes, vote: Proposal, promised: Ballot | null) =>
    `${does(nodes, 'refuses', 'refuse')} to accept ${proposal(vote)}, having promised ${higherBallot(promised)}.`,

  counts: (node: NodeId, accepts: Nodes, value: Value, isSound: boolean) =>
    `${node} counts ${accepts.length === 1 ? 'a vote' : 'votes'} from ${withSelf(accepts, node)}, and ${learns(1, isSound)} that ${value} is chosen.`,
  eachCounts: (nodes: Nodes, value: Value, isMajority: boolean, isSound: boolean) =>
    `${nodeList(nodes)} each count votes from ${quorum(isMajority)}, and ${learns(nodes.length, isSound)} that ${value} is chosen.`,
  hearsOfChoice: (nodes: Nodes, from: NodeId, value: Value, isSound: boolean) =>
    `${isSound ? does(nodes, 'learns', 'learn') : does(nodes, 'hears', 'hear')} from ${from} that ${value} is chosen.`,
  mixesBallots: (nodes: Nodes, value: Value) =>
    `With the rule off, ${does(nodes, 'adds', 'add')} up votes from different ballots, and ${learns(nodes.length, false)} that ${value} is chosen.`,
  repeatsVote: (nodes: Nodes, vote: Proposal) =>
    `Asked by a learner, ${does(nodes, 'reports', 'report')} having accepted ${proposal(vote)}.`,

  abandons: (node: NodeId, own: Ballot, higher: Ballot, waits: boolean) =>
    `${node} hears of the higher ${ballot(higher)}, so it abandons ${ballotLabel(own)}${thenWaits(waits)}.`,
  timesOut: (node: NodeId, own: Ballot, waits: boolean) =>
    `${node} gets too few responses in time, so it abandons ${ballot(own)}${thenWaits(waits)}.`,
  whyBacksOff: 'The wait is random and grows with each failure, so that one proposer gets the time to finish.',
  resends: (node: NodeId, phase: Phase, to: Nodes) =>
    `${node} still lacks ${phase === 1 ? 'promises' : 'votes'}${to.length === 0 ? '' : `, so it asks ${nodeList(to)} again`}.`,

  takesOver: (node: NodeId) => `${node} hears from no leader, so it makes itself the distinguished proposer.`,
  yields: (node: NodeId, leader: NodeId) =>
    `${node} hears from ${leader}, which has a higher ballot, and stops being the leader.`,
  redirects: (nodes: Nodes, client: NodeId, to: NodeId | null) =>
    to === null
      ? `${does(nodes, 'knows', 'know')} of no leader, and ${nodes.length === 1 ? 'tells' : 'tell'} ${client} so.`
      : `${nodeList(nodes)} may not propose, and ${nodes.length === 1 ? 'redirects' : 'redirect'} ${client} to ${to}.`,
  forwards: (nodes: Nodes, client: NodeId, to: NodeId) =>
    `${nodeList(nodes)} may not propose, and ${nodes.length === 1 ? 'forwards' : 'forward'} ${client}’s request to ${to}.`,
  /** `wanted` is null for a read. */
  receives(client: NodeId, wanted: Value | null, result: Value | null): string {
    if (wanted === null) return `${client}’s read returns ${result ?? 'no value'}.`;
    const other = isGenerated(wanted) ? 'another value' : wanted;
    return `${client} ${wanted === result ? '' : `wanted ${other}, but `}receives the result: ${result}.`;
  },

  outlook: {
    noneRunning: 'No server is running.',
    noProposer: 'No proposer is running, so no new ballot can start.',
    staysChosen: (value: Value, isMajority: boolean) =>
      `${isMajority ? 'A majority' : 'A quorum'} has accepted ${value}, so no other value can ever be chosen.`,
    /** Null stands for all running proposers. */
    canSucceed: (nodes: Nodes | null, chosen: Value | null, isMajority: boolean) =>
      `${nodes === null ? 'Every running proposer' : nodeList(nodes)} can reach ${ofAcceptors(isMajority)}, so ${chosen === null ? 'a proposal can succeed' : `a new ballot would find ${chosen}`}.`,
    mayDuel: (nodes: Nodes, isMajority: boolean) =>
      `${nodeList(nodes)} can reach ${ofAcceptors(isMajority)}, but without back-off, rival proposers can keep preempting each other.`,
    cannotSucceed: (nodes: Nodes | null, isMajority: boolean) =>
      nodes === null
        ? `No proposer can reach ${ofAcceptors(isMajority)}, so no new ballot can succeed.`
        : `${nodeList(nodes)} cannot reach ${ofAcceptors(isMajority)}, and so cannot complete a new ballot.`,
  },

  chapters: {
    firstProposer: 'n1 and n2 are the proposers, and n3, n4 and n5 the acceptors. n1 goes first.',
    crash: 'n1 crashes before the votes reach it, so no server knows that tea is chosen.',
    secondProposer: 'n2 has never heard of tea, and tries to get cake chosen.',
    firstClient: 'The first client asks again.',
    rivals: 'Two proposers compete, and neither waits after a rejection.',
    secondFails: 'n2’s ballot fails in the same way.',
    forever: 'The same steps repeat with ever higher ballots. A random wait after each rejection would end the duel.',
  },
};

export type PaxosStoryStrings = typeof en;

export const paxosStoryStrings = defineStrings('paxosStory', en);
