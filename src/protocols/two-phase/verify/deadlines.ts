/** How long a transaction may stay in doubt or unacknowledged once there are no faults. */
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import { overdue } from '#protocols/shared/kit/verify/liveness.ts';
import { latencyIn } from '#protocols/shared/kit/verify/fault-free.ts';
import { firstViolation } from '#protocols/shared/kit/verify/properties.ts';
import { explainedFactor } from '#protocols/shared/kit/verify/setbacks.ts';
import { numberSetting } from '#protocols/two-phase/node/settings.ts';
import { takeoverTimeout } from '#protocols/two-phase/node/takeover-timeout.ts';
import { USUAL_LATENCY_MS, type TwoPhaseObserved } from './observer.ts';
import { memoryOf, type TwoPhaseWorld } from './records.ts';

/** How many decision timeouts may pass without faults. The longest pause between two inquiries is 8 timeouts. */
const MOST_WAITS = 24;

const longestDoubt = (env: Env, attempt = numberSetting(env, 'voteTimeout')) =>
  MOST_WAITS * numberSetting(env, 'decisionTimeout') + 2 * attempt;

/** A takeover that backed off during a fault has to time out before the next one begins. */
function longestTakeover(world: TwoPhaseWorld, observed: TwoPhaseObserved, env: Env, tid: string): Millis {
  const timeouts = env.servers.map((id) => {
    const state = memoryOf(world.nodes[id]);
    const factor = explainedFactor(observed.setbacks, tid, id, observed.faultFreeSince!);
    return state === null ? 0 : Math.min(takeoverTimeout(state, tid), factor * numberSetting(env, 'voteTimeout'));
  });
  return Math.max(...timeouts);
}

/**
 * Finds an entry that has waited too long without faults, and returns it with `since` set to the duration. The limit
 * comes from the settings of `server`.
 */
function late<W extends { readonly since: Millis }>(
  world: TwoPhaseWorld,
  { faultFreeSince }: TwoPhaseObserved,
  waiting: readonly W[],
  server: NodeId | null | undefined,
  limit: (env: Env) => Millis,
): W | null {
  if (waiting.length === 0) return null;
  const env = faultFreeSince === null || server == null ? undefined : memoryOf(world.nodes[server])?.env;
  if (env === undefined) return null;
  const allowed = limit(env) * Math.max(1, latencyIn(world) / USUAL_LATENCY_MS);
  return firstViolation(waiting, (one) => {
    const since = overdue(world.now, allowed, one.since, faultFreeSince);
    return since === null ? null : { ...one, since };
  });
}

export function findOverdueDoubt(world: TwoPhaseWorld, observed: TwoPhaseObserved) {
  const { doubts } = observed;
  const server = doubts[0]?.node;
  if (late(world, observed, doubts, server, longestDoubt) === null) return null;
  return firstViolation(doubts, (doubt) =>
    late(world, observed, [doubt], server, (env) =>
      longestDoubt(env, longestTakeover(world, observed, env, doubt.tid)),
    ),
  );
}

export function findOverdueEnd(world: TwoPhaseWorld, observed: TwoPhaseObserved, node: NodeId | null) {
  return late(world, observed, observed.unended, node, (env) => MOST_WAITS * numberSetting(env, 'resendAfter'));
}
