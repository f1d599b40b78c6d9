/** Whether a lock service can grant locks, for the outlook and the conclusion. */
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import type { Moment, World } from '#model/world.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';
import type { Cluster } from '#protocols/shared/locks/verify/records.ts';

export interface Service {
  /** Who grants a lock: the leader of a replicated log, a majority of independent masters, or one server. */
  readonly grantor: 'log' | 'majority' | 'server';
  /** What the service calls the server that is in charge, and the protocol that recognises it. */
  readonly leader?: { readonly title: string; readonly protocol: { leads(state: never): number | null } };
  /** False if a silent holder's lock does not expire. The default is true. */
  readonly hasLease?: (cluster: Cluster) => boolean;
  /** Whether a failed node check ended the client's session in this event, so that its lease did not have to expire. */
  readonly failsCheck?: (moment: Moment, client: NodeId) => boolean;
  /** The locks whose lock-delay is running. */
  readonly delayedLocks?: (observed: LockObserved, world: World) => readonly string[];
  /** The ID of the grant that the running service has stored for this lock. After lost writes it may be one that has ended. */
  readonly storedGrant?: (world: World, cluster: Cluster, lock: string) => string | null;
  /** Its clients may stay with a server that has stopped responding. */
  readonly hasStickyClients?: true;
  /** Says how the server with a client's watch prolonged or ended its wait, given that wait's events. Null if it did not. */
  readonly blameWatch?: (
    moments: readonly Moment[],
    client: NodeId,
    outcome: 'open' | 'granted' | 'failed',
  ) => string | null;
}

export const majorityOf = (servers: readonly NodeId[]): number => Math.floor(servers.length / 2) + 1;

/** The running servers that think they are in charge, newest first. */
export function leadersIn({ leader }: Service, world: World, cluster: Cluster): readonly NodeId[] {
  const epochOf = (id: NodeId) => leader?.protocol.leads(world.nodes[id]!.state as never) ?? null;
  return runningAmong(world, lockServers(cluster))
    .filter((id) => epochOf(id) !== null)
    .toSorted((a, b) => epochOf(b)! - epochOf(a)!);
}

/** The servers that could grant a lock. Null if that is not known, because not all vote or no majority is required. */
export function ableServers(service: Service, world: World, cluster: Cluster): readonly NodeId[] | null {
  if (service.grantor === 'server') return leadersIn(service, world, cluster);
  if (cluster.config['observers'] || cluster.config['voters'] || cluster.off.includes('majority')) return null;
  const servers = lockServers(cluster);
  const running = runningAmong(world, servers);
  const peersOf = (id: NodeId) => (service.grantor === 'log' ? contactsOf(world, id, servers) : running);
  return running.filter((id) => peersOf(id).length >= majorityOf(servers));
}

/** What keeps a client from getting any lock, if that is certain. */
export function obstacleFor(service: Service, world: World, cluster: Cluster, client: NodeId) {
  if (world.nodes[client]!.status === 'paused') return 'paused';
  const able = ableServers(service, world, cluster);
  if (able === null) return null;
  if (able.length === 0) return 'outage';
  const servers = lockServers(cluster);
  const contacts = contactsOf(world, client, servers);
  if (service.grantor === 'majority') return contacts.length < majorityOf(servers) ? 'cut' : null;
  // A follower may forward the request.
  const isUseful = (id: NodeId) =>
    service.grantor === 'log' ? contactsOf(world, id, able).length > 0 : able.includes(id);
  return contacts.some(isUseful) ? null : 'cut';
}
