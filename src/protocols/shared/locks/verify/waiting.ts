/** Tracks the clients that are waiting for a lock: since when, and whether they will make progress. */
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Link } from '#model/world.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import { begunGrants } from './breaches.ts';
import { MOST_DRIFT, MOST_LATENCY, ofNetwork } from './disturbances.ts';
import type { LockObserved, ServiceChecker, Since } from './observed.ts';
import { clientOf, wantedBy, type Cluster, type LockWorld } from './records.ts';

type Waiting = Pick<LockObserved, 'asking' | 'stalled' | 'unwatched'>;

export function waitingIn(world: LockWorld, observed: LockObserved, checker: ServiceChecker): Waiting {
  const { cluster } = observed;
  const asking = cluster.clients.filter((client) => wantedIn(world, client) !== null);
  const running = asking.filter((client) => isRunning(world, client));
  const idle = running.filter((client) => !isUsed(world, observed, wantedIn(world, client)));
  const asleep = running.filter(
    (client) =>
      clientOf(world.nodes[client])!.current!.phase === 'waiting' && !checker.willWake(world, client, observed),
  );
  const isStalled = idle.length > 0 && isCalm(world, cluster) && checker.serves?.(world) !== false;
  return {
    asking: since(observed.asking, asking, world.now),
    stalled: since(observed.stalled, isStalled ? idle : [], world.now),
    unwatched: since(observed.unwatched, asleep, world.now),
  };
}

function wantedIn({ nodes }: LockWorld, client: NodeId): string | null {
  const state = clientOf(nodes[client]);
  return state === null ? null : wantedBy(state);
}

function isUsed({ nodes }: LockWorld, observed: LockObserved, lock: string | null): boolean {
  return (
    observed.beliefs.some((one) => one.to === null && one.lock === lock && nodes[one.client]!.status === 'up') ||
    begunGrants(observed).some((grant) => grant.lock === lock)
  );
}

/** Returns the same object if the set of clients is unchanged. */
function since(known: Since, clients: readonly NodeId[], now: Millis): Since {
  if (clients.length === Object.keys(known).length && clients.every((client) => client in known)) return known;
  return Object.fromEntries(clients.map((client) => [client, known[client] ?? now]));
}

function isRunning({ nodes }: LockWorld, node: NodeId): boolean {
  const { status, clock } = nodes[node]!;
  return status === 'up' && Math.abs(clock.rate - 1) <= MOST_DRIFT + 1e-9;
}

/** A healthy link may have a custom latency, as long as that does not count as a disturbance. */
function isSound({ cut, held, latency, loss }: Link): boolean {
  return !cut && !held && ofNetwork({ latency: latency ?? [0, 0], loss: loss ?? 0 }).length === 0;
}

/**
 * Returns whether everything is healthy, except that clients may be paused or down. A slow message outlasts the fault that
 * delayed it, and can block the later ones on its link. On a healthy link, only a duplicate takes twice the latency.
 */
export function isCalm(world: LockWorld, cluster: Cluster): boolean {
  return (
    lockServers(cluster).every((server) => isRunning(world, server)) &&
    Object.values(world.links).every(isSound) &&
    ofNetwork(world.network).length === 0 &&
    !world.packets.some(({ held, due }) => held || due - world.now > 2 * MOST_LATENCY)
  );
}
