/**
 * The global history that the properties need but that no server knows: the leaders, the proposed, committed and
 * delivered transactions, and pending reads. It is built from the servers' claims, and is small, immutable and shared
 * between events.
 */
import { countWhile } from '#base/binary-search.ts';
import { append, at, replace, sequence, type Sequence } from '#base/sequence.ts';
import { withoutKey } from '#base/table.ts';
import { splitOperationId } from '#model/operation.ts';
import type { Observer } from '#model/property.ts';
import type { Draft, Millis, NodeId, OpId } from '#model/protocol.ts';
import { shallowEqual } from '#model/turn.ts';
import { readMode } from '#protocols/shared/client/node/key-value.ts';
import {
  initialReference,
  pendingCommand,
  withCommand,
  type ReferenceStore,
} from '#protocols/shared/client/verify/reference-store.ts';
import { lastLogged, txnAt, type Log } from '#protocols/zab/node/history.ts';
import type { ClaimParams, NoteParams } from '#protocols/zab/node/notes.ts';
import type { Durable, Message, State } from '#protocols/zab/node/state.ts';
import { counterOf, epochOf, type Zxid } from '#protocols/zab/node/zxid.ts';
import { observeLiveness, INITIAL_LIVENESS } from './liveness.ts';
import {
  isBetterVote,
  latestOf,
  memoryOf,
  writtenOf,
  type VoteRank,
  type ZabMoment,
  type ZabWorld,
} from './records.ts';

/** `epoch` is the epoch of the leader that committed the transaction. Leaders of later epochs must have it. */
export interface CommittedTxn {
  readonly zxid: Zxid;
  readonly value: string;
  readonly epoch: number;
  readonly by: NodeId;
}

/**
 * A delivery in this event. `previous` is what this server delivered before it, and `expected` is what other servers
 * delivered next, if anything.
 */
export interface Delivery extends Readonly<ClaimParams['delivers']> {
  readonly previous: Zxid;
  readonly expected: CommittedTxn | null;
}

const NO_DELIVERIES: readonly Delivery[] = [];

type ByEpoch<T> = { readonly [epoch: number]: T };
type ByNode<T> = { readonly [node: NodeId]: T };

/** The observer's state before any event. */
export const NOTHING = {
  /** The first leader of each epoch. */
  leaders: {} as ByEpoch<NodeId>,
  /** The history with which each epoch's leader began. */
  initial: {} as ByEpoch<{ readonly leader: NodeId; readonly lastZxid: Zxid; readonly log: Log }>,
  /** The proposals of each epoch, indexed by counter - 1. */
  proposed: {} as ByEpoch<Sequence<string>>,
  /** The committed transactions, in delivery order. */
  committed: sequence<CommittedTxn>(),
  /** The last zxid that the leader of each epoch committed. */
  commits: {} as ByEpoch<Zxid>,
  /** The last zxid in a scenario's starting snapshots. The observer did not see those transactions commit. */
  given: 0,
  /** Each server's position in the delivery order. `most` is the furthest it has ever reached. */
  places: {} as ByNode<{ readonly last: Zxid; readonly most: Zxid }>,
  /** The deliveries in this event. */
  deliveries: NO_DELIVERIES,
  /** For each server and round, its own epoch and zxid when it began looking for a leader, and the time. */
  looks: {} as ByNode<{ readonly [round: number]: VoteRank & { readonly at: Millis } }>,
  /** For each pending read, what was committed when the client sent it. */
  reads: {} as { readonly [op: OpId]: ByEpoch<Zxid> },
  /** For each client, the zxid under which each command was first executed, or 0 if it was not. Indexed by seq - 1. */
  executed: {} as ByNode<Sequence<Zxid>>,
  /** Each client's latest read after sync(), with the epoch and the position at which it was served. */
  syncedReads: {} as ByNode<{ readonly seq: number; readonly epoch: number; readonly zxid: Zxid }>,
  reference: null as ReferenceStore,
  /** How each learner was last synchronised and by which leader, for the panels. */
  syncs: {} as ByNode<NoteParams['sync-chosen'] & { readonly leader: NodeId }>,
  liveness: INITIAL_LIVENESS,
};

export type ZabObserved = Readonly<typeof NOTHING>;

export const zabObserver: Observer<State, Message, Durable, ZabObserved> = {
  initial: ({ disks }) => ({ ...NOTHING, reference: initialReference(disks) }),
  observe(observed, moment, was) {
    const next = observeClaims(observed, moment, was);
    const liveness = observeLiveness(observed.liveness, moment, was);
    return liveness === observed.liveness ? next : { ...next, liveness };
  },
};

/** Observes everything that the safety properties need, leaving out liveness. */
export function observeClaims(observed: ZabObserved, moment: ZabMoment, was: ZabWorld): ZabObserved {
  const { choice, effects, world } = moment;
  const node = moment.node ?? '';
  const next: Draft<ZabObserved> = { ...observed, deliveries: NO_DELIVERIES };
  // A single server may deliver transactions in the same step in which it starts.
  const disk = choice?.type === 'restart' ? writtenOf(was.nodes[node]) : null;
  if (disk !== null) observeStart(next, node, Math.min(disk.snapshot.zxid, disk.snapshot.through));
  for (const effect of effects) {
    if (effect.type === 'fact') {
      const { fact } = effect;
      if (fact.type === 'leads') observeLeader(next, node, fact.epoch, world);
      else if (fact.type === 'claims')
        CLAIMS[fact.claim as keyof ClaimParams]?.(next, node, fact.with as never, world, was);
    } else if (effect.type === 'note' && effect.note === 'sync-chosen') {
      const chosen = effect.with as NoteParams['sync-chosen'];
      next.syncs = { ...next.syncs, [chosen.learner]: { ...chosen, leader: node } };
    } else if (effect.type === 'invoke') {
      const config = world.nodes[node]?.state?.env.config ?? {};
      if (readMode(effect.command, config) !== null) next.reads = { ...next.reads, [effect.op]: next.commits };
    } else if (effect.type === 'reply') next.reads = withoutKey(next.reads, effect.op);
  }
  // After a restart or a snapshot, the server jumps to a new position without delivering the transactions in between.
  const here = memoryOf(world.nodes[node])?.lastCommitted;
  if (here !== undefined && here !== (next.places[node]?.last ?? 0)) {
    if (next.committed.length === 0) next.given = Math.max(next.given, here);
    // A snapshot of an uncommitted history takes a server past everything that was delivered.
    if (here > (next.reference?.upTo ?? Infinity)) next.reference = null;
    deliveredUpTo(next, node, here);
  }
  return shallowEqual(observed, next) ? observed : next;
}

/** The snapshot with which a server first starts comes from the scenario. Any later one was taken during the run. */
function observeStart(observed: Draft<ZabObserved>, node: NodeId, snapshot: Zxid): void {
  const isFirstStart = observed.places[node] === undefined;
  if (isFirstStart && observed.committed.length === 0) observed.given = Math.max(observed.given, snapshot);
  deliveredUpTo(observed, node, snapshot);
}

function deliveredUpTo(observed: Draft<ZabObserved>, node: NodeId, last: Zxid): void {
  observed.places = { ...observed.places, [node]: { last, most: observed.places[node]?.most ?? 0 } };
}

function observeLeader(observed: Draft<ZabObserved>, leader: NodeId, epoch: number, world: ZabWorld): void {
  if (observed.leaders[epoch] !== undefined) return;
  observed.leaders = { ...observed.leaders, [epoch]: leader };
  const state = memoryOf(world.nodes[leader]);
  if (state !== null)
    observed.initial = { ...observed.initial, [epoch]: { leader, lastZxid: lastLogged(state), log: state.log } };
}

type Observe<T> = (observed: Draft<ZabObserved>, node: NodeId, params: T, world: ZabWorld, was: ZabWorld) => void;

const CLAIMS: { readonly [C in keyof ClaimParams]?: Observe<ClaimParams[C]> } = {
  /** After a restart, a server may enter the same round again. The weaker of its two starting votes is kept. */
  looks(observed, node, { round, peerEpoch, zxid }, { now }) {
    const own = observed.looks[node] ?? {};
    const known = own[round];
    const look = known !== undefined && isBetterVote({ peerEpoch, zxid }, known) ? known : { peerEpoch, zxid, at: now };
    observed.looks = { ...observed.looks, [node]: { ...own, [round]: look } };
  },
  proposes(observed, _node, { zxid, value }) {
    const epoch = epochOf(zxid);
    const own = observed.proposed[epoch] ?? sequence<string>();
    if (counterOf(zxid) === own.length + 1) observed.proposed = { ...observed.proposed, [epoch]: append(own, value) };
  },
  reads(observed, _node, { op, mode, epoch, lastCommitted: zxid }) {
    const [client, seq] = splitOperationId(op);
    if (mode === 'sync' && seq > (observed.syncedReads[client]?.seq ?? 0))
      observed.syncedReads = { ...observed.syncedReads, [client]: { seq, epoch, zxid } };
  },
  commits(observed, _node, { zxid, epoch }) {
    if ((observed.commits[epoch] ?? -1) < zxid) observed.commits = { ...observed.commits, [epoch]: zxid };
  },
  delivers(observed, node, claim, world, was) {
    const { zxid, value, client, session, seq } = claim;
    const { last, most } = observed.places[node] ?? { last: 0, most: 0 };
    const expected = committedAfter(observed, last);
    // A server that crashed during this step has lost its memory. It was delivering in the epoch that it had accepted.
    const epoch = memoryOf(world.nodes[node])?.currentEpoch ?? memoryOf(was.nodes[node])?.acceptedEpoch ?? 0;
    if ((lastCommitted(observed)?.zxid ?? 0) < zxid)
      observed.committed = append(observed.committed, { zxid, value, epoch, by: node });
    observed.places = { ...observed.places, [node]: { last: zxid, most: Math.max(most, zxid) } };
    const delivery = { zxid, value, client, session, seq, previous: last, expected };
    observed.deliveries = [...observed.deliveries, delivery];
    observed.reference = referenceAfter(observed.reference, delivery, node, world, was);
    if (client === null || seq < 1) return;
    let own = observed.executed[client] ?? sequence<Zxid>();
    if ((at(own, seq - 1) ?? 0) !== 0) return;
    while (own.length < seq) own = append(own, 0);
    observed.executed = { ...observed.executed, [client]: replace(own, seq - 1, zxid) };
  },
};

/** The reference store executes the client's command, and not the change that the leader has derived from it. */
function referenceAfter(
  reference: ReferenceStore,
  delivery: Delivery,
  node: NodeId,
  world: ZabWorld,
  was: ZabWorld,
): ReferenceStore {
  const { zxid, value, client, seq, expected } = delivery;
  if (reference === null) return null;
  if (expected !== null) return expected.zxid === zxid && expected.value === value ? reference : null;
  if (zxid <= reference.upTo) return null;
  const txnIn = ({ nodes }: ZabWorld) => {
    const log = latestOf(nodes[node])?.log;
    return log === undefined ? null : txnAt(log, zxid);
  };
  // A single voter can log, deliver and purge a transaction in one step. Its client then still has the command.
  const txn = txnIn(world) ?? txnIn(was);
  const command = txn !== null && 'command' in txn ? txn.command : seq > 0 ? pendingCommand(world, client, seq) : null;
  return withCommand(reference, zxid, command);
}

/** The position of the first transaction after `zxid` in the delivery order. */
export function placeAfter({ committed }: ZabObserved, zxid: Zxid): number {
  return countWhile(committed.length, (place) => at(committed, place)!.zxid <= zxid);
}

/** The transaction delivered next after `zxid`, or null if there is none yet. */
export function committedAfter(observed: ZabObserved, zxid: Zxid): CommittedTxn | null {
  return at(observed.committed, placeAfter(observed, zxid)) ?? null;
}

/** The transaction with that zxid, if any server has delivered it. */
export function committedAt(observed: ZabObserved, zxid: Zxid): CommittedTxn | null {
  const found = at(observed.committed, placeAfter(observed, zxid - 1)) ?? null;
  return found?.zxid === zxid ? found : null;
}

export function lastCommitted({ committed }: ZabObserved): CommittedTxn | null {
  return at(committed, committed.length - 1) ?? null;
}
