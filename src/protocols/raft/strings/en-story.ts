/** The English sentences of Raft's rounds. The table that uses them is in `story/`. */
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Tally } from '#model/story/story.ts';
import { commandText, does, nodeList, shortList, writeList } from '#model/strings/en-phrases.ts';
import type { Configuration, Entry } from '#protocols/raft/node/state.ts';
import { isProvisional } from '#protocols/shared/client/node/machine.ts';

type Nodes = readonly NodeId[];

/** An entry, with the text of its command if it has one. */
export type Described = { readonly entry: Entry; readonly command: string | null };

const entries = (from: number, to: number): string =>
  from >= to ? `entry ${to}` : `entries ${from} ${to === from + 1 ? 'and' : 'to'} ${to}`;

export type Recipients = Readonly<Record<'sent' | 'awaited', Nodes>>;

function andSends(pronoun: string, { sent, awaited }: Recipients): string {
  if (sent.length === 0)
    return awaited.length === 0 ? '' : `, but sends ${pronoun} only once earlier entries are acknowledged`;
  if (awaited.length === 0) return ` and sends ${pronoun} to its followers`;
  return ` and sends ${pronoun} to ${nodeList(sent)}. ${nodeList(awaited)} must first acknowledge earlier entries`;
}

const members = ({ voters, old }: Configuration): string =>
  old === null
    ? `the configuration ${voters.join(', ')}`
    : `the joint configuration ${old.join(', ')} → ${voters.join(', ')}`;

function content({ entry, command }: Described): string {
  if (entry.kind === 'command') return command === null ? `an entry of term ${entry.term}` : commandText(command);
  if (entry.kind === 'config') return members(entry.config);
  if (entry.kind === 'no-op' && entry.outcome !== undefined)
    return isProvisional(entry.outcome)
      ? `${entry.outcome.client}’s request for a transfer`
      : `the outcome of ${entry.outcome.client}’s command`;
  return entry.kind === 'register' ? `a session for ${entry.client}` : 'the no-op';
}

/** 'entry 2 (x = 1)' for a single command, and otherwise only the indices. */
const range = (from: number, to: number, last: Described | null): string =>
  `${entries(from, to)}${from >= to && last?.command != null ? ` (${content(last)})` : ''}`;

/** 'entries 2 and 3 (x = 1 and y = 2)'. */
const withWrites = (from: number, to: number, writes: readonly string[]): string =>
  `${entries(from, to)}${writes.length === 0 ? '' : ` (${shortList(writes.map(commandText))})`}`;

const quorum = (isJoint: boolean): string => (isJoint ? 'both an old and a new majority' : 'a majority');
const inVain = (isHopeless: boolean, isJoint: boolean): string =>
  isHopeless ? `, but cannot reach ${quorum(isJoint)}` : '';
const bothCounts = (old: Tally, next: Tally): string =>
  `${old.nodes.length} of ${old.of} old voters and ${next.nodes.length} of ${next.of} new voters`;

function votesWon(node: NodeId, tally: Tally): string {
  const { nodes, old } = tally;
  if (old !== undefined) return `both majorities (${bothCounts(old, tally)})`;
  return nodes.length > 1 ? `${nodes.length} votes` : nodes[0] === node ? 'its own vote' : `${nodes[0]}’s vote`;
}

const OBJECTIONS = {
  'log-behind': 'whose log is less up to date',
  'leader-alive': 'because a leader may still be alive',
  standing: 'because with the rule off, a candidate supports no other',
  'last-leader': 'because with the rule off, the last known leader is refused',
};

const en = {
  heartbeats: 'Each heartbeat resets a follower’s election timer.',
  names: {
    refused: 'Request refused',
    retry: 'Retry',
    preVote: 'PreVote',
    preVoteReply: 'PreVote reply',
    requestVote: 'RequestVote',
    vote: 'Vote',
    splitVote: 'Split vote',
    counting: 'Counting votes',
    elected: 'Leader elected',
    lost: 'Election lost',
    stepDown: 'Step down',
    newTerm: 'New term',
    redirect: 'Redirect',
    append: 'AppendEntries',
    appendReply: 'AppendEntries reply',
    catchUp: 'Catch-up',
    check: 'Consistency check',
    repair: 'Log repair',
    commit: 'Commit',
    commitRule: 'Commit rule',
    apply: 'Apply',
    read: 'Read',
    readConfirmed: 'Read confirmed',
    snapshot: 'InstallSnapshot',
    transfer: 'Leadership transfer',
    force: 'New cluster',
  },
  term: (term: number) => `term ${term}`,
  leader: 'the leader',

  asksForPreVotes: (nodes: Nodes, isTold: boolean, isHopeless: boolean, isJoint: boolean) =>
    `${isTold ? does(nodes, 'is told to take over, and first asks', 'are told to take over, and first ask') : does(nodes, 'times out and asks', 'time out and ask')} whether the others would vote in an election${inVain(isHopeless, isJoint)}.`,
  whyPreVote: 'The term is raised only if a majority would vote, so a server that cannot win disturbs no leader.',
  wouldVote: (nodes: Nodes, candidate: NodeId) => `${nodeList(nodes)} would vote for ${candidate}.`,
  wouldNotVote: (nodes: Nodes, candidate: NodeId, why: keyof typeof OBJECTIONS) =>
    `${nodeList(nodes)} would not vote for ${candidate}, ${OBJECTIONS[why]}.`,
  asksForVotes: (
    nodes: Nodes,
    term: number,
    cause: 'timeout' | 'pre-vote' | 'transfer',
    isHopeless: boolean,
    isJoint: boolean,
  ) => {
    const reason = {
      timeout: `${does(nodes, 'times out', 'time out')} without a heartbeat`,
      'pre-vote': does(nodes, 'has enough support', 'have enough support'),
      transfer: does(nodes, 'is told to take over', 'are told to take over'),
    }[cause];
    const asks =
      nodes.length > 1 ? `become candidates for term ${term} and ask` : `becomes a candidate for term ${term} and asks`;
    return `${reason}, ${asks} for votes${inVain(isHopeless, isJoint)}.`;
  },
  asksInVain: (nodes: Nodes, isJoint: boolean) =>
    `${nodeList(nodes)} time out and ask for votes${inVain(true, isJoint)}.`,
  votes: (nodes: Nodes, candidate: NodeId, term: number) =>
    `${does(nodes, 'votes', 'vote')} for ${candidate} in term ${term}.`,
  whyVotes: 'A server votes once per term, and only for a candidate whose log is at least as up to date as its own.',
  /** `votedFor` is null if each of them voted for itself. */
  alreadyVoted: (nodes: Nodes, candidate: NodeId, term: number, votedFor: NodeId | null) =>
    `${does(nodes, 'refuses', 'refuse')} ${candidate}, having voted for ${votedFor ?? (nodes.length > 1 ? 'themselves' : 'itself')} in term ${term}.`,
  splitVote: (nodes: Nodes, rivals: Nodes, term: number) =>
    `${does(nodes, 'refuses', 'refuse')} to vote twice. Term ${term} has a split vote between ${nodeList(rivals)}, and no candidate has a majority.`,
  logBehind: (nodes: Nodes, candidate: NodeId) =>
    `${does(nodes, 'refuses', 'refuse')} to vote for ${candidate}, whose log is less up to date.`,
  logWasBehind: (nodes: readonly NodeId[], candidate: NodeId) =>
    `${does(nodes, 'refuses', 'refuse')} to vote for ${candidate}, whose request describes an outdated log.`,
  whyLogBehind: (candidate: NodeId, index: number, term: number) =>
    index === 0
      ? `${candidate}’s log is empty.`
      : `${candidate}’s log ends with entry ${index} of term ${term}. A later last term wins, and then the longer log.`,
  ignoresCandidate: (nodes: Nodes, candidate: NodeId) =>
    `${does(nodes, 'ignores', 'ignore')} ${candidate}’s request for votes, because a leader may still be alive.`,
  hasVotes: (node: NodeId, tally: Tally) =>
    tally.old === undefined
      ? `${node} has ${tally.nodes.length} of the ${tally.need} votes that it needs.`
      : `${node} has votes from ${bothCounts(tally.old, tally)}, and needs a majority of each.`,
  wins: (node: NodeId, tally: Tally, term: number, hasNoOp: boolean) =>
    `${node} wins term ${term} with ${votesWon(node, tally)}${hasNoOp ? ', becomes the leader and appends a no-op' : ' and becomes the leader'}.`,
  whyNoOp: 'A no-op is an empty entry. Committing it also commits any entries that earlier leaders left behind.',
  loses: (node: NodeId, term: number, refused: Nodes) =>
    `${node} cannot win term ${term}, because ${nodeList(refused)} refused.`,
  isDisrupted: (node: NodeId, term: number, from: NodeId) =>
    `${from} is not one of ${node}’s voters, but its term ${term} still makes ${node} step down.`,
  hearsOfTerm: (node: NodeId, term: number, from: NodeId) =>
    `${node} hears of term ${term} from ${from} and stops being the leader.`,
  isInLaterTerm: (nodes: Nodes, candidate: NodeId, term: number) =>
    `${does(nodes, 'is', 'are')} already in term ${term}, and would not vote for ${candidate}.`,
  learnsTerm: (node: NodeId, term: number, from: NodeId) =>
    `${node} learns of term ${term} from ${from}’s refusal, and moves to that term.`,
  forgetsLeader: (leader: NodeId) => `With the rule off, it forgets that it has heard from the leader ${leader}.`,
  forgetsVote: (node: NodeId, leader: NodeId, votedFor: NodeId) =>
    `${node} hears from ${leader} and becomes a follower again. With the rule off, it forgets its vote for ${votedFor}.`,
  dropsEntries: (node: NodeId, term: number, from: number, to: number, writes: readonly string[]) =>
    `${node} hears of term ${term}, stops being the leader and gives up its ${withWrites(from, to, writes)}.`,
  lacksQuorum: (node: NodeId, isJoint: boolean) =>
    `${node} has not heard from ${quorum(isJoint)} for too long, and stops being the leader.`,
  forces: (node: NodeId, term: number) =>
    `${node} is forced to start a new cluster. It is the only member, and becomes the leader of term ${term}.`,
  ignoresOldCluster: (nodes: Nodes) => `${does(nodes, 'ignores', 'ignore')} messages from the old cluster.`,
  wasRemoved: (node: NodeId) => `${node} is no longer a member, so it stops being the leader.`,
  redirects: (node: NodeId, clients: Nodes, leader: NodeId | null) =>
    leader === null
      ? `${node} knows of no leader, and tells ${nodeList(clients)} so.`
      : `${node} is not the leader, and redirects ${nodeList(clients)} to ${leader}.`,

  appends: (node: NodeId, described: Described, recipients: Recipients) =>
    `${node} appends ${content(described)} to its log as entry ${described.entry.index}${andSends('it', recipients)}.`,
  appendsAll: (node: NodeId, all: readonly Described[], recipients: Recipients) =>
    `${node} appends ${writeList(all.map(content))} to its log as ${entries(all[0]!.entry.index, all.at(-1)!.entry.index)}${andSends('them', recipients)}.`,
  stores: (nodes: Nodes, leader: NodeId, from: number, to: number, last: Described | null) =>
    `${does(nodes, 'stores', 'store')} ${range(from, to, last)} from ${leader}.`,
  storesResent: (nodes: Nodes, leader: NodeId, from: number, to: number, last: Described | null) =>
    `${leader} has sent AppendEntries again, and this time ${does(nodes, 'stores', 'store')} ${range(from, to, last)}.`,
  /** `end` is the last index of the follower's log. */
  alreadyHas: (node: NodeId, leader: NodeId, from: number, to: number, last: Described | null, end: number) =>
    `${node} already has ${range(from, to, last)} from ${leader}${end > to ? `. Nothing conflicts, so it keeps ${entries(to + 1, end)}` : ', so its log stays the same'}.`,
  resends: (node: NodeId, followers: Nodes) =>
    `${node} has no acknowledgement from ${nodeList(followers, 'or')}, so it sends AppendEntries again.`,
  lacks: (nodes: Nodes, leader: NodeId, index: number) =>
    `${does(nodes, 'lacks', 'lack')} entry ${index}, so ${leader} must go further back in its log.`,
  isStuck: (nodes: Nodes, leader: NodeId) =>
    `${does(nodes, 'lacks entries that it', 'lack entries that they')} once acknowledged, and ${leader} does not send those again.`,
  differs: (nodes: Nodes, leader: NodeId, index: number) =>
    `${does(nodes, 'rejects', 'reject')} ${leader}’s AppendEntries, because the logs differ at entry ${index}.`,
  replaces: (nodes: Nodes, leader: NodeId, from: number, to: number, lost: readonly string[], kept: Described | null) =>
    from === to && lost.length === 1 && kept !== null
      ? `${does(nodes, 'overwrites', 'overwrite')} ${commandText(lost[0]!)} in entry ${from} with ${kept.command === null ? content(kept) : `${leader}’s ${content(kept)}`}.`
      : `${does(nodes, 'deletes', 'delete')} ${withWrites(from, to, lost)}, because ${leader}’s log differs there.`,
  cutsAfterMessage: (nodes: Nodes, leader: NodeId, from: number, to: number, lost: readonly string[]) =>
    `With the rule off, ${does(nodes, 'deletes', 'delete')} ${withWrites(from, to, lost)}, because a message from ${leader} ends at entry ${from - 1}.`,
  whyReplaces: (ownTerm: number, term: number) =>
    `The old entry is from term ${ownTerm} and the leader’s from term ${term}. A follower always takes the leader’s log.`,
  commits: (node: NodeId, tally: Tally, from: number, to: number, last: Described | null, clients: Nodes) =>
    `${tally.old === undefined ? `${does(tally.nodes, 'has', 'have')} ${range(to, to, last)}, so` : `${bothCounts(tally.old, tally)} have confirmed ${range(to, to, last)}. With both majorities,`} ${node} commits ${from < to ? entries(from, to) : 'it'}${clients.length === 0 ? '' : ` and responds to ${nodeList(clients)}`}.`,
  commitsAll: (node: NodeId, from: number, to: number, writes: readonly string[], clients: Nodes) =>
    `A majority has ${withWrites(from, to, writes)}, so ${node} commits them${clients.length === 0 ? '' : ` and responds to ${nodeList(clients)}`}.`,
  waitsForOwnTerm: (node: NodeId, index: number, last: Described | null, term: number) =>
    `A majority has ${range(index, index, last)}, but it is from term ${term}, so ${node} may not commit it yet.`,
  whyWaits: 'A leader counts copies only for entries of its own term. Earlier entries are committed along with those.',
  commitsOldTerm: (node: NodeId, index: number, term: number) =>
    `With the rule off, ${node} commits entry ${index} by counting copies, although it is from term ${term}.`,
  applies: (nodes: Nodes, from: number, to: number) =>
    `${does(nodes, 'learns', 'learn')} that ${entries(from, to)} ${from < to ? 'are' : 'is'} committed.`,
  confirmsUnsynced: (nodes: Nodes, index: number) =>
    `With the rule off, ${does(nodes, 'acknowledges', 'acknowledge')} entry ${index} before it is synced to disk.`,
  recognisesDuplicate: (node: NodeId, client: NodeId) =>
    `${node} recognises ${client}’s request as a duplicate, and returns the saved result without executing it again.`,
  executesAgain: (nodes: Nodes, client: NodeId, index: number) =>
    `${does(nodes, 'applies', 'apply')} entry ${index}, which executes ${client}’s request again.`,
  takesSnapshot: (node: NodeId, index: number) => `${node} takes a snapshot up to entry ${index} and compacts its log.`,
  sendsSnapshot: (node: NodeId, to: NodeId, index: number) =>
    `${node} has discarded entries that ${to} needs, so it sends a snapshot up to entry ${index}.`,
  installsSnapshot: (nodes: Nodes, from: NodeId, index: number, lost: readonly string[]) =>
    `${does(nodes, 'installs', 'install')} ${from}’s snapshot, which covers the log up to entry ${index}${lost.length === 0 ? '' : `, and ${nodes.length > 1 ? 'discard' : 'discards'} ${shortList(lost.map(commandText))}`}.`,

  trustsLease: (node: NodeId) =>
    `By its own clock, ${node}’s lease is still valid, so it prepares to serve the read without asking.`,
  readsAlone: (node: NodeId) =>
    `${node} is a majority of its own configuration, so it needs no confirmation to serve the read.`,
  checksLeadership: (node: NodeId) =>
    `Before it serves the read, ${node} asks its followers whether it is still the leader.`,
  leadershipConfirmed: (node: NodeId, isJoint: boolean) =>
    `${isJoint ? 'Majorities of the old and the new voters confirm' : 'A majority confirms'} that ${node} is still the leader, so it may serve the read.`,
  readsByLease: (node: NodeId) =>
    `By its own clock, ${node}’s lease is still valid, so it serves the read without asking.`,
  readsLocally: (node: NodeId, client: NodeId) =>
    `${node} serves ${client}’s read from its own state, without asking any other server.`,
  beginsCatchUp: (node: NodeId, added: Nodes) =>
    `${node} begins to copy its log to ${nodeList(added)}, which must catch up before getting a vote.`,
  doesNotAdd: (node: NodeId, added: Nodes, behind: Nodes) =>
    `${node} does not add ${nodeList(added, 'or')}, because ${nodeList(behind)} did not catch up with its log in time.`,
  postponesChange: (node: NodeId, client: NodeId) =>
    `${node} refuses ${client}’s membership change for now, because it has not yet committed an entry of its own term.`,
  isTransferring: (node: NodeId, client: NodeId, to: NodeId | null) =>
    `${node} refuses ${client}’s request, because it is handing the leadership to ${to ?? 'a follower'}.`,
  stopsAfterTransfer: (node: NodeId, leader: NodeId) => `${node} hears from the new leader, ${leader}, and shuts down.`,
  seeksSuccessor: (node: NodeId) =>
    `${node} stops taking writes and sends a no-op. The first voter to store it will take over.`,
  logsTransfer: (node: NodeId, to: NodeId) =>
    `${node} stops taking writes and logs the request to hand the leadership to ${to}.`,
  beginsTransfer: (node: NodeId, to: NodeId) =>
    `${node} stops taking writes and begins to hand the leadership to ${to}.`,

  chapters: {
    beforeCrash: 'The cluster elects a leader and commits a write.',
    crash: 'The leader crashes.',
    newLeader: 'The new leader takes writes without the old one.',
    rejoin: 'The old leader returns.',
    question: 'Can x = 2 still be lost?',
    a: '(a) n1 leads term 2. The network splits, so its entry x = 2 reaches only n2.',
    b: '(b) n1 crashes. n5 wins term 3, and is cut off before it can copy its entry x = 3.',
    c: '(c) n5 crashes. n1 wins term 4 and copies x = 2 to a majority, but is cut off before it can copy x = 4.',
    d: '(d) n1 crashes. n5 can still win, and overwrites x = 2 although a majority had it.',
    e: '(e) The safe ending, which the paper shows for n1: the leader copies an entry of its own term before it crashes.',
  },
};

export type RaftStoryStrings = typeof en;

export const raftStoryStrings = defineStrings('raftStory', en);
