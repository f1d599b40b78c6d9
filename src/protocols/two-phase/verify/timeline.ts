/**
 * Timelines of recent transactions for the lanes panel: what each node did, wrote, sent and locked, and what it cost.
 * They are part of the observer's state, so they are small and shared between events.
 */
import { withLast } from '#base/copies.ts';
import type { LaneMark, Span } from '#model/panels/panels.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { memoryOf, writtenOf } from '#protocols/shared/kit/verify/records.ts';
import { nextPeriod, type Period } from '#protocols/shared/transactions/verify/periods.ts';
import { heldBy, waitsFor } from '#protocols/shared/transactions/node/locks.ts';
import type { TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import type { NoteParams } from '#protocols/two-phase/node/notes.ts';
import { lookup } from '#protocols/two-phase/node/recent.ts';
import { ruleOn } from '#protocols/two-phase/node/rules.ts';
import { booleanSetting, logsParticipants, participantsIn } from '#protocols/two-phase/node/settings.ts';
import type { CommitMessage, Decision, RecordKind, ServerState, Vote } from '#protocols/two-phase/node/state.ts';
import type { TwoPhaseMoment, TwoPhaseWorld } from './records.ts';

export type SpanKind = Exclude<Span['kind'], 'committable' | 'abortable'>;
type LockState = 'held' | 'waiting';

export interface TimeLane {
  readonly spans: readonly (Period & { readonly kind: SpanKind })[];
  readonly locks: readonly (Period & { readonly state: LockState; readonly keys: readonly string[] })[];
  readonly marks: readonly {
    readonly at: Millis;
    readonly kind: LaneMark['kind'];
    readonly what: RecordKind | Vote | Decision;
  }[];
}
export type TimeMark = TimeLane['marks'][number];

/** Messages by their role in the protocol, log records by the role of the writer, and forced writes of acceptors. */
const NO_COUNTS = {
  work: 0,
  prepare: 0,
  vote: 0,
  decision: 0,
  ack: 0,
  asking: 0,
  acceptors: 0,
  coordinatorForced: 0,
  coordinatorUnforced: 0,
  participantForced: 0,
  participantUnforced: 0,
  acceptorForced: 0,
};
type Counts = typeof NO_COUNTS;

/** Copies field by field, because this runs on most events and a spread is several times slower. */
function copyOf(counts: Counts): Counts {
  return {
    work: counts.work,
    prepare: counts.prepare,
    vote: counts.vote,
    decision: counts.decision,
    ack: counts.ack,
    asking: counts.asking,
    acceptors: counts.acceptors,
    coordinatorForced: counts.coordinatorForced,
    coordinatorUnforced: counts.coordinatorUnforced,
    participantForced: counts.participantForced,
    participantUnforced: counts.participantUnforced,
    acceptorForced: counts.acceptorForced,
  };
}

export interface Timeline {
  readonly tid: TransactionId;
  readonly from: Millis;
  /** The server that began it, followed by any that began it again. */
  readonly coordinators: readonly NodeId[];
  /** The servers among which the keys are divided. */
  readonly owners: readonly NodeId[];
  /** When the coordinator restarted without a record of the undecided transaction, which aborts it. */
  readonly abandoned: Millis | null;
  /**
   * The time since which no node has been working on the transaction, in doubt about it, or waiting for an
   * acknowledgement.
   */
  readonly over: Millis | null;
  readonly lanes: { readonly [node: NodeId]: TimeLane };
  readonly counts: Readonly<Counts>;
}
export type Timelines = readonly Timeline[];

const PARTS: { readonly [T in CommitMessage['type']]: keyof Counts } = {
  WORK: 'work',
  WORKED: 'work',
  PREPARE: 'prepare',
  VOTE: 'vote',
  COMMIT: 'decision',
  ABORT: 'decision',
  ACK: 'ack',
  INQUIRY: 'asking',
  DECISION_REQ: 'asking',
  DECISION: 'asking',
  PHASE_1A: 'acceptors',
  PHASE_1B: 'acceptors',
  PHASE_2A: 'acceptors',
  PHASE_2B: 'acceptors',
  FORGOTTEN: 'acceptors',
};

/** All parameters that a claim or note can have. Each uses some of them. */
interface Said {
  readonly tid: TransactionId;
  readonly record: RecordKind;
  readonly forced: boolean;
  readonly role: 'coordinator' | 'participant';
  readonly vote: Vote;
  readonly decision: Decision;
  readonly outcome: Decision;
  readonly count: number;
  readonly of: number;
  readonly answer: NoteParams['answer-forced']['answer'];
  readonly logged: boolean;
}
type Observer = (book: Book, said: Said, state: ServerState | null) => void;

const FORCED = { coordinator: 'coordinatorForced', participant: 'participantForced' } as const;
const UNFORCED = { coordinator: 'coordinatorUnforced', participant: 'participantUnforced' } as const;

const CLAIMED: { readonly [claim: string]: Observer } = {
  begins: (book, { tid }, state) => begin(book, tid, participantsIn(state!.env)),
  logs(book, { tid, record, forced, role }) {
    mark(book, tid, forced ? 'forced' : 'unforced', record);
    tally(book, tid, (forced ? FORCED : UNFORCED)[role]);
  },
  votes(book, { tid, vote }, state) {
    mark(book, tid, vote, vote);
    // In Paxos Commit, a vote is forced even if it leaves no log record, because ballot 0 allows only one (§4.1).
    if (vote !== 'yes' && state !== null && booleanSetting(state.env, 'paxosCommit'))
      tally(book, tid, 'participantForced');
  },
  heuristic: (book, { tid, decision }) => mark(book, tid, 'heuristic', decision),
};

/** Counts the forced write that goes with an acceptor's note. */
const forcedWrite: Observer = (book, { tid, count, of }) => {
  if (count === of) tally(book, tid, 'acceptorForced');
};

const NOTED: { readonly [note: string]: Observer } = {
  'heuristic-damage': (book, { tid, outcome }) => mark(book, tid, 'damage', outcome),
  'acceptor-takes-vote': forcedWrite,
  'acceptor-promises': forcedWrite,
  'acceptor-accepts': forcedWrite,
  'takes-over': forcedWrite,
  // A write with a log record is counted with that record. A coordinator's write for its client is not part of the
  // protocol.
  'answer-forced'(book, { tid, answer, logged }) {
    if (answer !== 'aborted' && !logged) tally(book, tid, 'participantForced');
  },
};

export function observeTimelines(
  timelines: Timelines,
  { node, world, choice, effects }: TwoPhaseMoment,
  was: TwoPhaseWorld,
  isDecided: (tid: TransactionId) => boolean,
): Timelines {
  const [before, after] = node === null ? [] : [was.nodes[node], world.nodes[node]];
  if (node === null || (before === after && effects.length === 0)) return timelines;
  const book: Book = { timelines, draft: null, node, now: world.now, isDecided };
  const state = memoryOf(after);
  if ((choice?.type === 'crash' || after!.status === 'down') && before!.status !== 'down')
    crash(book, writtenOf(before)?.log ?? [], writtenOf(after)?.log ?? []);
  for (const effect of effects) {
    if (effect.type === 'send' && 'tid' in effect.message) tally(book, effect.message.tid, PARTS[effect.message.type]);
    else if (effect.type === 'fact' && effect.fact.type === 'claims')
      CLAIMED[effect.fact.claim]?.(book, effect.fact.with as unknown as Said, state ?? memoryOf(before));
    else if (effect.type === 'note') NOTED[effect.note]?.(book, effect.with as unknown as Said, state);
  }
  if (choice?.type === 'restart' && state !== null) abandon(book, state, choice.disk === undefined);
  const known = choice?.type === 'restart' ? null : memoryOf(before);
  if (state !== null)
    for (const tid of known === null ? book.timelines.map((timeline) => timeline.tid) : touched(state, known))
      see(book, tid, state, known);
  return book.timelines;
}

const NONE: ReadonlySet<TransactionId> = new Set();

/** The transactions that started, ended or changed at this server. */
function touched(state: ServerState, before: ServerState): ReadonlySet<TransactionId> {
  let found: Set<TransactionId> | null = null;
  for (const part of ['participating', 'coordinating', 'takeovers'] as const) {
    const [is, has] = [state[part], before[part]];
    if (is === has) continue;
    for (const tid in is) if (is[tid]!.phase !== has[tid]?.phase) (found ??= new Set()).add(tid);
    for (const tid in has) if (is[tid] === undefined) (found ??= new Set()).add(tid);
  }
  return found ?? NONE;
}

/** A mutable timeline, copied at most once per event. */
interface Draft extends Timeline {
  coordinators: readonly NodeId[];
  abandoned: Millis | null;
  over: Millis | null;
  readonly lanes: { [node: NodeId]: TimeLane };
  readonly counts: Counts;
}

/** Limits: timelines, marks in a lane, and log records that are examined. */
const MOST = { stories: 8, marks: 30, records: 24 };
const EMPTY: TimeLane = { spans: [], locks: [], marks: [] };

/** Collects what a node does in one event into copies of the timelines. `isDecided` uses the observer's knowledge. */
interface Book {
  timelines: Timelines;
  draft: Draft | null;
  readonly node: NodeId;
  readonly now: Millis;
  readonly isDecided: (tid: TransactionId) => boolean;
}

/** Starts a timeline. If the list is full, it replaces another one. */
function begin(book: Book, tid: TransactionId, owners: readonly NodeId[]): void {
  const all = book.timelines;
  const again = open(book, tid);
  if (again !== null) {
    again.abandoned = null;
    again.coordinators = withLast(again.coordinators, book.node);
    return;
  }
  const fresh: Timeline = {
    tid,
    from: book.now,
    coordinators: [book.node],
    owners,
    abandoned: null,
    over: null,
    lanes: {},
    counts: NO_COUNTS,
  };
  book.timelines = [...(all.length < MOST.stories ? all : all.toSpliced(findSpare(all), 1)), fresh];
}

/** The index of the timeline that finished first, or else of the oldest, preferably without a server in doubt. */
function findSpare(all: Timelines): number {
  const earliest = all.reduce((time, { over }) => Math.min(time, over ?? Infinity), Infinity);
  if (earliest < Infinity) return all.findIndex(({ over }) => over === earliest);
  const isInDoubt = ({ spans }: TimeLane): boolean => spans.findLast(({ kind }) => kind !== 'down')?.kind === 'inDoubt';
  return Math.max(
    0,
    all.findIndex(({ lanes }) => !Object.values(lanes).some(isInDoubt)),
  );
}

/** Returns the timeline to write to, or null if it is no longer kept. */
function open(book: Book, tid: TransactionId): Draft | null {
  if (book.draft?.tid === tid) return book.draft;
  const at = book.timelines.findLastIndex((timeline) => timeline.tid === tid);
  if (at < 0) return null;
  const { from, coordinators, owners, abandoned, over, lanes, counts } = book.timelines[at]!;
  book.draft = { tid, from, coordinators, owners, abandoned, over, lanes: { ...lanes }, counts: copyOf(counts) };
  book.timelines = book.timelines.with(at, book.draft);
  return book.draft;
}

function inLane(book: Book, tid: TransactionId, next: (lane: TimeLane) => Partial<TimeLane>): void {
  const draft = open(book, tid);
  const lane = draft?.lanes[book.node] ?? EMPTY;
  if (draft === null) return;
  const { spans = lane.spans, locks = lane.locks, marks = lane.marks } = next(lane);
  draft.lanes[book.node] = { spans, locks, marks };
}

function tally(book: Book, tid: TransactionId, part: keyof Counts): void {
  const draft = open(book, tid);
  if (draft !== null) draft.counts[part] += 1;
}

function mark(book: Book, tid: TransactionId, kind: TimeMark['kind'], what: TimeMark['what']): void {
  inLane(book, tid, ({ marks }) => ({ marks: withLast(marks.slice(-MOST.marks), { at: book.now, kind, what }) }));
  // Extend a finished timeline to include later records, such as the end record.
  const draft = open(book, tid);
  if (draft !== null && draft.over !== null) draft.over = book.now;
}

function span(book: Book, tid: TransactionId, kind: SpanKind | null): void {
  inLane(book, tid, ({ spans }) => {
    const last = spans.at(-1);
    return last?.to === null && last.kind === kind ? {} : { spans: nextPeriod(spans, book.now, kind && { kind }) };
  });
}

function lock(book: Book, tid: TransactionId, state: LockState | null, keys: readonly string[]): void {
  inLane(book, tid, ({ locks }) => {
    const last = locks.at(-1);
    return last?.to === null && last.state === state
      ? {}
      : { locks: nextPeriod(locks, book.now, state && { state, keys }) };
  });
}

/** Records a crash, which loses the memory and possibly the unforced records. */
function crash(book: Book, written: ServerState['log'], kept: ServerState['log']): void {
  for (const { tid, lanes } of book.timelines) {
    const lane = lanes[book.node];
    if (lane?.spans.at(-1)?.to === null) span(book, tid, 'down');
    if (lane?.locks.at(-1)?.to === null) lock(book, tid, null, []);
  }
  for (const record of written.slice(-MOST.records))
    if (!kept.includes(record)) mark(book, record.tid, 'lost', record.kind);
}

/** Marks the undecided transactions that a restarted coordinator has forgotten. */
function abandon(book: Book, { env, coordinating }: ServerState, hasOwnDisk: boolean): void {
  // With presumed commit and Paxos Commit, a transaction whose collecting record was lost may still commit.
  if (logsParticipants(env) && !(hasOwnDisk && ruleOn(env, 'force-collecting-record'))) return;
  for (const { tid, coordinators } of book.timelines)
    if (coordinators[0] === book.node && coordinating[tid] === undefined && !book.isDecided(tid))
      open(book, tid)!.abandoned ??= book.now;
}

/** Updates a transaction's lane from this node's current memory. */
function see(book: Book, tid: TransactionId, state: ServerState, before: ServerState | null): void {
  const lane = book.timelines.findLast((timeline) => timeline.tid === tid)?.lanes[book.node];
  const last = lane?.spans.at(-1);
  const present = presentIn(state, tid);
  const kind = present ?? endingIn(state, tid, lane);
  const ended = last === undefined ? lane === undefined : last.kind === 'committed' || last.kind === 'aborted';
  if (kind !== null && (last?.to === null || present !== null || !ended)) span(book, tid, kind);
  else if (last?.to === null && (before === null ? last.kind === 'down' : presentIn(before, tid) !== null))
    span(book, tid, null);
  const waiting = waitsFor(state.locks, tid);
  const keys = waiting.length > 0 ? waiting : heldBy(state.locks, tid);
  if (keys.length > 0 || lane?.locks.at(-1)?.to === null)
    lock(book, tid, keys.length === 0 ? null : waiting.length > 0 ? 'waiting' : 'held', keys);
  const draft = open(book, tid);
  if (draft === null) return;
  const busy = Object.values(draft.lanes).some(({ spans }) => isBusy(spans.at(-1)));
  draft.over = busy || (draft.abandoned === null && !book.isDecided(tid)) ? null : (draft.over ?? book.now);
}

function isBusy(last: TimeLane['spans'][number] | undefined): boolean {
  return last?.to === null && (last.kind === 'working' || last.kind === 'inDoubt' || last.kind === 'down');
}

/** The kind of span for a transaction in this node's memory, or null if it is not there. */
function presentIn({ participating, coordinating, takeovers }: ServerState, tid: TransactionId): SpanKind | null {
  const phase = participating[tid]?.phase ?? coordinating[tid]?.phase ?? takeovers[tid]?.phase;
  if (phase === undefined) return null;
  return phase === 'prepared' ? 'inDoubt' : phase === 'committed' || phase === 'aborted' ? phase : 'working';
}

/** The kind of span for a transaction's outcome at this node, or null if it has none. */
function endingIn({ finished }: ServerState, tid: TransactionId, lane = EMPTY): SpanKind | null {
  // Learning the real outcome does not undo a heuristic decision.
  const learned = lookup(finished, tid);
  const finish = learned && (lane.marks.find(({ kind }) => kind === 'heuristic')?.what ?? learned);
  return finish === 'commit' ? 'committed' : finish === 'abort' ? 'aborted' : null;
}
