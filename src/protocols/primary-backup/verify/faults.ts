/** The faults that have done damage in a run, and which of them the loss of an entry can be traced to. */
import { diskFaultIn, findCause, findPossibleCause } from '#model/cause.ts';
import type { Exemption } from '#model/property.ts';
import type { Millis, NodeId, RuleId } from '#model/protocol.ts';
import { contactsOf } from '#model/reach.ts';
import type { Moment, World } from '#model/world.ts';
import { lastIndex } from '#protocols/primary-backup/node/log.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import { configOf } from '#protocols/primary-backup/node/presets.ts';
import type { Durable, Entry, Log, Policy, State } from '#protocols/primary-backup/node/state.ts';
import { diskOf, latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { hasEntry, lossReason, type Cause, type Position, type Reason, type Relied, type Risks } from './guarantees.ts';
import { syncIntervalOf } from './requirements.ts';

export type Fault = Exemption & { readonly at: Millis } &
  /** Entries were removed from a server's log. `synced` is what its disk had, and `after` is null if nothing is left. */
  (
    | {
        readonly kind: 'crash' | 'restart' | 'rollback' | 'empty-disk' | 'older-disk';
        readonly before: Log;
        /** The entries that it sent in the step in which it crashed, and that its log never showed. */
        readonly sent: readonly Position[];
        readonly synced: Log | undefined;
        readonly after: Log | null;
        /** The server's options, which may not outlast its crash. */
        readonly policy: Policy | undefined;
        /** What the server had before this time should have been synced, even if no client waited for that. */
        readonly syncedUntil: Millis;
      }
    /** The operator has promoted a server, which has started its epoch with this log. */
    | { readonly kind: 'operator-command'; readonly epoch: number; readonly log: Log }
    /** The operator has changed what a server follows, or what it keeps when it restarts. */
    | { readonly kind: 'operator-command'; readonly log: null }
    /** `until` is null while the clock's rate is wrong. `back` is how far it was set back. */
    | { readonly kind: 'clock-fault'; readonly until: Millis | null; readonly back: Millis }
  );

/** A server and the epoch in which it is, or was, the primary. */
export interface Tenure {
  readonly node: NodeId;
  readonly epoch: number;
}

export interface Current extends Tenure {
  readonly cause: Cause;
  /** The primary that has handed over to it in a switchover, and the server to which it is handing over itself. */
  readonly predecessor?: Tenure;
  readonly successor?: NodeId;
}

type ClusterMoment = Moment<State, Message, Durable>;
type ClusterWorld = World<State, unknown, Durable>;

/** The part of the observer's state that explains a loss. */
export interface Evidence {
  /** Null until the first server has started. */
  readonly policy: Policy | null;
  /** The server that was promoted last. Its log is the history that counts, even while an older primary is still running. */
  readonly current: Current | null;
  readonly promotions: readonly (Tenure & { readonly isManual: boolean })[];
  /** The last server to which the monitor has sent a lease. */
  readonly leased: NodeId | null;
  /** The fewest members that the settings allow a failover to hear from. */
  readonly quorum: number;
  readonly risks: Risks;
  /** Null in model checking, which keeps only the `risks`. */
  readonly faults: readonly Fault[] | null;
  /** When each server was last known to be unable to sync on time. */
  readonly stalled: { readonly [node: NodeId]: Millis };
  readonly off: readonly RuleId[];
}

const NOTHING_SENT: readonly Position[] = [];

export function withFault<O extends Evidence>(observed: O, fault: Fault): O {
  const { faults } = observed;
  return faults === null ? observed : { ...observed, faults: [...faults, fault] };
}

/** Records a replaced disk, or the entries that the event has removed from its server's log, if there are any. */
export function withRemoval<O extends Evidence>(observed: O, moment: ClusterMoment, was: ClusterWorld): O {
  const { node, world, choice, effects } = moment;
  const before = latestOf(was.nodes[node!])?.log;
  const after = latestOf(world.nodes[node!])?.log ?? null;
  if (before === undefined) return observed;
  const sent = sentButNotKept(moment, after);
  if (before === after && sent.length === 0) return observed;
  const disk = diskFaultIn(moment);
  const last = { index: lastIndex(before), branch: before.history.at(-1)?.id ?? '' };
  const isIntact = last.index === 0 || (after !== null && hasEntry(after, last));
  if (disk === null && isIntact && sent.length === 0) return observed;
  const isPurge = effects.some((effect) => effect.type === 'note' && effect.with['how'] === 'relay-log');
  const isCrash = isPurge || world.nodes[node!]!.state === null;
  const kind = (disk?.kind ?? (choice?.type === 'restart' ? 'restart' : isCrash ? 'crash' : 'rollback')) as 'crash';
  const logs = { before, sent, synced: diskOf(was.nodes[node!])?.log, after };
  const state = memoryOf(was.nodes[node!]);
  // PostgreSQL allows three times `wal_writer_delay`, and the other products get the same margin.
  const due = state === null ? 0 : world.now - 3 * (syncIntervalOf(configOf(state)) + state.policy.diskLatency);
  const syncedUntil = due > (observed.stalled[node!] ?? 0) ? due : 0;
  const next = withFault(observed, { kind, node, at: world.now, ...logs, policy: state?.policy, syncedUntil });
  return isCrash || choice?.type === 'restart' ? withRisk(next, 'crashLoss') : next;
}

/** A primary that crashes in the middle of a step may have replicated an entry that it has not stored. */
function sentButNotKept(moment: ClusterMoment, log: Log | null): readonly Position[] {
  if (moment.world.nodes[moment.node!]!.state !== null) return NOTHING_SENT;
  return entriesSentIn(moment).filter((entry) => log === null || !hasEntry(log, entry));
}

export function entriesSentIn({ effects }: ClusterMoment): readonly Entry[] {
  return effects.flatMap((effect) =>
    effect.type === 'send' && effect.message.type === 'Append' ? effect.message.entries : [],
  );
}

export function withRisk<O extends Evidence>(observed: O, risk: keyof Risks): O {
  return observed.risks[risk] ? observed : { ...observed, risks: { ...observed.risks, [risk]: true } };
}

export function withStall<O extends Evidence>(observed: O, { node, world }: ClusterMoment, was: ClusterWorld): O {
  const record = was.nodes[node!];
  if (record === undefined || observed.faults === null) return observed;
  const isLate = record.status === 'paused' || (record.timers['fsync']?.due ?? Infinity) < world.now;
  const isStalled = isLate || record.clock.rate < 1 || memoryOf(record)?.paused.fsync === true;
  return isStalled ? { ...observed, stalled: { ...observed.stalled, [node!]: world.now } } : observed;
}

/** Setting a clock ends the earlier fault of its rate. */
export function withClockFault<O extends Evidence>(observed: O, { choice, world }: ClusterMoment): O {
  if (observed.faults === null || (choice?.type !== 'clock' && choice?.type !== 'fire')) return observed;
  const { node } = choice;
  const jump = choice.type === 'clock' ? (choice.jump ?? 0) : null;
  const isRateWrong = world.nodes[node]!.clock.rate !== 1;
  const faults = observed.faults.map((one) =>
    one.kind === 'clock-fault' && one.node === node && one.until === null ? { ...one, until: world.now } : one,
  );
  if (jump === 0 && !isRateWrong) return { ...observed, faults };
  const effect = { until: isRateWrong ? null : world.now, back: Math.max(0, -(jump ?? 0)) };
  return withFault({ ...observed, faults }, { kind: 'clock-fault', node, at: world.now, ...effect });
}

/** Why a failure is not a violation. `reason` is null if it is one, and `fault` is null if a setting explains it. */
export type Excuse = { readonly reason: Reason | null; readonly fault: Exemption | null };

const excuseOf = (reason: Reason | null, fault: Exemption | null = null): Excuse => ({
  reason,
  fault: fault && reason && { ...fault, kind: reason },
});

const removes = (fault: Fault, entry: Relied): fault is Extract<Fault, { readonly before: Log }> =>
  'before' in fault &&
  (hasEntry(fault.before, entry) ||
    fault.sent.some(({ index, branch }) => index === entry.index && branch === entry.branch)) &&
  (fault.after === null || !hasEntry(fault.after, entry));

const isOfDisk = ({ kind }: Fault): boolean => kind.endsWith('-disk');

/** The disk that had the entry and was replaced, if that explains why the current primary lacks it. */
function erasedDisk({ faults, current }: Evidence, world: ClusterWorld, entry: Relied, cause: Cause) {
  const erased = (faults ?? []).filter((fault) => isOfDisk(fault) && removes(fault, entry));
  const stillLacks = ({ node }: Fault) => {
    const log = latestOf(world.nodes[node!])?.log;
    return log === undefined || !hasEntry(log, entry);
  };
  return (
    findCause(
      erased,
      ({ at }) => cause === 'no-copy' && at === world.now,
      ({ node }) => node === current!.node,
    ) ??
    findPossibleCause(
      erased,
      // A failover relies on the replicas that have confirmed the write.
      (fault) => cause !== 'restart' && entry.weakness === null && stillLacks(fault),
    )
  );
}

/** Whether the entry had reached a replica, and the promotion had no reason to leave it behind. */
function wasPassedOver(
  { off, current }: Evidence,
  world: ClusterWorld,
  entry: Relied,
  cause: Cause,
  policy: Policy,
): boolean {
  if (cause === 'discarded') return policy.promotionApplies || current!.cause !== 'operator';
  if (cause !== policy.failover || cause === 'operator' || !off.includes('promote-most-advanced')) return false;
  return contactsOf(world, current!.node, policy.members).some((node) => {
    const state = memoryOf(world.nodes[node]);
    return node !== entry.node && state !== null && state.role !== 'primary' && hasEntry(state.log, entry);
  });
}

/**
 * The operator's command that can have removed the entry or started a history without it. The promotion of the current
 * primary counts only if it discarded the entry, because `lossReason` decides whether it was a safe one.
 */
export function commandBehind({ faults, current, promotions }: Evidence, entry: Relied): Exemption | null {
  const commands = (faults ?? []).filter((fault) => fault.kind === 'operator-command');
  const isShared = promotions.some(({ node, epoch }) => epoch === entry.epoch && node !== entry.node);
  return findPossibleCause(commands, (command) => {
    const { node, at } = command;
    const removals = faults!.filter((one) => one.node === node && removes(one, entry));
    if (command.log === null) return removals.some((one) => one.at >= at);
    if (removals.some((one) => one.at === at && one.kind === 'rollback')) return true;
    if (command.epoch === entry.epoch && isShared) return true;
    const isCurrent = node === current!.node && command.epoch === current!.epoch;
    return command.epoch > entry.epoch && !isCurrent && !hasEntry(command.log, entry);
  });
}

/** Explains why the current primary, or every server, lacks an entry. */
export function explainLoss(
  observed: Evidence,
  world: ClusterWorld,
  entry: Relied,
  cause: Cause,
  policy: Policy,
): Excuse {
  const { faults, current, risks, quorum } = observed;
  const disk = erasedDisk(observed, world, entry, cause);
  if (disk !== null) return excuseOf(disk.kind as Reason, disk);
  if (wasPassedOver(observed, world, entry, cause, policy)) return excuseOf(null);
  const removals = (faults ?? []).filter((fault) => removes(fault, entry));
  const isTorn = entry.hasCrashed === true && !entry.fsync;
  const isHandedOver = entry.node === current!.predecessor?.node && entry.epoch === current!.predecessor.epoch;
  if (isHandedOver && removals.length === 0 && !isTorn && entry.weakness !== 'replica-write') {
    // A switchover loses nothing, whatever the settings, unless the old primary forgets that it has stepped down.
    const forgotten = findCause(faults ?? [], (fault) => isOfDisk(fault) && fault.node === entry.node);
    return excuseOf((forgotten?.kind as Reason | undefined) ?? null, forgotten);
  }
  const crash = removals.findLast(({ kind, node }) => kind === 'crash' && node === current!.node);
  const hasCrashed = crash !== undefined || (isTorn && entry.node === current!.node);
  const command = commandBehind(observed, entry);
  const crashLoss = isTorn || removals.some(({ kind }) => kind !== 'rollback');
  const traced = faults === null ? risks : { ...risks, operator: command !== null, crashLoss };
  // The operator can make a server roll an entry back, and then promote it to the same epoch again.
  const isRolledBack = cause === 'restart' && removals.length > 0 && !crashLoss;
  const how = cause === 'no-copy' && hasCrashed ? 'restart' : isRolledBack ? current!.cause : cause;
  const reason = lossReason(entry, current!.node, how, { ...(crash?.policy ?? policy), quorum }, traced);
  if (reason === 'no-fsync' && removals.some((one) => one.node === entry.node && entry.at < one.syncedUntil))
    return excuseOf(null);
  return excuseOf(reason, reason === 'operator-command' ? command : null);
}

/** A manual promotion does not wait for the lease to end, so its holder may serve until a successor is given one. */
export function keepsLease({ policy, current, promotions, leased }: Evidence, holder: Tenure): boolean {
  if (policy!.fencing !== 'lease' || (leased !== null && leased !== holder.node)) return false;
  return current!.cause === 'operator' || promotions.some(({ isManual, epoch }) => isManual && epoch >= holder.epoch);
}

/** Explains why a lease has not stopped the `stale` primary from serving a client after its successor was promoted. */
export function explainUnfenced(observed: Evidence, { now }: ClusterWorld, stale: Tenure): Excuse {
  const { faults, risks } = observed;
  const { fencing, monitor, failoverTimeout } = observed.policy!;
  if (fencing !== 'lease') return excuseOf('no-fencing');
  if (faults === null) return excuseOf(risks.clock ? 'clock-fault' : null);
  const clocks = faults.filter((fault) => fault.kind === 'clock-fault');
  // Setting the primary's clock back prolongs its lease by as much.
  const reach = clocks.reduce((sum, { node, back }) => sum + (node === stale.node ? back : 0), 3 * failoverTimeout);
  const clock = findCause(
    clocks,
    ({ node, until }) => (node === stale.node || node === monitor) && (until ?? now) >= now - reach,
  );
  return excuseOf(clock && 'clock-fault', clock);
}
