/** Tracks whether the replicas keep up with the primary while there are no faults. */
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import type { Tolerance } from '#protocols/shared/kit/verify/premises.ts';
import { observeFaultFree, type FaultFreeSince } from '#protocols/shared/kit/verify/fault-free.ts';
import { policyOf } from '#protocols/primary-backup/node/presets.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { branchAt } from '#protocols/primary-backup/node/log.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import type { Durable, Policy, ServerState, State } from '#protocols/primary-backup/node/state.ts';
import { hasEntry, type Position } from './guarantees.ts';

export interface CatchUp {
  readonly faultFreeSince: FaultFreeSince;
  /** A position that the primary had at the time `at`, and that not every replica has applied yet. */
  readonly target: (Position & { readonly primary: NodeId; readonly at: Millis }) | null;
}

const PROMPT_MS = 100;

/** Reconnecting takes two round trips, which must fit between a heartbeat and the shortest timeout. */
export const TOLERANCE: Tolerance = {
  maxLatency(env) {
    const { senderTimeout, receiverTimeout, failoverTimeout, heartbeat } = policyOf(env);
    const timeout = Math.min(senderTimeout ?? Infinity, receiverTimeout ?? Infinity, failoverTimeout);
    return Math.max(PROMPT_MS, (timeout - heartbeat) / 4);
  },
  drift: 1.1,
};

/** The time within which a replica must reconnect, fetch an entry and apply it. */
export function catchUpLimit({ heartbeat, applyDelay, syncInterval, diskLatency }: Policy, latency: Millis): Millis {
  return 4 * heartbeat + applyDelay + 2 * (syncInterval + diskLatency) + 10 * Math.max(PROMPT_MS, latency);
}

/** The target moves only at heartbeats, so that other events cost almost nothing. */
export function observeCatchUp(
  known: CatchUp,
  primary: NodeId | undefined,
  moment: Moment<State, Message, Durable>,
): CatchUp {
  const { choice, node, world } = moment;
  // A disturbance at the very time that is already recorded must also reset the target.
  const before = known.faultFreeSince === null ? null : -1;
  const since = observeFaultFree(before, moment, TOLERANCE);
  const isOperated = choice?.type === 'request' && memoryOf(world.nodes[choice.node]) !== null;
  if (since !== before) return { faultFreeSince: since, target: null };
  if (isOperated) return { ...known, target: null };
  if (world.now < (known.faultFreeSince ?? Infinity) || choice?.type !== 'fire' || choice.timer !== 'heartbeat')
    return known;
  const state = primary === undefined ? null : memoryOf(world.nodes[primary]);
  if (state?.role !== 'primary') return known.target === null ? known : { ...known, target: null };
  if (node !== primary || (known.target?.primary === primary && laggard(world, known.target) !== null)) return known;
  const branch = branchAt(state.log, state.applied)?.id;
  const target = branch === undefined ? null : { index: state.applied, branch, primary, at: world.now };
  return target === null && known.target === null ? known : { ...known, target };
}

/** A server that has not applied the target. Replicas that the operator has stopped or paused are not expected to. */
export function laggard(
  { nodes }: World<State, Message, Durable>,
  target: NonNullable<CatchUp['target']>,
): ServerState | null {
  const primary = memoryOf(nodes[target.primary]);
  if (primary?.role !== 'primary' || primary.paused.fsync) return null;
  for (const id of primary.policy.members) {
    const state = memoryOf(nodes[id]);
    if (state === null || state.link === 'stopped' || state.paused.apply || state.paused.fsync) continue;
    if (state.applied < target.index || !hasEntry(state.log, target)) return state;
  }
  return null;
}
