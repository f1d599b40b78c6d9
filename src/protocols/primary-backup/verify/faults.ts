/** The faults that have done damage in a run, and which of them the loss of an entry can be traced to. */
import { diskFaultIn, findCause, findPossibleCause, presumeCause } from '#model/cause.ts';
import type { Exemption } from '#model/property.ts';
import type { Millis, NodeId, RuleId } from '#model/protocol.ts';
import { contactsOf } from '#model/reach.ts';
import type { Moment, World } from '#model/world.ts';
import { lastIndex } from '#protocols/primary-backup/node/log.ts';
import type { Durable, Log, Policy, State } from '#protocols/primary-backup/node/state.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { hasEntry, lossReason, type Cause, type Reason, type Relied, type Risks } from './guarantees.ts';

export type Fault = Exemption & { readonly at: Millis } &
  /** A crash or a restart has removed entries from a server's log. `after` is null if nothing is left. */
  (
    | {
        readonly kind: 'crash' | 'restart' | 'empty-disk' | 'older-disk';
        readonly before: Log;
        readonly after: Log | null;
      }
    /** `epoch` is that of a promotion, and null for other commands. */
    | { readonly kind: 'operator-command'; readonly epoch: number | null; readonly repoints: boolean }
    /** `until` is when the clock's error no longer reaches new leases, or null while its rate is wrong. */
    | { readonly kind: 'clock-fault'; readonly until: Millis | null }
  );

type ClusterMoment = Moment<State, unknown, Durable>;
type ClusterWorld = World<State, unknown, Durable>;

/** The part of the observer's state that explains a loss. */
export interface Evidence {
  /** Null until the first server has started. */
  readonly policy: Policy | null;
  /** The server that was promoted last. Its log is the history that counts, even while an older primary is still running. */
  readonly current: { readonly node: NodeId; readonly epoch: number; readonly cause: Cause } | null;
  readonly risks: Risks;
  /** Null in model checking, which keeps only the `risks`. */
  readonly faults: readonly Fault[] | null;
  readonly off: readonly RuleId[];
}

const MAX_FAULTS = 64;

export function withFault<O extends Evidence>(observed: O, fault: Fault): O {
  const { faults } = observed;
  return faults === null ? observed : { ...observed, faults: [...faults.slice(1 - MAX_FAULTS), fault] };
}

/** Records the entries that a crash, a restart or a purge of the relay log has removed, if there are any. */
export function withRemoval<O extends Evidence>(observed: O, moment: ClusterMoment, was: ClusterWorld): O {
  const { node, world, choice } = moment;
  const [before, after = null] = [was, world].map(({ nodes }) => latestOf(nodes[node!])?.log);
  if (before == null || lastIndex(before) === 0) return observed;
  if (after !== null && hasEntry(after, { index: lastIndex(before), branch: before.history.at(-1)?.id ?? '' }))
    return observed;
  const kind = (diskFaultIn(moment)?.kind ?? (choice?.type === 'restart' ? 'restart' : 'crash')) as 'crash';
  return withFault(observed, { kind, node, at: world.now, before, after });
}

/** Setting a clock ends the earlier fault of its rate. A jump back prolongs a lease by its length. */
export function withClockFault<O extends Evidence>(observed: O, { choice, world }: ClusterMoment): O {
  if (observed.faults === null || (choice?.type !== 'clock' && choice?.type !== 'fire')) return observed;
  const { node } = choice;
  const jump = choice.type === 'clock' ? (choice.jump ?? 0) : null;
  const isRateWrong = world.nodes[node]!.clock.rate !== 1;
  const faults = observed.faults.map((one) =>
    one.kind === 'clock-fault' && one.node === node && one.until === null ? { ...one, until: world.now } : one,
  );
  if (jump === 0 && !isRateWrong) return { ...observed, faults };
  const until = isRateWrong ? null : world.now + Math.max(0, -(jump ?? 0));
  return withFault({ ...observed, faults }, { kind: 'clock-fault', node, at: world.now, until });
}

/** Why a failure is not a violation. `reason` is null if it is one, and `fault` is null if a setting explains it. */
export type Excuse = { readonly reason: Reason | null; readonly fault: Exemption | null };

const excuseOf = (reason: Reason | null, fault: Exemption | null = null): Excuse => ({
  reason,
  fault: fault && reason && { ...fault, kind: reason },
});

const removes = (fault: Fault, entry: Relied): boolean =>
  'before' in fault && hasEntry(fault.before, entry) && (fault.after === null || !hasEntry(fault.after, entry));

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

/** Whether the entry had reached a replica, and the failover left it behind only because a rule is off. */
function wasPassedOver(
  { off, current }: Evidence,
  world: ClusterWorld,
  entry: Relied,
  cause: Cause,
  policy: Policy,
): boolean {
  if (cause === 'discarded') return policy.promotionApplies && off.includes('apply-before-promotion');
  if (cause !== policy.failover || cause === 'operator' || !off.includes('promote-most-advanced')) return false;
  return contactsOf(world, current!.node, policy.members).some((node) => {
    const state = memoryOf(world.nodes[node]);
    return node !== entry.node && state !== null && state.role !== 'primary' && hasEntry(state.log, entry);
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
  const { faults, current, risks, off } = observed;
  const disk = erasedDisk(observed, world, entry, cause);
  if (disk !== null) return excuseOf(disk.kind as Reason, disk);
  if (wasPassedOver(observed, world, entry, cause, policy)) return excuseOf(null);
  const removals = (faults ?? []).filter((fault) => removes(fault, entry));
  const hasCrashed = removals.some(({ kind, node }) => kind === 'crash' && node === current!.node);
  const reasonWith = (known: Risks) =>
    lossReason(entry, current!.node, cause === 'no-copy' && hasCrashed ? 'restart' : cause, policy, known);
  if (faults === null) return excuseOf(reasonWith(risks));
  const commands = faults.filter((fault) => fault.kind === 'operator-command');
  // The promotion that lost the entry is not a fault of its own: `lossReason` decides whether it was a safe one.
  const command = findPossibleCause(commands, ({ epoch, repoints, at, node }) =>
    epoch === null ? repoints && at >= entry.at : node !== current!.node && (at >= entry.at || epoch > entry.epoch),
  );
  const traced = reasonWith({ ...risks, operator: command !== null, crashLoss: removals.length > 0 });
  if (traced !== null || off.length > 0) return excuseOf(traced, traced === 'operator-command' ? command : null);
  const reason = reasonWith(risks);
  return excuseOf(reason, reason === 'operator-command' ? presumeCause(commands, off) : null);
}

/** Explains why a lease has not stopped `stale` from acknowledging a write after its successor was promoted. */
export function explainUnfenced(observed: Evidence, { now }: ClusterWorld, stale: NodeId): Excuse {
  const { faults, current, risks, off } = observed;
  const { fencing, monitor, failoverTimeout } = observed.policy!;
  if (fencing !== 'lease' || current!.cause === 'operator') return excuseOf('no-fencing');
  const clocks = (faults ?? []).filter((fault) => fault.kind === 'clock-fault');
  const clock = findCause(
    clocks,
    ({ node, until }) => (node === stale || node === monitor) && (until ?? now) >= now - 3 * failoverTimeout,
  );
  if (clock !== null) return excuseOf('clock-fault', clock);
  if (faults !== null && off.length > 0) return excuseOf(null);
  if (risks.operator) return excuseOf('no-fencing');
  return excuseOf(risks.clock ? 'clock-fault' : null, presumeCause(clocks, off));
}
