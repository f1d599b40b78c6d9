/** Records what clients have had acknowledged or have read, and notices when any of it is lost. */
import { EMPTY_TABLE, tableOf, toObject, valueAt, withValue, type KeyTable } from '#base/key-table.ts';
import { append, items, sequence, type Sequence } from '#base/sequence.ts';
import type { Observer } from '#model/property.ts';
import type { NodeId, OpId, Plain } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import { isKeyValue, mutates } from '#protocols/shared/client/node/key-value.ts';
import { claimsOf } from '#protocols/shared/kit/verify/claims.ts';
import { copiesIn, mayRemoveCopy } from '#protocols/shared/kit/verify/copies.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import { configOf } from '#protocols/primary-backup/node/presets.ts';
import type { Claims, Durable, Policy, State } from '#protocols/primary-backup/node/state.ts';
import { observeCatchUp, type CatchUp } from './catch-up.ts';
import { explainLoss, withClockFault, withFault, withRemoval, withRisk, withStall } from './faults.ts';
import type { Evidence, Excuse } from './faults.ts';
import { carries, hasEntry, type Cause, type Relied } from './guarantees.ts';
import { acknowledgedEntry, clientOf, commandOf, observeWaivers, readEntry, type Waiver } from './replies.ts';
import { requiredQuorum } from './requirements.ts';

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
  /**
   * The latest acknowledged write to each key in each client's session, under `client key`. One that has been lost keeps
   * its excuse even if a later promotion brings it back.
   */
  readonly own: KeyTable<Relied & Partial<Excuse>>;
  /** The number of acknowledged writes at the time of each client's latest successful WAIT. */
  readonly waited: { readonly [client: NodeId]: number };
  readonly waivers: readonly Waiver[];
  readonly catchUp: CatchUp;
}

const NONE: readonly never[] = [];
const EMPTY: Ledger = { all: sequence(), lost: NONE, fresh: NONE };

export const claimed = claimsOf<Claims>();

export const observer: Observer<State, Message, Durable, Observed> = {
  initial: ({ off }) => ({
    policy: null,
    current: null,
    promotions: NONE,
    leased: null,
    quorum: 0,
    pending: {},
    writes: EMPTY,
    reads: EMPTY,
    own: EMPTY_TABLE,
    waited: {},
    waivers: NONE,
    risks: { operator: false, crashLoss: false, clock: false },
    faults: NONE,
    stalled: {},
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
  const { choice, node, world } = moment;
  if (observed.policy?.fencing === 'lease' && isClockFault(moment, was, observed.policy))
    observed = withClockFault(withRisk(observed, 'clock'), moment);
  if (node === null) return observed;
  const record = world.nodes[node]!;
  const [old, now] = [latestOf(was.nodes[node]), latestOf(record)];
  if (record.state === null && was.nodes[node]?.state?.kind === 'client') observed = withoutSession(observed, node);
  observed = withRemoval(withStall(observed, moment, was), moment, was);
  const primary = [was.nodes[node], record].map(memoryOf).find((state) => state?.role === 'primary');
  if (primary != null) {
    const waivers = observeWaivers(observed.waivers, moment, primary);
    if (waivers !== observed.waivers) observed = { ...observed, waivers };
  }
  if (choice?.type === 'restart') observed = afterRestart(observed, moment);
  else if (old?.role === 'replica' && now?.role === 'primary') observed = afterPromotion(observed, moment, was);
  return afterEffects(observed, node, moment, was);
}

function afterEffects(before: Observed, node: NodeId, moment: ClusterMoment, was: ClusterWorld): Observed {
  const { effects, world } = moment;
  let observed = before;
  for (const effect of effects) {
    if (effect.type === 'reply')
      observed = afterReply(observed, effect.op, effect.outcome === 'ok', effect.result, world);
    else if (effect.type === 'note' && effect.note === 'command-done')
      observed = afterCommand(observed, String(effect.with['command']), moment, was);
    else if (effect.type === 'note' && effect.note === 'follows') observed = withSuccessor(observed, world, node);
    else if (effect.type === 'send' && effect.message.type === 'Takeover' && node === observed.current?.node)
      observed = { ...observed, current: { ...observed.current, successor: effect.to } };
    else if (effect.type === 'send' && effect.message.type === 'Pong') observed = withLease(observed, effect.to);
    else if (effect.type === 'fact' && effect.fact.type === 'claims')
      observed = afterClaim(observed, effect.fact.claim, effect.fact.with, moment, was);
  }
  return observed;
}

/** A monitor whose timeout is fired early behaves as if its clock were fast. */
function isClockFault({ choice, world }: ClusterMoment, was: ClusterWorld, { monitor }: Policy): boolean {
  if (choice?.type !== 'fire') return choice?.type === 'clock';
  const isTimeout = choice.node === monitor && choice.timer === 'election';
  return isTimeout && (was.nodes[choice.node]!.timers[choice.timer]?.due ?? 0) > world.now;
}

function withLease(observed: Observed, leased: NodeId): Observed {
  return observed.policy?.fencing !== 'lease' || observed.leased === leased ? observed : { ...observed, leased };
}

function withoutSession(observed: Observed, client: NodeId): Observed {
  const others = Object.entries(toObject(observed.own)).filter(([, { op }]) => clientOf(op) !== client);
  return { ...observed, own: tableOf(Object.fromEntries(others)) };
}

export function withoutFresh(observed: Observed): Observed {
  const { writes, reads } = observed;
  if (writes.fresh.length === 0 && reads.fresh.length === 0) return observed;
  return { ...observed, writes: { ...writes, fresh: NONE }, reads: { ...reads, fresh: NONE } };
}

const REPOINTS = /^\s*(follow|rewind|rebuild|shutdown\s+follow)\b/i;

/** With automatic failover, a repointed server keeps its epoch, so no older primary can make it give up an entry. */
function afterCommand(before: Observed, command: string, { node, world }: ClusterMoment, was: ClusterWorld): Observed {
  const old = memoryOf(was.nodes[node!])!;
  const state = memoryOf(world.nodes[node!]) ?? old;
  const { failover, restartsAs } = state.policy;
  const quorum = Math.min(before.quorum, requiredQuorum(configOf(state), state.policy));
  const observed = failover === 'election' ? { ...before, quorum } : before;
  const fault = { kind: 'operator-command', node, at: world.now, log: null } as const;
  if (failover === 'operator' && REPOINTS.test(command)) return withFault(withRisk(observed, 'operator'), fault);
  return restartsAs === old.policy.restartsAs ? observed : withFault(observed, fault);
}

function withLedgers(observed: Observed, writes: Ledger, reads: Ledger): Observed {
  let { own } = observed;
  for (const write of writes.fresh) {
    const key = ownKey(write.op, write.command);
    if (valueAt(own, key)?.op === write.op) own = withValue(own, key, write);
  }
  return { ...observed, writes, reads, own };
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
  return withLedgers(observed, next.writes, next.reads);
}

function afterRestart(observed: Observed, { node, world }: ClusterMoment): Observed {
  const state = memoryOf(world.nodes[node!]);
  if (state === null) return observed;
  const { policy, current } = observed;
  if (policy === null || current === null) {
    const first = state.role === 'primary' ? { node: node!, epoch: state.epoch, cause: 'restart' as const } : null;
    const quorum = requiredQuorum(state.env.config, policy ?? state.policy);
    return { ...observed, policy: policy ?? state.policy, quorum, current: first };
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
  const { op = null } = params as { readonly op?: OpId | null };
  const command = op === null ? null : commandOf(world, op);
  const state = memoryOf(world.nodes[node]);
  if (op === null || command === null) return observed;
  if (claim === 'waited') {
    const hasReplica = (params as Claims['waited']).replicas > 0;
    return hasReplica
      ? { ...observed, waited: { ...observed.waited, [clientOf(op)]: observed.writes.all.length } }
      : observed;
  }
  if (!isKeyValue(command)) return observed;
  const found =
    claim === 'acknowledged'
      ? acknowledgedEntry(
          observed,
          world,
          params as Claims['acknowledged'],
          command,
          state ?? memoryOf(was.nodes[node])!,
        )
      : state && readEntry(observed, observed.writes.all, params as Claims['read'], command, state);
  if (found === null) return observed;
  return {
    ...observed,
    pending: {
      ...observed.pending,
      [clientOf(op)]: { op, command, node, at: world.now, ...found, ...(state === null && { hasCrashed: true }) },
    },
  };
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
  const isLost = log !== undefined && !isOwn && !isFromDownPrimary(observed, entry, world) && !hasEntry(log, entry);
  const cause = entry.node === current?.node && entry.epoch === current.epoch ? 'restart' : current?.cause;
  const fresh = isLost ? [lostEntry(observed, world, entry, cause!)] : NONE;
  const added = ({ all, lost }: Ledger) => ({
    all: append(all, entry),
    lost: isLost ? [...lost, ...fresh] : lost,
    fresh,
  });
  if (!mutates(entry.command)) return { ...observed, reads: added(observed.reads) };
  const own = withValue(observed.own, ownKey(op, entry.command), entry);
  return withLedgers({ ...observed, own }, added(observed.writes), observed.reads);
}

/**
 * Whether the current primary wrote the entry and is down, so that it is too early to call the entry lost. The operator
 * can promote two servers to the same epoch, but a branch's name begins with that of its writer.
 */
function isFromDownPrimary({ current, writes }: Observed, entry: Relied, { nodes }: ClusterWorld): boolean {
  if (entry.epoch !== current?.epoch || entry.weakness === 'replica-write') return false;
  if (nodes[current.node]!.state !== null || !entry.branch.startsWith(`${current.node}/`)) return false;
  return !writes.lost.some(({ index, branch }) => index === entry.index && branch === entry.branch);
}

const isPrimary = ({ nodes }: ClusterWorld, node: NodeId): boolean => memoryOf(nodes[node])?.role === 'primary';

export function ownKey(op: OpId, command: Plain): string {
  return `${clientOf(op)} ${isKeyValue(command) ? command.key : ''}`;
}

/** Without automatic failover, a handover that another promotion has overtaken is as unsafe as a manual promotion. */
function afterPromotion(before: Observed, { node: acting, packet, world }: ClusterMoment, was: ClusterWorld): Observed {
  const node = acting!;
  const { epoch, log: started } = latestOf(world.nodes[node])!;
  const { failover } = before.policy!;
  const last = before.current;
  const isCommand = packet === null && failover !== 'election';
  const isSwitchover = !isCommand && last?.successor === node && epoch === last.epoch + 1;
  const isManual = isCommand || (failover === 'operator' && !isSwitchover);
  let observed: Observed = { ...before, promotions: [...before.promotions, { node, epoch, isManual }] };
  // A delayed message can complete a failover that a later one has already replaced.
  if (!isManual && epoch < (last?.epoch ?? 0)) return observed;
  const { log } = latestOf(was.nodes[node])!;
  if (isManual)
    observed = withFault(withRisk(observed, 'operator'), {
      kind: 'operator-command',
      node,
      at: world.now,
      epoch,
      log: started,
    });
  const cause = isManual ? 'operator' : failover === 'operator' ? 'switchover' : failover;
  const current = {
    node,
    epoch,
    cause,
    ...(isSwitchover && { predecessor: { node: last.node, epoch: last.epoch } }),
  } as const;
  // A server without a log on disk loses its entries if it crashes in this very step.
  const isForgotten = memoryOf(world.nodes[node]) === null && memoryOf(was.nodes[node])?.saved != null;
  const ownLoss = isForgotten ? 'restart' : 'discarded';
  return withPrimary({ ...observed, current }, world, (entry) => (hasEntry(log, entry) ? ownLoss : cause));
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
  return withLedgers(observed, compared(observed.writes), compared(observed.reads));
}

function lostEntry(observed: Observed, world: ClusterWorld, entry: Relied, cause: Cause): Lost {
  const { current, writes, waited } = observed;
  const policy = memoryOf(world.nodes[current!.node])?.policy ?? observed.policy;
  const all = items(writes.all);
  const place = all.findIndex(({ index, branch }) => index === entry.index && branch === entry.branch);
  // A value that was read has the guarantee of its write, if that is the stronger one.
  const write = entry.weakness === null ? entry : (all[place] ?? entry);
  const { reason, fault } =
    writes.lost.find(({ op }) => op === write.op) ?? explainLoss(observed, world, write, cause, policy!);
  const wasWaitedFor = reason === 'asynchronous' && place >= 0 && place < (waited[clientOf(write.op)] ?? 0);
  return {
    ...entry,
    primary: current!.node,
    cause: entry.weakness === 'replica-write' ? 'never-sent' : cause,
    reason: wasWaitedFor ? 'redis-wait' : reason,
    fault,
  };
}
