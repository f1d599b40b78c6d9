/** The line beside a server that names the state which decides its next step. An ordinary election or write has none. */
import type { NodeId } from '#model/protocol.ts';
import type { SharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { leaseNote, notesBy } from '#protocols/shared/kit/view/stage.ts';
import { isVoter, mayCampaign } from '#protocols/raft/node/configuration.ts';
import { lastIndex, termAt } from '#protocols/raft/node/log.ts';
import type { NoteParams } from '#protocols/raft/node/notes.ts';
import { isLeaseValid, leaseEnd } from '#protocols/raft/node/reads.ts';
import { ruleOn } from '#protocols/raft/node/rules.ts';
import type { ServerState } from '#protocols/raft/node/state.ts';
import type { RaftStageStrings } from '#protocols/raft/strings/stage.ts';
import type { RaftObserved } from '#protocols/raft/verify/observer.ts';
import { memoryOf, type RaftMoment } from '#protocols/raft/verify/records.ts';
import { awaitedIndex, readTally } from './tally.ts';

interface Context {
  readonly node: NodeId;
  readonly state: ServerState;
  readonly moment: RaftMoment;
  readonly recent: readonly RaftMoment[];
  readonly observed: RaftObserved;
  readonly strings: RaftStageStrings['notes'];
  readonly words: SharedStageStrings;
}

/** There is room for only one note, so the most important comes first. */
export function noteOf(context: Context): string | undefined {
  return (
    leaderNote(context) ??
    readLeaseNote(context) ??
    timerNote(context) ??
    voteNote(context) ??
    truncationNote(context) ??
    termNote(context) ??
    membershipNote(context)
  );
}

function leaderNote({ node, state, strings }: Context): string | undefined {
  const successor = state.leading?.transfer?.to;
  if (successor != null) return strings.transfer(successor);
  // The counter shows a read's replies, unless it is needed for a write.
  const replies = awaitedIndex(state) === null ? null : readTally(state);
  if (replies === null) return undefined;
  const followers = [...replies.nodes, ...(replies.old?.nodes ?? [])].filter((id) => id !== node);
  return strings.readReplies(new Set(followers).size);
}

function readLeaseNote({ node, state, recent, words }: Context): string | undefined {
  if (state.leading?.leasing !== true) return undefined;
  return leaseNote(words, node, recent, leaseEnd(state), (clock) => isLeaseValid(state, clock));
}

/** Names the cause if the log's latest change deleted entries that did not conflict with the leader's. */
function truncationNote({ node, state: { env, log }, recent, strings }: Context): string | undefined {
  if (ruleOn(env, 'keep-matching-suffix')) return undefined;
  const logAt = ({ world }: RaftMoment) => memoryOf(world.nodes[node])?.log;
  const before = recent.findIndex((one) => logAt(one) !== log);
  const earlier = before < 1 ? undefined : logAt(recent[before]!);
  const end = lastIndex(log);
  const isCut = earlier !== undefined && lastIndex(earlier) > end && termAt(earlier, end) === termAt(log, end);
  return isCut && recent[before - 1]!.packet?.message.type === 'AppendEntries' ? strings.cutShort(end) : undefined;
}

function timerNote({ node, state, moment: { world }, strings }: Context): string | undefined {
  const { role, env, leaderId, log } = state;
  if (role !== 'follower' || !mayCampaign(state)) return undefined;
  if (!ruleOn(env, 'timer-for-new-voters') && !('election' in world.nodes[node]!.timers)) return strings.noTimer;
  if (ruleOn(env, 'refused-append-counts') || leaderId === null) return undefined;
  const leader = memoryOf(world.nodes[leaderId]);
  const progress = leader?.leading?.peers[node];
  if (progress?.mode !== 'probe') return undefined;
  const probed = progress.nextIndex - 1;
  return probed > log.base && termAt(log, probed) !== termAt(leader!.log, probed) ? strings.timerNotReset : undefined;
}

/** Shows a second or forgotten vote, and the votes of a term that has several candidates but no winner. */
function voteNote({ node, state, observed: { votes, leaders }, strings }: Context): string | undefined {
  const { currentTerm, votedFor, role, config } = state;
  const first = votes[node]?.[currentTerm];
  if (first === undefined) return undefined;
  if (votedFor !== first) return votedFor === null ? strings.forgotVote : strings.votedTwice(first, votedFor);
  if (role !== 'follower' || Number(Object.keys(leaders).at(-1)) >= currentTerm) return undefined;
  const cast = config.voters.flatMap((voter) => votes[voter]?.[currentTerm] ?? []);
  if (new Set(cast).size < 2 || config.old !== null) return undefined;
  if (first !== node) return strings.votedFor(first);
  return strings.gotVotes(cast.filter((candidate) => candidate === node).length, config.voters.length);
}

/** Marks the last leader until it has a successor, and a server whose term a refusal has just raised. */
function termNote({ node, state, moment, recent, observed, strings }: Context): string | undefined {
  if (state.role !== 'leader' && Object.values(observed.leaders).at(-1) === node) {
    const stepDown = notesBy<NoteParams>(node, recent).find((one) => one.note === 'steps-down-no-quorum')?.with;
    return stepDown?.term === state.currentTerm ? strings.lostQuorum : strings.formerLeader;
  }
  if (moment.node !== node || moment.packet === null || !('granted' in moment.packet.message)) return undefined;
  for (const effect of moment.effects)
    if (effect.type === 'note' && effect.note === 'newer-term')
      return strings.formerTerm((effect.with as NoteParams['newer-term']).currentTerm);
  return undefined;
}

/** Shows whose votes a leader or a candidate counts, if another voter disagrees. */
function membershipNote({ state: { role, config }, moment: { world }, strings }: Context): string | undefined {
  if (role === 'follower' || config.old !== null) return undefined;
  const own = config.voters.toSorted().join();
  const isDisputed = Object.entries(world.nodes).some(([id, record]) => {
    const other = memoryOf(record)?.config;
    return other !== undefined && isVoter(other, id) && other.voters.toSorted().join() !== own;
  });
  return isDisputed ? strings.voters(config.voters) : undefined;
}
