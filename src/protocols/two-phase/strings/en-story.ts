/** The English sentences of two-phase commit's rounds. The table that uses them is in `story/`. */
import { joinList } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList } from '#model/strings/en-phrases.ts';
import type { Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { ballot, PHASE_NAMES } from '#protocols/shared/kit/strings/en-ballots.ts';
import {
  agree,
  keyList,
  mention,
  stayLocked,
  the,
  withCommand,
  type Named,
} from '#protocols/shared/transactions/strings/en-story.ts';
import type { Decision, Nodes } from '#protocols/two-phase/node/state.ts';
import { DONE } from './en-phrases.ts';

type Keys = readonly string[];

const AWAITED = {
  work: (nodes: Nodes, named: Named) => `do ${agree(nodes, 'its part', 'their parts')}${mention('of', named)}`,
  vote: (_: Nodes, named: Named) => `vote${mention('on', named)}`,
  ack: (_: Nodes, named: Named) => `acknowledge the decision${mention('on', named)}`,
};

function decidesCommit(node: NodeId, named: Named, yes: Nodes, readOnly: Nodes, isSynced: boolean): string {
  if (yes.length === 0)
    return `${nodeList(readOnly)} only read, so ${node} commits ${the(named)} without a second phase.`;
  const votes = `${nodeList(yes)} voted yes${readOnly.length === 0 ? '' : ` and ${nodeList(readOnly)} only read`}`;
  return `${votes}, so ${node} decides to commit${mention('', named)}${isSynced ? ', syncs that to disk and announces it' : ' and announces it'}.`;
}

function inquires(nodes: Nodes, named: Named, coordinator: NodeId, peers: Nodes): string {
  const others = peers.filter((peer) => !nodes.includes(peer) && peer !== coordinator);
  const asked = joinList([
    coordinator,
    ...new Set(others),
    ...(peers.some((peer) => nodes.includes(peer)) ? ['each other'] : []),
  ]);
  return `${nodeList(nodes)} voted yes${mention('on', named)} and may not decide alone, so ${agree(nodes, 'it asks', 'they ask')} ${asked}.`;
}

const paxos = {
  acceptsVotes: (nodes: Nodes, named: Named) =>
    `As ${agree(nodes, 'an acceptor', 'acceptors')}, ${does(nodes, 'has', 'have')} accepted every participant’s vote${mention('on', named)}.`,
  decidesCommit: (node: NodeId, named: Named, acceptors: Nodes) =>
    `${does(acceptors, 'has', 'have')} accepted a vote from every participant, and none is a no, so ${node} decides to commit${mention('', named)}.`,
  breaksPromise: (nodes: Nodes, from: NodeId) =>
    `With the rule off, ${does(nodes, 'accepts', 'accept')} ${from}’s late vote, despite having promised a higher ballot.`,
  refusesVote: (nodes: Nodes, from: NodeId) =>
    `${does(nodes, 'rejects', 'reject')} ${from}’s vote, because a takeover has already begun.`,
  inquires: (nodes: Nodes, named: Named, asked: NodeId) =>
    `${does(nodes, 'does', 'do')} not know the outcome${mention('of', named)}, and ${agree(nodes, 'asks', 'ask')} ${nodes.length === 1 && nodes[0] === asked ? 'its own acceptor' : asked}.`,
  takesOver: (node: NodeId, named: Named, number: Ballot) =>
    `${node} starts ${ballot(number)}, and asks the acceptors which votes${mention('on', named)} they have accepted.`,
  promises: (nodes: Nodes, number: Ballot) =>
    `${does(nodes, 'promises', 'promise')} ${ballot(number)}, and ${agree(nodes, 'reports the votes that it has', 'report the votes that they have')} accepted.`,
  refuses: (nodes: Nodes, number: Ballot) =>
    `${does(nodes, 'rejects', 'reject')} ${ballot(number)}, having already promised one that is at least as high.`,
  /** `unreported` are the participants whose votes no acceptor has reported. */
  proposesVotes: (node: NodeId, unreported: Nodes) =>
    unreported.length === 0
      ? `The promises report a vote for every participant, so ${node} proposes those votes again.`
      : `No promise reports a vote from ${nodeList(unreported, 'or')}, so ${node} proposes a no in its place.`,
  proposesBlindly: (node: NodeId) => `With the rule off, ${node} ignores the reported votes and proposes no for all.`,
  accepts: (nodes: Nodes, number: Ballot) =>
    `${does(nodes, 'accepts', 'accept')} the votes proposed in ${ballot(number)}.`,
  concludes: (node: NodeId, named: Named, no: Nodes) =>
    no.length === 0
      ? `A majority of the acceptors has accepted every participant’s yes, so ${node} decides to commit${mention('', named)}.`
      : `The acceptors have accepted a no for ${nodeList(no)}, so ${node} decides to abort${mention('', named)}.`,
};

const outlook = {
  willAbort: (coordinator: NodeId, named: Named, silent: Nodes) =>
    `${coordinator} cannot get a vote from ${nodeList(silent, 'or')}, so it will abort ${the(named)}.`,
  blocked: (nodes: Nodes, named: Named, keys: Keys) =>
    `${nodeList(nodes)} voted yes${mention('on', named)} and cannot learn the outcome, so ${agree(nodes, 'it is', 'they are')} blocked.${stayLocked(keys)}`,
  willRecover: (nodes: Nodes, named: Named) =>
    `${does(nodes, 'has its', 'have their')} yes${mention('to', named)} on disk, and will ask for the outcome after a restart.`,
  /** `source` is null if some of them depend on another participant. */
  canLearn: (nodes: Nodes, named: Named, source: NodeId | null) =>
    `${does(nodes, 'is', 'are')} in doubt, but can ${source === null ? 'still ' : ''}learn the outcome${mention('of', named)}${source === null || nodes.includes(source) ? '' : ` from ${source}`}.`,
  willGiveUp: (nodes: Nodes, named: Named) =>
    `${does(nodes, 'has', 'have')} not voted, and so can safely abort ${the(named)} after a timeout.`,
  prepareInFlight: (nodes: Nodes) =>
    `Prepare is already on its way to ${nodeList(nodes)}. A participant that votes yes must then wait for the decision.`,
};

const en = {
  names: {
    work: 'Work',
    workDone: 'Work done',
    prepare: 'Prepare (phase 1)',
    vote: 'Vote',
    waiting: 'Waiting',
    deadlock: 'Deadlock',
    duplicate: 'Duplicate vote',
    lateVote: 'Late vote',
    timeout: 'Timeout',
    decision: { commit: 'Commit (phase 2)', abort: 'Abort (phase 2)' },
    outcome: { commit: 'Committed', abort: 'Aborted' },
    resend: 'Resend',
    end: 'End',
    inquiry: 'Ask for the outcome',
    inquiryReply: 'Inquiry reply',
    presumption: 'Presumed outcome',
    peerReply: 'Cooperative termination',
    blocked: 'Blocked',
    voteNo: 'Operator',
    heuristic: 'Heuristic decision',
    retry: 'Repeated request',
    paxos: { ...PHASE_NAMES, takeover: 'Takeover (1a)' },
  },

  begins: (node: NodeId, client: NodeId, command: string, participants: Nodes) =>
    `${node} ${participants.length === 1 ? 'passes' : 'splits'} ${withCommand(client, command)} ${participants.length === 1 ? 'to' : 'among'} ${nodeList(participants)}.`,
  works: (nodes: Nodes, named: Named, keys: Keys) =>
    `${does(nodes, 'locks', 'lock')} ${keyList(keys)} and ${agree(nodes, 'works out its part', 'work out their parts')}${mention('of', named)}, but ${agree(nodes, 'changes', 'change')} nothing yet.`,
  waitsFor: (node: NodeId, named: Named, what: keyof typeof AWAITED, missing: Nodes) =>
    `${node} is still waiting for ${nodeList(missing)} to ${AWAITED[what](missing, named)}.`,
  asksForVotes: (node: NodeId, named: Named, participants: Nodes) =>
    `${node} asks ${nodeList(participants)} whether ${agree(participants, 'it', 'they')} can commit${mention('', named)}.`,
  whyCollects:
    'Under presumed commit, the coordinator first syncs the list of participants, because no record means commit.',
  whyPaxos: 'With Paxos Commit, the votes go to a group of acceptors, so that they outlive the coordinator.',
  votesYes: (nodes: Nodes, named: Named, isSynced: boolean) =>
    isSynced
      ? `${does(nodes, 'syncs its part', 'sync their parts')} to disk and ${agree(nodes, 'votes', 'vote')} yes${mention('on', named)}.`
      : `With the rule off, ${does(nodes, 'votes', 'vote')} yes${mention('on', named)} without syncing anything to disk.`,
  whyVotesYes:
    'A yes vote is binding: the participant must be able to commit even after a crash, and may no longer abort alone.',
  votesReadOnly: (nodes: Nodes, named: Named) =>
    `${does(nodes, 'has', 'have')} nothing to write, and ${agree(nodes, 'votes', 'vote')} read-only${mention('on', named)}.`,
  willVoteNo: (nodes: Nodes) => `${does(nodes, 'is', 'are')} told to answer the next Prepare with a no vote.`,
  hasVotedYes: (node: NodeId) => `${node} has voted yes and cannot take it back.`,
  hasNoVote: (node: NodeId) => `${node} is not a participant, so it has no vote.`,
  votesNoAsTold: (nodes: Nodes, named: Named) =>
    `${does(nodes, 'votes', 'vote')} no and ${agree(nodes, 'aborts', 'abort')} ${the(named)}.`,
  givesUp: (nodes: Nodes, named: Named) =>
    `${does(nodes, 'was', 'were')} not asked to vote in time, and ${agree(nodes, 'aborts', 'abort')} ${the(named)} alone.`,
  refusesPrepare: (nodes: Nodes, named: Named, isUnknown: boolean) =>
    `${does(nodes, 'has', 'have')} ${isUnknown ? 'no record of' : 'already aborted'} ${the(named)}, and ${agree(nodes, 'votes', 'vote')} no.`,
  votesNoAfterRestart: (nodes: Nodes, named: Named) =>
    `${does(nodes, 'votes', 'vote')} no${mention('on', named)}, because a crash released the locks for a while.`,
  preparesUnknown: (nodes: Nodes, named: Named) =>
    `With the rule off, ${does(nodes, 'votes', 'vote')} yes${mention('on', named)} without having any work to commit.`,
  ignoresDuplicate: (node: NodeId, voters: Nodes) =>
    `${node} has already counted ${nodeList(voters)}, and ignores the ${agree(voters, 'copy', 'copies')}.`,
  ignoresLateVote: (node: NodeId, voters: Nodes) =>
    `${node} ignores the late ${agree(voters, 'vote', 'votes')} of ${nodeList(voters)}.`,

  decidesCommit,
  whyCommitPoint: 'The transaction is committed from the moment that this record is on the coordinator’s disk.',
  commitsWithout: (node: NodeId, named: Named, missing: Nodes) =>
    `With the rule off, ${node} decides to commit${mention('', named)} without a yes from ${nodeList(missing, 'or')}.`,
  countsTwice: (voters: Nodes) => `It has counted ${nodeList(voters)} more than once.`,
  syncsParticipants: 'It first syncs the list of participants to disk.',
  presumesCommit: 'It needs no acknowledgements, because no record means commit.',
  presumesAbort: 'It does not log that, and needs no acknowledgements, because no record means abort.',
  presumesNothing: 'It syncs that to disk, just as it would a commit.',
  changesItsMind: (node: NodeId, named: Named, from: NodeId) =>
    `With the rule off, ${node} counts ${from}’s late vote and commits ${the(named)}, which it had aborted.`,
  abortsAfterNo: (node: NodeId, named: Named, voter: NodeId) =>
    `${voter} voted no, so ${node} decides to abort${mention('', named)}.`,
  abortsAfterTimeout: (node: NodeId, named: Named, missing: Nodes, isWorking: boolean) =>
    missing.length === 0
      ? `${node} times out, and decides to abort${mention('', named)}.`
      : `${node} gets no ${isWorking ? 'response' : 'vote'} from ${nodeList(missing, 'or')} in time, so it decides to abort${mention('', named)}.`,
  whyMayAbort: 'Until the coordinator has decided to commit, it is always safe for it to abort.',
  applies(nodes: Nodes, named: Named, decision: Decision, source: NodeId | null, hadLocks: boolean): string {
    const verb = `${decision}${agree(nodes, 's', '')}${mention('', named)}`;
    if (source !== null) return `${does(nodes, 'learns', 'learn')} the outcome from ${source}, and ${verb}.`;
    return `${nodeList(nodes)} ${verb}${hadLocks ? ` and ${agree(nodes, 'releases its', 'release their')} locks` : ''}.`;
  },
  resends: (node: NodeId, named: Named, decision: Decision, to: Nodes) =>
    `${node} has no acknowledgement from ${nodeList(to, 'or')}, and resends its decision to ${decision}${mention('', named)}.`,
  forgets: (node: NodeId, named: Named, from: Nodes) =>
    `${does(from, 'has', 'have')} acknowledged the decision, so ${node} can forget ${the(named)}.`,
  forgetsEarly: (node: NodeId, named: Named, missing: Nodes) =>
    `With the rule off, ${node} forgets ${the(named)} without waiting for ${nodeList(missing)}.`,

  inquires,
  deadlock: 'This is a deadlock: the transactions are waiting for each other.',
  ignoresWork: (nodes: Nodes) =>
    `${does(nodes, 'has', 'have')} already finished a transaction with this identifier, and ${agree(nodes, 'ignores', 'ignore')} the work.`,
  hasNothingToCommit: (nodes: Nodes, named: Named) =>
    `${does(nodes, 'has', 'have')} no record of ${the(named)}, and ${agree(nodes, 'applies', 'apply')} nothing when told to commit.`,
  takesNoLocks: 'With the rule off, it takes no locks.',
  keepsWaiting: (nodes: Nodes, named: Named) =>
    `With the rule off, ${does(nodes, 'waits', 'wait')} for the outcome${mention('of', named)} without asking.`,
  abortsAlone: (nodes: Nodes, named: Named) =>
    `With the rule off, ${does(nodes, 'aborts', 'abort')} ${the(named)} alone, despite having voted yes.`,
  tells: (nodes: Nodes, askers: Nodes, named: Named, decision: Decision) =>
    `${does(nodes, 'tells', 'tell')} ${nodeList(askers)} that ${the(named)} ${DONE[decision]}.`,
  hasNotDecided: (node: NodeId, askers: Nodes, named: Named) =>
    `${node} has not decided${mention('on', named)} yet, so it has no outcome for ${nodeList(askers)}.`,
  answersFromLog: (node: NodeId, askers: Nodes) =>
    `With the rule off, ${node} tells ${nodeList(askers)} to abort, although it is still collecting votes.`,
  presumes: (node: NodeId, askers: Nodes, named: Named, decision: Decision) =>
    `${node} has no open record of ${the(named)}, so it tells ${nodeList(askers)} to ${decision}.`,
  whyPresumes: {
    abort: 'A decision to commit stays on disk until every participant has acknowledged it, so no record means abort.',
    commit: 'Under presumed commit, a transaction stays on disk until it commits or all have acknowledged its abort.',
  },
  hasNotVoted: (nodes: Nodes, askers: Nodes, named: Named, aborts: boolean) =>
    `${does(nodes, 'has', 'have')} not voted${mention('on', named)}, and ${agree(nodes, 'tells', 'tell')} ${nodeList(askers)} to abort${aborts ? '' : `. With the rule off, ${agree(nodes, 'it', 'they')} can still vote yes`}.`,
  votesNoWhenAsked: (nodes: Nodes, askers: Nodes, named: Named) =>
    `${does(nodes, 'has', 'have')} not voted${mention('on', named)} yet, so ${agree(nodes, 'it votes no and tells', 'they vote no and tell')} ${nodeList(askers)} to abort.`,
  cannotTell: (nodes: Nodes) => `${does(nodes, 'does', 'do')} not know the outcome.`,
  inDoubtToo: (nodes: Nodes) => `${does(nodes, 'is', 'are')} in doubt, and so cannot help.`,
  blocked: (nodes: Nodes, named: Named, keys: Keys) =>
    `${nodeList(nodes)} can hear from no server that knows the outcome${mention('of', named)}.${stayLocked(keys)}`,
  whyBlocked: 'The coordinator may have decided either way before it fell silent, so any guess could contradict it.',
  repeatsOutcome: (node: NodeId, client: NodeId) => `${node} recognises ${client}’s request, and repeats the outcome.`,
  lostInCrash: (node: NodeId, client: NodeId) =>
    `${client} asks again. ${node} crashed before it could commit the transaction, so it reports an abort.`,

  guesses: (node: NodeId, named: Named, decision: Decision) =>
    `An operator makes ${node} ${decision} ${the(named)} without knowing the outcome.`,
  nothingToGuess: (node: NodeId) => `${node} has no such transaction in doubt, and refuses the operator’s command.`,
  checksGuess: (nodes: Nodes, coordinator: NodeId) =>
    `${does(nodes, 'asks', 'ask')} ${coordinator} for the real outcome, to check the operator’s guess.`,
  guessed: (nodes: Nodes, guess: Decision, outcome: Decision) =>
    `${does(nodes, 'learns', 'learn')} that the real outcome is ${outcome}, so the operator’s guess was ${guess === outcome ? 'right' : 'wrong'}.`,

  paxos,
  outlook,
  chapters: {
    allVoteYes: 'Phase 1 goes well, and all three participants vote yes.',
    participantCrashes: 'A participant crashes after it has voted. The others go on without it.',
    participantReturns: 'The participant returns, and keeps its word.',
    coordinatorCrashes: 'The coordinator crashes before the votes reach it.',
    coordinatorReturns: 'Only the coordinator’s return ends the wait.',
  },
};

export type TwoPhaseStoryStrings = typeof en;

export const twoPhaseStoryStrings = defineStrings('twoPhaseStory', en);
