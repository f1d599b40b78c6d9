/** Two-phase commit on the stage: the coordinator's decision, and each participant's data, locks and outcome. */
import { toObject } from '#base/key-table.ts';
import type { Label, NodeSummary } from '#model/stage-view.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { compareNodes } from '#model/strings/en-phrases.ts';
import type { Topics } from '#model/view.ts';
import { isClientAnswer, isClientCall } from '#protocols/shared/client/node/wire.ts';
import { clientMessageLabel, keyValueOperations } from '#protocols/shared/client/view/stage.ts';
import { sharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { defineStageView, notesBy } from '#protocols/shared/kit/view/stage.ts';
import { commitStageStrings } from '#protocols/shared/transactions/strings/stage.ts';
import { operationsLabel, transactionOperations } from '#protocols/shared/transactions/view/stage.ts';
import { summariseClient, summariseServer, withTransaction } from '#protocols/shared/transactions/view/summary.ts';
import { lastChanged } from '#protocols/shared/transactions/view/topics.ts';
import type { NoteParams } from '#protocols/two-phase/node/notes.ts';
import { lookup } from '#protocols/two-phase/node/recent.ts';
import { participationsOn } from '#protocols/two-phase/node/recovery.ts';
import {
  acceptorQuorum,
  acceptorsIn,
  booleanSetting,
  coordinates,
  presumedDecision,
} from '#protocols/two-phase/node/settings.ts';
import { decisionIn, isDecided } from '#protocols/two-phase/node/state.ts';
import type {
  CommitMessage,
  Coordination,
  Decision,
  Durable,
  Message,
  Participation,
  ServerState,
  State,
  Vote,
} from '#protocols/two-phase/node/state.ts';
import { twoPhaseStageStrings } from '#protocols/two-phase/strings/stage.ts';
import { twoPhaseCommands } from '#protocols/two-phase/text/commands.ts';
import { transactionOf, type KnownTransaction, type TwoPhaseObserved } from '#protocols/two-phase/verify/observer.ts';
import { memoryOf, writtenOf, type TwoPhaseRecord } from '#protocols/two-phase/verify/records.ts';
import type { Timeline } from '#protocols/two-phase/verify/timeline.ts';
import { noteOf } from './stage-notes.ts';
import { progressIn } from './topics.ts';

export const twoPhaseStageView = defineStageView<State, Message, Durable, TwoPhaseObserved>((words, language) => {
  const operations = transactionOperations(words, keyValueOperations(words, twoPhaseCommands));
  return {
    ...operations,
    shape: 'star',
    server: (record, id, observed, topics) => summaryOf(record, id, observed, shownIn(observed, topics), language),
    note: (id, recent, observed, topics) =>
      noteOf(
        notesBy<NoteParams>(id, recent),
        shownIn(observed, topics),
        observed,
        twoPhaseStageStrings[language].notes,
      ),
    client: (record, id, { timelines }) => summariseClient(record, id, timelines),
    decision: (fact) => fact && { kind: fact.value === 'commit' ? 'commit' : 'abort' },
    message: (message, topics) =>
      isClientCall(message) || isClientAnswer(message)
        ? clientMessageLabel(words, operations, message)
        : ['COMMIT', 'ABORT', 'DECISION'].includes(message.type)
          ? withTransaction(messageLabel(message, language), message.tid, topics, language)
          : messageLabel(message, language),
  };
});

function shownIn(observed: TwoPhaseObserved, topics: Topics | undefined): string {
  return topics?.[0] ?? lastChanged(progressIn(observed))?.tid ?? '';
}

/** A server's badge, vote and counter refer to the transaction `tid`. */
function summaryOf(
  record: TwoPhaseRecord,
  id: NodeId,
  observed: TwoPhaseObserved,
  tid: string,
  language: Language,
): NodeSummary {
  const [words, commit] = [sharedStageStrings[language], commitStageStrings[language]];
  const [state, disk] = [memoryOf(record), writtenOf(record)];
  const shares = participationsOf(record);
  const timeline = observed.timelines.findLast((one) => one.tid === tid);
  const transaction = timeline && transactionOf(observed, tid);
  const presumed = timeline?.coordinators[0] === id && timeline.abandoned !== null ? 'abort' : null;
  const outcome = transaction === undefined ? null : (knownOutcome(record, id, transaction) ?? presumed);
  const phase = shares.find((share) => share.tid === tid)?.phase;
  const isCoordinator = timeline?.coordinators.includes(id) === true;
  const isInCharge = state !== null && coordinates(state.env);
  const remark = state && transaction ? remarkOn(state, transaction, observed, language) : '';
  const vote = otherVote(transaction?.votes[id]?.vote, timeline, language);
  const isUndecidedOnDisk = isCoordinator && outcome === null && state === null;
  const server = {
    id,
    record,
    store: toObject((state ?? disk)?.store),
    open: shares.filter((share) => !isDecided(share.phase)),
    shown: transaction && { tid, ops: transaction.ops, owners: timeline.owners },
    isCoordinator,
    outcome,
    detail: phase === 'prepared' ? commit.votedYes : state?.willVoteNo ? commit.willVoteNo : vote,
    note: isUndecidedOnDisk
      ? commit.undecidedOnDisk
      : isDecided(phase)
        ? twoPhaseStageStrings[language].manually
        : remark,
    placeholder: isCoordinator ? commit.undecided : isInCharge ? commit.idle : words.empty,
  };
  return {
    ...summariseServer(server, observed.timelines, language),
    ...(isInCharge && { isInCharge }),
    ...(state && (countAcceptors(state, tid) ?? countVotes(state.coordinating[tid]))),
  };
}

/** A vote after which a participant leaves the transaction. Once peers are asking, a no may be just a reply to them. */
function otherVote(vote: Vote | undefined, timeline: Timeline | undefined, language: Language): string {
  if (vote === 'readOnly') return commitStageStrings[language].readOnly;
  return vote === 'no' && timeline?.counts.asking === 0 ? twoPhaseStageStrings[language].votedNo : '';
}

/** What is unusual about a running server's record of a transaction. */
function remarkOn(
  state: ServerState,
  transaction: KnownTransaction,
  { doubts }: TwoPhaseObserved,
  language: Language,
): string {
  const strings = twoPhaseStageStrings[language];
  const { env, coordinating, participating, finished } = state;
  const { tid, coordinator, begun, heuristics, outcome, presumed } = transaction;
  const doubters = doubts.filter((doubt) => doubt.tid === tid).map(({ node }) => node);
  if (env.self in heuristics && lookup(finished, tid) !== undefined) return strings.manually;
  if (tid in coordinating) return begun > 1 ? strings.begunAgain : describeMiscount(coordinating[tid]!, language);
  if (tid in participating) return participating[tid]!.ops.length === 0 ? strings.noWork : '';
  if (doubters.includes(env.self) && lookup(finished, tid) === undefined) return strings.voteLost;
  const isPresuming = coordinator === env.self && doubters.length > 0 && !booleanSetting(env, 'paxosCommit');
  // Forgetting a decision that matches the presumption is routine.
  return isPresuming && (presumed || outcome !== presumedDecision(env)) ? strings.forgotten : '';
}

/** Lists the votes if one was counted twice, or if too few led to a commit. */
function describeMiscount({ phase, votes, participants }: Coordination, language: Language): string {
  const yes = votes.filter(([, vote]) => vote !== 'no').map(([node]) => node);
  const needed = phase === 'committed' ? participants.length : yes.length;
  return yes.length > 0 && new Set(yes).size < needed
    ? twoPhaseStageStrings[language].counted(yes.toSorted(compareNodes))
    : '';
}

/** The acceptors that have responded to a takeover in Paxos Commit. */
function countAcceptors({ env, takeovers }: ServerState, tid: string): Pick<NodeSummary, 'counter'> | null {
  const takeover = takeovers[tid];
  if (takeover === undefined) return null;
  const quorum = { need: acceptorQuorum(env), of: acceptorsIn(env).length };
  return takeover.phase === 'promising'
    ? { counter: { ...quorum, unit: 'promise', nodes: Object.keys(takeover.promises) } }
    : { counter: { ...quorum, unit: 'ack', nodes: takeover.accepted } };
}

/** A server that is down shows what it would recover from its disk. */
function participationsOf(record: TwoPhaseRecord): readonly Participation[] {
  const disk = writtenOf(record);
  return Object.values(memoryOf(record)?.participating ?? (disk === null ? {} : participationsOn(disk)));
}

function countVotes(coordination: Coordination | undefined): Pick<NodeSummary, 'counter'> {
  if (coordination?.phase !== 'voting') return {};
  const yes = coordination.votes.filter(([, vote]) => vote !== 'no').map(([node]) => node);
  const of = coordination.participants.length;
  return { counter: { unit: 'vote', nodes: yes, need: of, of } };
}

/** The outcome as far as this server knows it. */
function knownOutcome(record: TwoPhaseRecord, id: NodeId, transaction: KnownTransaction): Decision | null {
  const { tid, coordinator, outcome, decidedBy, heuristics } = transaction;
  const state = memoryOf(record);
  const latest = state ?? writtenOf(record);
  const phase = (state?.participating[tid] ?? state?.coordinating[tid])?.phase;
  if (phase !== undefined) return isDecided(phase) ? decisionIn(phase) : null;
  const finished = latest?.finished.findLast(([other]) => other === tid)?.[1];
  // Learning the real outcome does not undo a heuristic decision.
  if (finished !== undefined) return finished === 'readOnly' ? null : (heuristics[id] ?? finished);
  // A running coordinator forgets a transaction only when it is over.
  return decidedBy === id || (coordinator === id && state !== null) ? outcome : null;
}

function messageLabel(message: CommitMessage, language: Language): Label {
  const [words, commit] = [sharedStageStrings[language], commitStageStrings[language]];
  const { prepare, promise, accept, accepted } = twoPhaseStageStrings[language];
  if (message.type === 'WORK') return operationsLabel(words, message.ops);
  if (message.type === 'VOTE') return { text: message.vote === 'readOnly' ? commit.readOnly : words[message.vote] };
  if (message.type === 'DECISION')
    return { text: message.decision === 'unknown' ? commit.unknown : commit.outcomes[message.decision] };
  if (message.type === 'ACK' && message.damage) return { text: twoPhaseStageStrings[language].damage };
  if (message.type === 'PHASE_2A')
    return { text: accept[Object.values(message.votes).some(({ vote }) => vote === 'no') ? 'abort' : 'commit'] };
  const texts = {
    WORKED: words.done,
    PREPARE: commit.canCommit,
    COMMIT: commit.orders.commit,
    ABORT: commit.orders.abort,
    ACK: words.ok,
    INQUIRY: commit.askOutcome,
    DECISION_REQ: commit.askOutcome,
    PHASE_1A: prepare,
    PHASE_1B: promise,
    PHASE_2B: accepted,
    FORGOTTEN: commit.unknown,
  };
  return { text: texts[message.type] };
}
