/**
 * What the observer records for properties and panels: each transaction's real outcome and votes, which participants
 * have applied the outcome, and the store that the committed transactions should produce. It is built from the servers'
 * claims.
 */
import { withField, withLast } from '#base/copies.ts';
import { tableOf, type KeyTable } from '#base/key-table.ts';
import { getOwn } from '#base/own.ts';
import type { Observer } from '#model/property.ts';
import type { Scenario } from '#model/trace.ts';
import type { Draft, Millis, NodeId, Plain } from '#model/protocol.ts';
import { shallowEqual } from '#model/turn.ts';
import type { Tolerance } from '#protocols/shared/kit/verify/premises.ts';
import { observeFaultFree, type FaultFreeSince } from '#protocols/shared/kit/verify/fault-free.ts';
import { withSetback, type Setback } from '#protocols/shared/kit/verify/setbacks.ts';
import { execute, keysOf, readsOnly, storesOn, applyWrites } from '#protocols/shared/transactions/node/operations.ts';
import type { Operation, Reads, Store, TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import { numberIn, requestOf } from '#protocols/shared/transactions/node/placement.ts';
import { lookup, withRecent, type Recent } from '#protocols/two-phase/node/recent.ts';
import { booleanSetting, coordinates, numberSetting } from '#protocols/two-phase/node/settings.ts';
import { decisionIn } from '#protocols/two-phase/node/state.ts';
import type { Decision, Durable, Message, Nodes, State, Vote } from '#protocols/two-phase/node/state.ts';
import { NO_HEURISTIC_REQUESTS, observeHeuristics } from './heuristics.ts';
import { memoryOf, type TwoPhaseMoment } from './records.ts';
import { observeTimelines, type Timelines } from './timeline.ts';

/** A participant's vote, with what it has read and would write. */
interface Voted {
  readonly vote: Vote;
  readonly ops: readonly Operation[];
  readonly reads: Reads;
  readonly writes: Store;
}

/** A transaction that has just begun. */
const UNDECIDED = {
  /** How often the transaction was begun. More than once is a violation. */
  begun: 1,
  /** The outcome, or null while undecided. */
  outcome: null as Decision | null,
  decidedAt: null as Millis | null,
  decidedBy: null as NodeId | null,
  /** True if no node has decided it, but a presumed outcome was sent. */
  presumed: false,
  votes: {} as { readonly [node: NodeId]: Voted },
  /** The first outcome that each participant applied. */
  settled: {} as { readonly [node: NodeId]: Decision },
  heuristics: {} as { readonly [node: NodeId]: Decision },
};

export interface KnownTransaction extends Readonly<typeof UNDECIDED> {
  readonly tid: TransactionId;
  readonly number: number;
  readonly client: NodeId;
  readonly ops: readonly Operation[];
  readonly participants: Nodes;
  readonly coordinator: NodeId;
}

/** A key for which a transaction behaved differently than it would have if run serially after the committed ones. */
type Difference = { readonly key: string; readonly found: string | null; readonly right: string | null };

type Since = { readonly tid: TransactionId; readonly since: Millis };

export type TwoPhaseObserved = Readonly<ReturnType<typeof initial>>;

function initial({ disks }: Pick<Scenario, 'disks'>) {
  return {
    transactions: [] as readonly KnownTransaction[],
    /** The store after all committed transactions, each applied when it was decided. */
    model: tableOf(storesOn(disks)),
    /** A value that this event read or would overwrite, and that differs from the committed value. */
    odd: null as (Difference & { readonly tid: TransactionId; readonly node: NodeId }) | null,
    /** The keys that an operator's heuristic decision has written or unlocked. */
    guessedKeys: [] as readonly string[],
    /** The first reply to each request that writes, by request id. */
    answers: [] as Recent<Decision>,
    /** Participants that voted yes and have not learned the outcome. */
    doubts: [] as readonly (Since & { readonly node: NodeId })[],
    /** Decisions that still need acknowledgements. */
    unended: [] as readonly Since[],
    faultFreeSince: 0 as FaultFreeSince,
    /** The ballots of Paxos Commit that an acceptor has responded to. */
    setbacks: [] as readonly Setback[],
    heuristicRequests: NO_HEURISTIC_REQUESTS,
    timelines: [] as Timelines,
  };
}

/** Inquiries and decisions are repeated at any latency, but a ballot of Paxos Commit must end before the next begins. */
export const TOLERANCE: Tolerance = {
  maxLatency: (env) =>
    booleanSetting(env, 'paxosCommit')
      ? Math.max(USUAL_LATENCY_MS, numberSetting(env, 'decisionTimeout') / 4)
      : Infinity,
  drift: 2,
};

/** Above this latency, the deadlines grow in proportion to it. */
export const USUAL_LATENCY_MS: Millis = 100;

export const twoPhaseObserver: Observer<State, Message, Durable, TwoPhaseObserved> = {
  initial,
  observe(observed, moment, was) {
    const heuristicRequests = observeHeuristics(observed.heuristicRequests, moment, was);
    const next = observeFacts(
      heuristicRequests === observed.heuristicRequests ? observed : { ...observed, heuristicRequests },
      moment,
    );
    const faultFreeSince = observeFaultFree(observed.faultFreeSince, moment, TOLERANCE);
    const timelines = observeTimelines(
      observed.timelines,
      moment,
      was,
      (tid) => transactionOf(next, tid)?.outcome != null,
    );
    const setbacks = observeSetbacks(next, moment);
    if (faultFreeSince === next.faultFreeSince && timelines === next.timelines && setbacks === next.setbacks)
      return next;
    const whole = draftOf(next);
    whole.faultFreeSince = faultFreeSince;
    whole.timelines = timelines;
    whole.setbacks = setbacks;
    return whole;
  },
};

function observeSetbacks({ setbacks, transactions }: TwoPhaseObserved, { node, packet, world }: TwoPhaseMoment) {
  const message = packet?.message;
  if (node === null || message?.type !== 'PHASE_1B') return setbacks;
  return withSetback(setbacks, { tid: message.tid, node, attempt: message.ballot, at: world.now }, transactions);
}

type Next = Draft<TwoPhaseObserved>;

/** Copies field by field, because this runs on most events and a spread is several times slower. */
function draftOf(observed: TwoPhaseObserved): Next {
  const {
    transactions,
    model,
    odd,
    guessedKeys,
    answers,
    doubts,
    unended,
    faultFreeSince,
    setbacks,
    heuristicRequests,
    timelines,
  } = observed;
  return {
    transactions,
    model,
    odd,
    guessedKeys,
    answers,
    doubts,
    unended,
    faultFreeSince,
    setbacks,
    heuristicRequests,
    timelines,
  };
}

/** All parameters that a server's claim can have. Each claim uses some of them. */
export type ClaimedFacts = Voted & {
  readonly tid: TransactionId;
  readonly client: NodeId;
  readonly participants: Nodes;
  readonly decision: Decision;
  /** The kind of log record. */
  readonly record: string;
  /** The receiver of a presumed outcome. */
  readonly to: NodeId;
  /** True if the participant had voted yes. */
  readonly prepared: boolean;
};

const OBSERVED: { readonly [claim: string]: (next: Next, said: ClaimedFacts, moment: TwoPhaseMoment) => void } = {
  begins: begun,
  votes: voted,
  decides: (next, said, moment) => decided(next, said, moment, false),
  presumes(next, said, moment) {
    // After a heuristic decision, a participant still waits for the outcome and then passes it on to peers.
    const guesses = transactionOf(next, said.tid)?.heuristics[said.to] !== undefined;
    if (
      guesses ||
      isInDoubt(next, said.tid, said.to) ||
      (said.to === moment.node && hasUnreportedVote(next, said.tid, moment))
    )
      decided(next, said, moment, true);
  },
  settles: (next, { tid, decision }, { node }) => markSettled(next, node!, tid, decision),
  heuristic: (next, { tid, decision }, { node }) => guessed(next, node!, tid, decision),
  logs(next, { tid, record }) {
    if (record === 'end') next.unended = next.unended.filter((other) => other.tid !== tid);
  },
};

/** Observes everything that the safety properties need, leaving out faults and timelines. */
export function observeFacts(observed: TwoPhaseObserved, moment: TwoPhaseMoment): TwoPhaseObserved {
  let next: Next | null = observed.odd === null ? null : { ...observed, odd: null };
  for (const effect of moment.effects) {
    if (effect.type === 'fact' && effect.fact.type === 'claims')
      OBSERVED[effect.fact.claim]?.((next ??= draftOf(observed)), effect.fact.with as unknown as ClaimedFacts, moment);
    else if (effect.type === 'send' && effect.message.type === 'ClientReply')
      answered((next ??= draftOf(observed)), effect);
  }
  if (moment.choice?.type === 'restart') reconcile((next ??= draftOf(observed)), moment);
  return next === null || shallowEqual(observed, next) ? observed : next;
}

/** Whether a server that is restarting may have crashed between logging its vote and reporting it. */
function hasUnreportedVote(observed: TwoPhaseObserved, tid: TransactionId, { choice, node }: TwoPhaseMoment): boolean {
  const known = transactionOf(observed, tid);
  return choice?.type === 'restart' && known?.outcome === null && known.votes[node!] === undefined;
}

/** Catches up at a restart, because a torn step may have changed the disk without emitting its claim. */
function reconcile(next: Next, moment: TwoPhaseMoment): void {
  const node = moment.node!;
  const state = memoryOf(moment.world.nodes[node]);
  if (state === null) return;
  const { doubts, unended } = next;
  const isOver = ({ tid }: Since) =>
    state.coordinating[tid] === undefined && transactionOf(next, tid)?.coordinator === node;
  if (coordinates(state.env) && unended.some(isOver)) next.unended = unended.filter((one) => !isOver(one));
  for (const { phase, ...share } of Object.values(state.participating)) {
    const known = transactionOf(next, share.tid);
    if (phase === 'prepared' && known?.outcome === null && known.votes[node] === undefined)
      voted(next, { ...share, vote: 'yes' }, moment);
  }
  for (const { tid } of doubts.filter((doubt) => doubt.node === node)) {
    const phase = state.participating[tid]?.phase;
    const finish = lookup(state.finished, tid);
    if (phase === 'committed' || phase === 'aborted') guessed(next, node, tid, decisionIn(phase));
    else if (phase !== 'prepared' && (finish === 'commit' || finish === 'abort')) markSettled(next, node, tid, finish);
  }
}

/** How many transactions are remembered; finished ones are dropped first. */
const MOST = 32;

/** Replaces a transaction with a copy for the caller to modify. Copies field by field for speed, like `draftOf`. */
function renew(next: Next, known: KnownTransaction): Draft<KnownTransaction> {
  const copy: Draft<KnownTransaction> = {
    begun: known.begun,
    outcome: known.outcome,
    decidedAt: known.decidedAt,
    decidedBy: known.decidedBy,
    presumed: known.presumed,
    votes: known.votes,
    settled: known.settled,
    heuristics: known.heuristics,
    tid: known.tid,
    number: known.number,
    client: known.client,
    ops: known.ops,
    participants: known.participants,
    coordinator: known.coordinator,
  };
  const at = next.transactions.findLastIndex(({ tid }) => tid === known.tid);
  next.transactions = at < 0 ? withLast(next.transactions, copy) : next.transactions.with(at, copy);
  return copy;
}

function begun(next: Next, { tid, client, ops, participants }: ClaimedFacts, { node }: TwoPhaseMoment): void {
  const known = transactionOf(next, tid);
  if (known !== undefined) {
    renew(next, known).begun += 1;
    return;
  }
  const over = next.transactions.findIndex(
    (other) => other.outcome !== null && !next.doubts.some((doubt) => doubt.tid === other.tid),
  );
  if (next.transactions.length >= MOST && over >= 0) next.transactions = next.transactions.toSpliced(over, 1);
  renew(next, { tid, number: numberIn(tid), client, ops, participants, coordinator: node!, ...UNDECIDED });
}

type Ballot = Pick<ClaimedFacts, 'tid' | keyof Voted>;

function voted(next: Next, { tid, vote, ops, reads, writes }: Ballot, { node, world }: TwoPhaseMoment): void {
  const known = transactionOf(next, tid);
  // A yes or read-only vote is final. A read-only voter forgets its vote, and votes no on a late duplicate of PREPARE.
  if (known === undefined || (known.votes[node!]?.vote ?? 'no') !== 'no') return;
  const odd = vote === 'no' ? null : differs(next.model, next.guessedKeys, { ops, reads, writes });
  if (odd !== null) next.odd = { tid, node: node!, ...odd };
  renew(next, known).votes = withField(known.votes, node!, { vote, ops, reads, writes });
  if (vote === 'yes') next.doubts = [...next.doubts, { tid, node: node!, since: world.now }];
}

function decided(
  next: Next,
  { tid, decision }: ClaimedFacts,
  { node, world }: TwoPhaseMoment,
  presumed: boolean,
): void {
  const known = transactionOf(next, tid);
  if (known === undefined || known.outcome !== null) return;
  Object.assign(renew(next, known), { outcome: decision, decidedAt: world.now, decidedBy: node, presumed });
  if (!presumed && memoryOf(world.nodes[node!])?.coordinating[tid] !== undefined)
    next.unended = [...next.unended, { tid, since: world.now }];
  if (decision === 'abort') return;
  const { model } = next;
  for (const [voter, { vote, ops, reads, writes }] of Object.entries(known.votes)) {
    if (vote !== 'yes') continue;
    // The values that it overwrites must not have changed since its vote.
    const odd = known.begun > 1 || next.odd !== null ? null : differs(model, next.guessedKeys, { ops, reads, writes });
    if (odd !== null) next.odd = { tid, node: voter, ...odd };
    next.model = applyWrites(next.model, writes);
  }
}

function markSettled(next: Next, node: NodeId, tid: TransactionId, decision: Decision): void {
  const known = transactionOf(next, tid);
  learned(next, node, tid);
  if (known !== undefined && known.settled[node] === undefined && !isReadOnlyVoter(known, node))
    renew(next, known).settled = withField(known.settled, node, decision);
}

function guessed(next: Next, node: NodeId, tid: TransactionId, decision: Decision): void {
  const known = transactionOf(next, tid);
  if (known === undefined) return;
  learned(next, node, tid);
  next.guessedKeys = [...new Set([...next.guessedKeys, ...keysOf((known.votes[node] ?? known).ops)])];
  renew(next, known).heuristics = withField(known.heuristics, node, decision);
}

type MomentEffect = TwoPhaseMoment['effects'][number];

export type Answer = { readonly request: string; readonly outcome: Decision; readonly result: Plain };

/** The outcome that an effect reports to a client, or null if it is not such a reply. */
export function answerIn(effect: MomentEffect): Answer | null {
  if (effect.type !== 'send' || effect.message.type !== 'ClientReply') return null;
  const { to, message } = effect;
  const request = `${to}.${message.seq}`;
  if (message.status === 'ok') return { request, outcome: 'commit', result: message.result };
  return message.status === 'refused' && message.why === 'aborted' ? { request, outcome: 'abort', result: null } : null;
}

function answered(next: Next, effect: MomentEffect): void {
  const answer = answerIn(effect);
  if (answer === null || lookup(next.answers, answer.request) !== undefined) return;
  const { client, seq } = requestOf(answer.request);
  // All attempts of a request have the same operations, and the latest is the quickest to find.
  const asked = next.transactions.findLast((known) => known.client === client && requestOf(known.tid).seq === seq);
  if (asked === undefined || !readsOnly(asked.ops))
    next.answers = withRecent(next.answers, answer.request, answer.outcome);
}

function learned(next: Next, node: NodeId, tid: TransactionId): void {
  if (isInDoubt(next, tid, node)) next.doubts = next.doubts.filter((doubt) => doubt.tid !== tid || doubt.node !== node);
}

/** True if the node is still waiting for the outcome. A node that already knows it ignores further replies. */
export function isInDoubt({ doubts }: TwoPhaseObserved, tid: TransactionId, node: NodeId): boolean {
  return doubts.some((doubt) => doubt.tid === tid && doubt.node === node);
}

/**
 * A read-only voter takes no further part (R* §3). It forgets the transaction, and its reaction to a late duplicate of
 * its work has no effect.
 */
export function isReadOnlyVoter({ votes }: KnownTransaction, node: NodeId): boolean {
  return votes[node]?.vote === 'readOnly';
}

export function transactionOf({ transactions }: TwoPhaseObserved, tid: TransactionId): KnownTransaction | undefined {
  for (let at = transactions.length - 1; at >= 0; at--) if (transactions[at]!.tid === tid) return transactions[at];
  return undefined;
}

/** The first key, except for the `ignored` ones, for which the reads or writes differ from a serial execution. */
function differs(
  store: KeyTable<string>,
  ignored: readonly string[],
  { ops, reads, writes }: Omit<Voted, 'vote'>,
): Difference | null {
  const ideal = execute(store, ignored.length === 0 ? ops : ops.filter(({ key }) => !ignored.includes(key)));
  if (ideal.how === 'refused') {
    const { operation, found } = ideal.refusal;
    return { key: operation.key, found: getOwn(writes, operation.key) ?? null, right: found };
  }
  for (const [did, right] of [[reads, ideal.reads] as const, [writes, ideal.writes] as const])
    for (const key in right)
      if (getOwn(right, key) !== getOwn(did, key))
        return { key, found: getOwn(did, key) ?? null, right: getOwn(right, key) ?? null };
  return null;
}
