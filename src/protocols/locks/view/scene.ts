/** What all parts of the picture of locks are made from, and what they ask of it. */
import type { Millis, NodeId } from '#model/protocol.ts';
import type { BeliefSpan } from '#protocols/locks/verify/beliefs.ts';
import { isInForce, type GrantRecord } from '#protocols/locks/verify/ledger.ts';
import type { LockObserved, ServiceChecker } from '#protocols/locks/verify/observed.ts';
import { dueOf, type LockMoment } from '#protocols/locks/verify/records.ts';
import { resourceOf } from '#protocols/locks/node/cluster.ts';
import { protectionOf } from '#protocols/locks/node/settings.ts';
import type { PictureStrings } from '#protocols/locks/strings/en-picture.ts';
import type { LockStrings } from '#protocols/locks/strings/en.ts';
import type { ServiceView } from './service-view.ts';

export interface Scene {
  readonly moment: LockMoment;
  readonly observed: LockObserved;
  readonly service: ServiceView;
  readonly checker: ServiceChecker;
  readonly properties: LockStrings['properties'];
  readonly strings: PictureStrings;
}

export const distinct = <T>(all: readonly T[]): readonly T[] => [...new Set(all)];

/** All that are remembered, by name. */
export function locksOf({ observed: { ledger, beliefs, periods } }: Scene): readonly string[] {
  const all = [...ledger.grants, ...ledger.queue, ...ledger.accesses, ...beliefs, ...periods];
  return distinct(all.flatMap(({ lock }) => lock ?? [])).toSorted();
}

export const grantsInForce = ({ observed }: Scene) => observed.ledger.grants.filter(isInForce);

export const presentBeliefs = ({ observed }: Scene) => observed.beliefs.filter(({ to }) => to === null);

/** The grant in force that a belief rests on. */
export const grantFor = (scene: Scene, { grant }: BeliefSpan) => grantsInForce(scene).find(({ id }) => id === grant);

/** Those that ask for the lock and have not got it. */
export function waitersFor(scene: Scene, lock: string): readonly NodeId[] {
  const holds = (node: NodeId) => grantsInForce(scene).some((one) => one.lock === lock && one.client === node);
  const asking = scene.observed.periods.filter((one) => one.lock === lock && one.to === null);
  return asking.map(({ node }) => node).filter((node) => !holds(node));
}

export function promisedUntil({ checker, moment, observed }: Scene, grant: GrantRecord): Millis | null {
  return isInForce(grant) ? checker.deadline(moment.world, grant, observed) : null;
}

export function believedUntil({ moment }: Scene, { client, timer, to }: BeliefSpan): Millis | null {
  return to !== null || timer === null ? null : dueOf(moment.world, client, timer);
}

/** By how much the client's timer ends before its grant. null: one has no end, or the timer of a paused client cannot fire. */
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

/** The server that keeps the lists; null: the lock service does. */
export function keeperOf({ observed: { cluster } }: Scene): NodeId | null {
  return protectionOf(cluster) === 'transaction' ? null : resourceOf(cluster);
}
