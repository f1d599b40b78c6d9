/** The input shared by all parts of the lock chart, with helpers to query it. */
import type { Millis, NodeId } from '#model/protocol.ts';
import type { ProtocolStrings } from '#model/protocol-strings.ts';
import type { PropertyFailure } from '#model/view.ts';
import type { BeliefSpan } from '#protocols/shared/locks/verify/beliefs.ts';
import { isInForce, type AccessRecord, type GrantRecord } from '#protocols/shared/locks/verify/ledger.ts';
import type { LockObserved, ServiceChecker } from '#protocols/shared/locks/verify/observed.ts';
import { dueOf, type LockMoment } from '#protocols/shared/locks/verify/records.ts';
import { lockServers, resourceOf } from '#protocols/shared/locks/node/cluster.ts';
import { protectionOf } from '#protocols/shared/locks/node/settings.ts';
import type { PictureStrings } from '#protocols/shared/locks/strings/en-picture.ts';
import { writerOf } from '#protocols/shared/locks/strings/list.ts';
import type { ServiceView } from './service-view.ts';

export interface Scene {
  readonly moment: LockMoment;
  readonly observed: LockObserved;
  readonly failures: readonly PropertyFailure[];
  readonly service: ServiceView;
  readonly checker: ServiceChecker;
  /** The shared properties and the service's own. */
  readonly properties: ProtocolStrings['properties'];
  readonly strings: PictureStrings;
}

export const distinct = <T>(all: readonly T[]): readonly T[] => [...new Set(all)];

/** The clients whose updates a write erased. */
export const victimsOf = ({ overwritten }: AccessRecord): readonly NodeId[] => distinct(overwritten.map(writerOf));

/** Returns the sorted names of all locks that the observer remembers. */
export function locksOf({ observed: { ledger, beliefs, periods } }: Scene): readonly string[] {
  const all = [...ledger.grants, ...ledger.queue, ...ledger.accesses, ...beliefs, ...periods];
  return distinct(all.flatMap(({ lock }) => lock ?? [])).toSorted();
}

export const grantsInForce = ({ observed }: Scene) => observed.ledger.grants.filter(isInForce);

export const presentBeliefs = ({ observed }: Scene) => observed.beliefs.filter(({ to }) => to === null);

/** Returns the valid grant behind a client's belief, if there is one. */
export const grantFor = (scene: Scene, { grant }: BeliefSpan) => grantsInForce(scene).find(({ id }) => id === grant);

/** Returns the clients that have requested the lock and do not hold it yet. */
export function waitersFor(scene: Scene, lock: string): readonly NodeId[] {
  const holds = (node: NodeId) => grantsInForce(scene).some((one) => one.lock === lock && one.client === node);
  const asking = scene.observed.periods.filter((one) => one.lock === lock && one.to === null);
  return asking.map(({ node }) => node).filter((node) => !holds(node));
}

/** If a server's clock has jumped past the deadline, the grant was due to end at that jump, and not before it. */
export function promisedUntil({ checker, moment, observed }: Scene, grant: GrantRecord): Millis | null {
  const deadline = isInForce(grant) ? checker.deadline(moment.world, grant, observed) : null;
  const changes = lockServers(observed.cluster).map((server) => moment.world.nodes[server]!.clock.at);
  return deadline === null ? null : Math.max(deadline, ...changes);
}

export function believedUntil({ moment }: Scene, { client, timer, to }: BeliefSpan): Millis | null {
  return to !== null || timer === null ? null : dueOf(moment.world, client, timer);
}

/**
 * Returns how long before its grant the client's timer expires. Returns null if either has no end, or if the client is
 * paused and its timer cannot fire.
 */
export function marginOf(scene: Scene, belief: BeliefSpan): Millis | null {
  const grant = grantFor(scene, belief);
  if (grant === undefined || belief.doubt || scene.moment.world.nodes[belief.client]!.status !== 'up') return null;
  const [believed, promised] = [believedUntil(scene, belief), promisedUntil(scene, grant)];
  return believed === null || promised === null ? null : promised - believed;
}

export function colourOf({ observed }: Scene, client: NodeId | null): number | null {
  const index = client === null ? -1 : observed.cluster.clients.indexOf(client);
  return index < 0 ? null : index;
}

/** Returns the server that stores the lists, or null if the lock service stores them. */
export function keeperOf({ observed: { cluster } }: Scene): NodeId | null {
  return protectionOf(cluster) === 'transaction' ? null : resourceOf(cluster);
}
