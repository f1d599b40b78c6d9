/** The data that the ring's panels share. */
import { toObject, valueAt } from '#base/key-table.ts';
import type { RingKey } from '#model/panels/panels.ts';
import type { Env } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { answerOf, sameItem } from '#protocols/shared/conflicts/node/items.ts';
import { SettingError } from '#protocols/shared/kit/node/setting-error.ts';
import { foundingRing, memberInTransit, sameRing, type Membership } from '#protocols/ring/node/membership.ts';
import { positionOf, routesOf } from '#protocols/ring/node/routes.ts';
import { acknowledgedVersions, containsVersion, idsOn } from '#protocols/ring/verify/causal-history.ts';
import type { RingObserved } from '#protocols/ring/verify/observer.ts';
import { disksIn, newestRing, type RingMoment, type RingWorld } from '#protocols/ring/verify/records.ts';
import { focusAt, type Focus } from './focus.ts';
import { countMoves, keysIn } from './moves.ts';

/** Each server's disk, the newest ring and all keys. Null if the settings are invalid. */
export function ringContents(moment: RingMoment, observed: RingObserved, run: readonly Moment[] = []) {
  const { world } = moment;
  const ring = ringIn(world, observed);
  if (ring === null) return null;
  const disks = new Map(disksIn(world));
  // A key whose last copy is gone is still shown, unless it was deleted.
  const written = Object.keys(toObject(observed.versions)).filter(
    (key) => acknowledgedVersions(observed, key).length > 0,
  );
  const expected = [...keysIn((run[0] as RingMoment | undefined)?.world ?? world), ...written].filter(
    (key) => valueAt(observed.versions, key)?.at(-1)?.value !== null,
  );
  const keys = [...new Set([...keysIn(world), ...expected])].toSorted();
  /** Servers whose ring differs from the newest one. */
  const behind = observed.servers.filter((node) => disks.has(node) && !sameRing(disks.get(node)!.ring, ring));
  const focus = focusAt(moment, run);
  const latestChange = changeOf(observed, world, ring, focus, run as readonly RingMoment[]);
  /** The picture marks a change until the next fault. */
  const change = latestChange !== null && latestChange.seq >= focus.faultSeq ? latestChange : null;
  return { world, observed, ring, routes: routesOf(observed, ring), disks, keys, behind, focus, latestChange, change };
}

export type RingContents = NonNullable<ReturnType<typeof ringContents>>;

/** The newest ring, or else the one with which the servers will start. They report an invalid setting when they boot. */
export function ringIn(world: RingWorld, cluster: Pick<Env, 'config' | 'servers'>): Membership | null {
  const newest = newestRing(world);
  if (newest !== null) return newest;
  try {
    const ring = foundingRing(cluster);
    routesOf(cluster, ring);
    return ring;
  } catch (error) {
    if (error instanceof SettingError) return null;
    throw error;
  }
}

/** A completed change is counted only once. */
const counted = new WeakMap<object, ReturnType<typeof countMoves>>();

/** The change that is in progress, or else the latest one. */
function changeOf(
  observed: RingObserved,
  world: RingWorld,
  ring: Membership,
  { change }: Focus,
  run: readonly RingMoment[],
) {
  const moving = memberInTransit(ring);
  if (moving !== null) return { ...countMoves(observed, moving, world, world), isRemoval: false, seq: world.seq };
  if (change === null) return null;
  const { node, seq } = change;
  if (!counted.has(change)) counted.set(change, countMoves(observed, node, run[seq - 1]!.world, run[seq]!.world));
  return { ...change, ...counted.get(change)! };
}

/** Whether an acknowledged write is on no disk, although nothing has replaced it. */
export function hasLostWrite({ observed, disks }: RingContents, key: string): boolean {
  const writes = acknowledgedVersions(observed, key);
  if (writes.length === 0) return false;
  const ids = [...disks.values()].flatMap((disk) => idsOn(disk, key, true));
  return !writes.every(containsVersion(observed, key, [...new Set(ids)]));
}

/** Whether the copies of a key agree. `natural` is its preference list. */
export function agreementOf(contents: RingContents, key: string) {
  const { routes, disks } = contents;
  const { natural } = routes.at(positionOf(key));
  const copies = natural.map((node) => valueAt(disks.get(node)?.store, key)?.item ?? null);
  const hinted = [...disks].flatMap(([node, { hints }]) =>
    Object.values(hints).some((slots) => valueAt(slots, key) !== undefined) ? [node] : [],
  );
  const states: readonly (readonly [RingKey['state'], boolean])[] = [
    ['lost', hasLostWrite(contents, key)],
    ['hinted', hinted.length > 0],
    ['siblings', copies.some((item) => Array.isArray(answerOf(item)))],
    ['differs', !copies.every((item) => sameItem(item, copies[0]!))],
  ];
  return { state: states.find(([, is]) => is)?.[0] ?? 'agreed', natural, hinted };
}
