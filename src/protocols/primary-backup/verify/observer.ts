/** Records what clients have had acknowledged or have read, and notices when any of it is lost. */
import { append, items, sequence, type Sequence } from '#base/sequence.ts';
import type { Observer } from '#model/property.ts';
import type { NodeId, OpId, Plain } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import { isKeyValue, mutates } from '#protocols/shared/client/node/key-value.ts';
import { claimsOf } from '#protocols/shared/kit/verify/claims.ts';
import { copiesIn, mayRemoveCopy } from '#protocols/shared/kit/verify/copies.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { lastIndex } from '#protocols/primary-backup/node/log.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import type { Claims, Durable, ServerState, State } from '#protocols/primary-backup/node/state.ts';
import { observeCatchUp, type CatchUp } from './catch-up.ts';
import { explainLoss, withClockFault, withFault, withRemoval, type Evidence, type Excuse } from './faults.ts';
import { carries, hasEntry, type Cause, type Reason, type Relied, type Risks } from './guarantees.ts';

export type ClusterMoment = Moment<State, Message, Durable>;
export type ClusterWorld = World<State, Message, Durable>;

export interface Lost extends Relied, Excuse {
  /** The primary that lacks it. */
  readonly primary: NodeId;
  readonly cause: Cause;
}

/** Entries that clients rely on, and those of them that the current primary lacks. */
export interface Ledger {
  readonly all: Sequence<Relied>;
  readonly lost: readonly Lost[];
  /** The entries that the latest event added to `lost`. */
  readonly fresh: readonly Lost[];
}

export interface Observed extends Evidence {
  /** For each client, the entry behind a response that has been sent but has not arrived yet. */
  readonly pending: { readonly [client: NodeId]: Relied | null };
  readonly writes: Ledger;
  readonly reads: Ledger;
  /** Each client's latest acknowledged write to each key, under `client key`. */
  readonly own: { readonly [clientAndKey: string]: Relied };
  /** The number of acknowledged writes at the time of each client's latest successful WAIT. */
  readonly waited: { readonly [client: NodeId]: number };
  /** The reason for the first loss of the run, which a later promotion may have undone. */
  readonly firstLoss: Reason | null;
  readonly catchUp: CatchUp;
}

const NONE: readonly never[] = [];
const EMPTY: Ledger = { all: sequence(), lost: NONE, fresh: NONE };

export const claimed = claimsOf<Claims>();

export const clientOf = (op: OpId): NodeId => op.slice(0, op.lastIndexOf('.'));

export const observer: Observer<State, Message, Durable, Observed> = {
  initial: ({ off }) => ({
    policy: null,
    current: null,
    pending: {},
    writes: EMPTY,
    reads: EMPTY,
    own: {},
    waited: {},
    firstLoss: null,
    risks: { operator: false, crashLoss: false, clock: false },
    faults: NONE,
    off,
    catchUp: { faultFreeSince: 0, target: null },
  }),
  observe(before, moment, was) {
    const observed = withoutCopies(observeSafety(before, moment, was), moment);
    const catchUp = observeCatchUp(observed.catchUp, observed.current?.node, moment);
    return catchUp === observed.catchUp ? observed : { ...observed, catchUp };
  },
};

export function observeSafety(before: Observed, moment: ClusterMoment, was: ClusterWorld): Observed {
  let observed = withoutFresh(before);
  const { choice, node, effects, world } = moment;
  if (observed.policy?.fencing === 'lease' && isClockFault(moment, was))
    observed = withClockFault(withRisk(observed, 'clock'), moment);
  if (node === null) return observed;
  const record = world.nodes[node]!;
  if (record.state === null || choice?.type === 'restart')
    observed = afterRestartOrCrash(withRemoval(observed, moment, was), moment, was);
  for (const effect of effects) {
    if (effect.type === 'reply')
      observed = afterReply(observed, effect.op, effect.outcome === 'ok', effect.result, world);
    else if (effect.type === 'note' && effect.note === 'command-done' && REPOINTS.test(String(effect.with['command'])))
      observed = withCommand(observed, moment, null, !/^\s*set\b/i.test(String(effect.with['command'])));
    else if (effect.type === 'note' && effect.with['how'] === 'relay-log')
      observed = withRemoval(withRisk(observed, 'crashLoss'), moment, was);
    else if (effect.type === 'note' && effect.note === 'follows') observed = withSuccessor(observed, world, node);
    else if (effect.type === 'fact' && effect.fact.type === 'claims')
      observed = afterClaim(observed, effect.fact.claim, effect.fact.with, moment, was);
  }
  return observed;
}

const REPOINTS = /^\s*(follow|rewind|rebuild|set|shutdown\s+follow)\b/i;

/** A timeout that is fired early has the same effect as a fast clock. */
function isClockFault({ choice, world }: ClusterMoment, was: ClusterWorld): boolean {
  if (choice?.type !== 'fire') return choice?.type === 'clock';
  return (was.nodes[choice.node]!.timers[choice.timer]?.due ?? 0) > world.now;
}

export function withoutFresh(observed: Observed): Observed {
  const { writes, reads } = observed;
  if (writes.fresh.length === 0 && reads.fresh.length === 0) return observed;
  return { ...observed, writes: { ...writes, fresh: NONE }, reads: { ...reads, fresh: NONE } };
}

function withRisk(observed: Observed, risk: keyof Risks): Observed {
  return observed.risks[risk] ? observed : { ...observed, risks: { ...observed.risks, [risk]: true } };
}

function withCommand(observed: Observed, { node, world }: ClusterMoment, epoch: number | null, repoints: boolean) {
  return withFault(withRisk(observed, 'operator'), { kind: 'operator-command', node, at: world.now, epoch, repoints });
}

/** A running primary has everything that is not yet known to be lost. While there is none, the last copy can disappear. */
function withoutCopies(observed: Observed, moment: ClusterMoment): Observed {
  const { current, writes, reads } = observed;
  const { world } = moment;
  if (current === null || isPrimary(world, current.node) || !mayRemoveCopy(moment)) return observed;
  if (writes.all.length === writes.lost.length && reads.all.length === reads.lost.length) return observed;
  const { servers, messages } = copiesIn(world);
  const hasCopy = (entry: Relied) =>
    servers.some(({ log }) => hasEntry(log, entry)) || messages.some((message) => carries(message, entry));
  const checked = (ledger: Ledger): Ledger => {
    const { all, lost, fresh } = ledger;
    const gone = items(all)
      .filter((entry) => !hasCopy(entry) && !lost.some(({ op }) => op === entry.op))
      .map((entry) => lostEntry(observed, world, entry, 'no-copy'));
    return gone.length === 0 ? ledger : { all, lost: [...lost, ...gone], fresh: [...fresh, ...gone] };
  };
  const next = { writes: checked(writes), reads: checked(reads) };
  if (next.writes === writes && next.reads === reads) return observed;
  return { ...observed, ...next, firstLoss: observed.firstLoss ?? next.writes.fresh[0]?.reason ?? null };
}

function afterRestartOrCrash(before: Observed, { node, world }: ClusterMoment, was: ClusterWorld): Observed {
  const [old, now] = [latestOf(was.nodes[node!]), latestOf(world.nodes[node!])];
  const lostEntries = old !== null && lastIndex(old.log) > (now === null ? 0 : lastIndex(now.log));
  const observed = lostEntries ? withRisk(before, 'crashLoss') : before;
  const state = memoryOf(world.nodes[node!]);
  if (state === null) return observed;
  const { policy, current } = observed;
  if (policy === null || current === null) {
    const first = state.role === 'primary' ? { node: node!, epoch: state.epoch, cause: 'restart' as const } : null;
    return { ...observed, policy: policy ?? state.policy, current: first };
  }
  const isCurrent = current.node === node && state.role === 'primary';
  return isCurrent ? withPrimary(observed, world, () => 'restart') : withSuccessor(observed, world, current.node);
}

/**
 * If the operator makes the current primary follow an older one, the older one's history counts again. Without automatic
 * failover, so does that of any primary that is left when the current one has become a replica.
 */
function withSuccessor(observed: Observed, world: ClusterWorld, node: NodeId): Observed {
  const demoted = observed.current?.node === node && observed.risks.operator ? latestOf(world.nodes[node]) : null;
  if (demoted?.role !== 'replica') return observed;
  const { failover, members } = observed.policy!;
  const candidates = [demoted.primary, ...(failover === 'operator' ? members : [])];
  const next = candidates.find((id) => id !== null && isPrimary(world, id));
  if (next == null) return observed;
  const current = { node: next, epoch: memoryOf(world.nodes[next])!.epoch, cause: 'operator' as const };
  return withPrimary({ ...observed, current }, world, () => 'operator');
}

function afterClaim(observed: Observed, claim: string, params: object, moment: ClusterMoment, was: ClusterWorld) {
  const { world } = moment;
  const node = moment.node!;
  if (claim === 'promoted') return afterPromotion(observed, params as Claims['promoted'], moment, was);
  const { op } = params as { readonly op: OpId | null };
  const command = op === null ? null : commandOf(world, op);
  const state = memoryOf(world.nodes[node]);
  if (op === null || command === null) return observed;
  if (claim === 'waited') {
    const hasReplica = (params as Claims['waited']).replicas > 0;
    return hasReplica
      ? { ...observed, waited: { ...observed.waited, [clientOf(op)]: observed.writes.all.length } }
      : observed;
  }
  const found =
    claim === 'acknowledged'
      ? acknowledgedEntry(params as Claims['acknowledged'], command)
      : state && readEntry(observed, params as Claims['read'], command, state);
  if (found === null) return observed;
  return {
    ...observed,
    pending: { ...observed.pending, [clientOf(op)]: { op, command, node, at: world.now, ...found } },
  };
}

/** Returns null if the client is no longer waiting for this operation. */
export function commandOf({ nodes }: ClusterWorld, op: OpId): Plain {
  const client = nodes[clientOf(op)]?.state;
  const current = client?.kind === 'client' ? client.current : null;
  return current !== null && op.endsWith(`.${current.seq}`) ? current.command : null;
}

type Found = Omit<Relied, 'op' | 'command' | 'node' | 'at'>;

function acknowledgedEntry(claim: Claims['acknowledged'], command: Plain): Found | null {
  const { index, branch, epoch, required, confirmedBy, level, fsync, early } = claim;
  if (!mutates(command)) return null;
  const ended = early === null ? null : early === 'cancelled' ? 'wait-cancelled' : 'semi-sync-timeout';
  const weakness = claim.atReplica ? 'replica-write' : required === 0 ? 'asynchronous' : ended;
  return { index, branch, epoch, required, confirmedBy, level, fsync, weakness };
}

/** The write that produced the value which a read returns, or null if the key has never been written. */
function readEntry({ writes, off }: Observed, read: Claims['read'], command: Plain, state: ServerState): Found | null {
  if (!isKeyValue(command)) return null;
  const { log, policy, role, waiting } = state;
  const isWrite = (other: Plain) => isKeyValue(other) && other.key === command.key && other.op !== 'get';
  const source =
    log.entries.findLast(
      (entry) => (entry.index <= read.index || read.also.includes(entry.index)) && isWrite(entry.command),
    ) ??
    (log.base.index === 0
      ? undefined
      : items(writes.all).findLast((one) => one.index <= log.base.index && isWrite(one.command) && hasEntry(log, one)));
  if (source === undefined) return null;
  const { index, branch, epoch } = source;
  const entry = { index, branch, epoch };
  if (read.concern === 'majority')
    return { ...entry, required: Math.floor(policy.members.length / 2), level: 'synced', fsync: true, weakness: null };
  // A write that is still waiting should have been hidden. Its readers are owed what its own client is owed.
  const concern = policy.hidesWaiting ? waiting.find((waiter) => waiter.index === index)?.concern : undefined;
  const early = off.includes('hide-until-acknowledged') && { confirmedBy: [] };
  if (concern !== undefined && concern.replicas > 0)
    return {
      ...entry,
      ...early,
      required: concern.replicas,
      level: concern.level,
      fsync: concern.fsync,
      weakness: null,
    };
  const weakness = role !== 'primary' ? 'replica-read' : policy.hidesWaiting ? 'visible-unconfirmed' : 'visible-early';
  return { ...entry, required: 0, level: 'received', fsync: false, weakness };
}

/** A write counts as acknowledged once its client has the response. A `cas` or `delete` that changed nothing is left out. */
function afterReply(before: Observed, op: OpId, isOk: boolean, result: Plain, world: ClusterWorld): Observed {
  const client = clientOf(op);
  const entry = before.pending[client];
  if (entry == null) return before;
  const observed = { ...before, pending: { ...before.pending, [client]: null } };
  if (entry.op !== op || !isOk || result === false) return observed;
  const { current } = observed;
  const log = current === null ? undefined : latestOf(world.nodes[current.node])?.log;
  // The primary's own log is checked when it restarts, because a failover may come first.
  const isOwn = entry.node === current?.node && entry.epoch === current.epoch && !isPrimary(world, entry.node);
  const isLost = log !== undefined && !isOwn && !hasEntry(log, entry);
  const cause = entry.node === current?.node && entry.epoch === current.epoch ? 'restart' : current?.cause;
  const fresh = isLost ? [lostEntry(observed, world, entry, cause!)] : NONE;
  const added = ({ all, lost }: Ledger) => ({
    all: append(all, entry),
    lost: isLost ? [...lost, ...fresh] : lost,
    fresh,
  });
  if (!mutates(entry.command)) return { ...observed, reads: added(observed.reads) };
  const own = { ...observed.own, [ownKey(op, entry.command)]: entry };
  return {
    ...observed,
    writes: added(observed.writes),
    own,
    firstLoss: observed.firstLoss ?? fresh[0]?.reason ?? null,
  };
}

const isPrimary = ({ nodes }: ClusterWorld, node: NodeId): boolean => memoryOf(nodes[node])?.role === 'primary';

export function ownKey(op: OpId, command: Plain): string {
  return `${clientOf(op)} ${isKeyValue(command) ? command.key : ''}`;
}

function afterPromotion(before: Observed, { epoch, by }: Claims['promoted'], moment: ClusterMoment, was: ClusterWorld) {
  const node = moment.node!;
  // A delayed message can complete a failover that a later one has already replaced.
  if (by !== 'operator' && epoch < (before.current?.epoch ?? 0)) return before;
  const old = latestOf(was.nodes[node])!.log;
  const next = withPrimary({ ...before, current: { node, epoch, cause: by } }, moment.world, (entry) =>
    hasEntry(old, entry) ? 'discarded' : by,
  );
  return by === 'operator' ? withCommand(next, moment, epoch, false) : next;
}

/** Compares everything that clients rely on with the log of a primary that has just started. */
function withPrimary(observed: Observed, world: ClusterWorld, causeOf: (entry: Relied) => Cause): Observed {
  const log = latestOf(world.nodes[observed.current!.node])?.log;
  if (log === undefined) return observed;
  const compared = ({ all, lost }: Ledger): Ledger => {
    const known = new Map(lost.map((entry) => [entry.op, entry]));
    const missing = items(all).filter((entry) => !hasEntry(log, entry));
    const now = missing.map((entry) => known.get(entry.op) ?? lostEntry(observed, world, entry, causeOf(entry)));
    return { all, lost: now, fresh: now.filter(({ op }) => !known.has(op)) };
  };
  const [writes, reads] = [compared(observed.writes), compared(observed.reads)];
  return { ...observed, writes, reads, firstLoss: observed.firstLoss ?? writes.fresh[0]?.reason ?? null };
}

function lostEntry(observed: Observed, world: ClusterWorld, entry: Relied, cause: Cause): Lost {
  const { current, writes, waited } = observed;
  const policy = memoryOf(world.nodes[current!.node])?.policy ?? observed.policy;
  const all = items(writes.all);
  const place = all.findIndex(({ index, branch }) => index === entry.index && branch === entry.branch);
  // A value that was read has the guarantee of its write, if that is the stronger one.
  const write = entry.weakness === null ? entry : (all[place] ?? entry);
  const { reason, fault } = explainLoss(observed, world, write, cause, policy!);
  const wasWaitedFor = reason === 'asynchronous' && place >= 0 && place < (waited[clientOf(write.op)] ?? 0);
  return {
    ...entry,
    primary: current!.node,
    cause: entry.weakness === 'replica-write' ? 'never-sent' : cause,
    reason: wasWaitedFor ? 'redis-wait' : reason,
    fault,
  };
}
