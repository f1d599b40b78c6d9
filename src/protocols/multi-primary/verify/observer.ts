/** Records every update, the updates that were lost, and the keys on which the servers disagree. */
import { EMPTY_TABLE, toObject, valueAt, withoutValue, withValue, type KeyTable } from '#base/key-table.ts';
import { differingKeysInOrder } from '#base/key-table-diff.ts';
import type { Observer } from '#model/property.ts';
import type { Draft, Env, Millis, NodeId } from '#model/protocol.ts';
import { shallowEqual } from '#model/turn.ts';
import type { Moment, World } from '#model/world.ts';
import { claimsOf } from '#protocols/shared/kit/verify/claims.ts';
import type { Tolerance } from '#protocols/shared/kit/verify/premises.ts';
import { observeFaultFree, type FaultFreeSince } from '#protocols/shared/kit/verify/fault-free.ts';
import { latestOf } from '#protocols/shared/kit/verify/records.ts';
import { valueText, type Copy } from '#protocols/multi-primary/node/copy.ts';
import type { ClaimParams } from '#protocols/multi-primary/node/notes.ts';
import { SETTINGS } from '#protocols/multi-primary/node/settings.ts';
import { EMPTY_DISK, type Durable, type Message, type State } from '#protocols/multi-primary/node/state.ts';
import { includes } from '#protocols/multi-primary/node/vector.ts';
import { NO_FATES, observeFates, type WriteFates } from './lost-writes.ts';
import { appendUpdate, findLosses, type Change, type Loss, type Update } from './updates.ts';

export type ClusterWorld = World<State, Message, Durable>;
export type ClusterMoment = Moment<State, Message, Durable>;

export interface Observed extends Pick<Env, 'config' | 'servers'> {
  /** The newest update of each key. */
  readonly updates: KeyTable<Update>;
  /** The latest lost updates, oldest first. */
  readonly lost: readonly Loss[];
  readonly fates: WriteFates;
  /** The keys on which the servers disagree. Read it with `listDiffering` or `isDiffering`. */
  readonly differing: KeyTable<string>;
  /** For each copy that anti-entropy replaced and that has not changed since, its source. Keyed like `n1 x`. */
  readonly repairs: KeyTable<NodeId>;
  readonly lastUpdateAt: Millis;
  readonly faultFreeSince: FaultFreeSince;
  /** What the current event did to its server's store, or null if it did not change it. */
  readonly change: Change | null;
}

/** A slower link, or a clock that is this much faster or slower, counts as a fault. */
export const HEALTHY: Tolerance = { drift: 1.1 };
const MAX_LOST = 20;

const claims = claimsOf<ClaimParams>();

/** The store in a server's memory, or on its disk while it is down. */
export function storeOf({ nodes }: Pick<ClusterWorld, 'nodes'>, server: NodeId): KeyTable<Copy> {
  return (latestOf(nodes[server]) ?? EMPTY_DISK).store;
}

export function haveSameUpdates(a: Copy | undefined, b: Copy | undefined): boolean {
  return (
    a === b || (a !== undefined && b !== undefined && includes(a.vector, b.vector) && includes(b.vector, a.vector))
  );
}

/** Returns a server whose copy of the key differs from the first server's, if there is one. */
export function findDiffering(world: ClusterWorld, servers: readonly NodeId[], key: string): NodeId | undefined {
  const first = valueAt(storeOf(world, servers[0]!), key);
  return servers.find((server) => {
    const copy = valueAt(storeOf(world, server), key);
    return copy !== first && (!haveSameUpdates(first, copy) || valueText(first) !== valueText(copy));
  });
}

/** The prefix keeps keys that look like numbers in the order in which they were added. */
const nameInDiffering = (key: string): string => `key ${key}`;

/** The key that has gone longest without a change comes first. */
export function listDiffering({ differing }: Observed): readonly string[] {
  return Object.values(toObject(differing));
}

export function isDiffering({ differing }: Observed, key: string): boolean {
  return valueAt(differing, nameInDiffering(key)) !== undefined;
}

export const observer: Observer<State, Message, Durable, Observed> = {
  initial: ({ config, servers, network }) => ({
    config: { ...Object.fromEntries(SETTINGS.map(({ key, value }) => [key, value])), ...config },
    servers,
    updates: EMPTY_TABLE,
    lost: [],
    fates: NO_FATES,
    differing: EMPTY_TABLE,
    repairs: EMPTY_TABLE,
    lastUpdateAt: 0,
    faultFreeSince: network.loss === 0 ? 0 : null,
    change: null,
  }),
  observe(before, moment, was) {
    const observed = observeRepairs(observeStores(before, moment, was), moment);
    const fates = observeFates(observed, moment, was);
    return fates === observed.fates ? observed : { ...observed, fates };
  },
};

function observeRepairs(observed: Observed, { node, packet, effects }: ClusterMoment): Observed {
  const { change, repairs } = observed;
  if (change === null) return observed;
  const isReplaced = (key: string): boolean =>
    packet?.message.type === 'SyncResponse' &&
    effects.some((one) => one.type === 'note' && one.note === 'updates-copy' && one.with['key'] === key);
  const next = change.keys.reduce((table, key) => {
    const name = `${node} ${key}`;
    return isReplaced(key) ? withValue(table, name, packet!.from) : withoutValue(table, name);
  }, repairs);
  return { ...observed, repairs: next };
}

/** Leaves out the lost writes, because model checking cannot look at the messages in flight. */
export function observeStores(observed: Observed, moment: ClusterMoment, was: ClusterWorld): Observed {
  const { node, world } = moment;
  const faultFreeSince = observeFaultFree(observed.faultFreeSince, moment, HEALTHY);
  const next: Draft<Observed> = { ...observed, faultFreeSince, change: null };
  if (node !== null && storeOf(was, node) !== storeOf(world, node)) observeStore(next, moment, storeOf(was, node));
  return shallowEqual(observed, next) ? observed : next;
}

function observeStore(observed: Draft<Observed>, moment: ClusterMoment, before: KeyTable<Copy>): void {
  const { world } = moment;
  const node = moment.node!;
  const store = storeOf(world, node);
  const keys = differingKeysInOrder(before, store);
  const accepted = acceptedUpdate(observed, moment, keys);
  if (accepted !== null) {
    observed.updates = withValue(observed.updates, accepted.write.key, accepted);
    observed.lastUpdateAt = world.now;
  }
  const losses = keys.flatMap((key) => {
    const copy = valueAt(store, key);
    return copy === undefined ? [] : findLosses(observed, node, copy, valueAt(observed.updates, key));
  });
  const fresh = losses.filter(({ op }) => !observed.lost.some((known) => known.op === op));
  if (fresh.length > 0) observed.lost = [...observed.lost, ...fresh].slice(-MAX_LOST);
  for (const key of keys) {
    const others = withoutValue(observed.differing, nameInDiffering(key));
    const isAgreed = findDiffering(world, observed.servers, key) === undefined;
    observed.differing = isAgreed ? others : withValue(others, nameInDiffering(key), key);
  }
  observed.change = { keys, accepted, losses };
}

/** A step that crashed before it wrote to disk has changed no key, and so has made no update. */
function acceptedUpdate({ updates }: Observed, moment: ClusterMoment, keys: readonly string[]): Update | null {
  const [claim] = claims(moment, 'writes');
  const server = moment.node!;
  const copy = claim && valueAt(storeOf(moment.world, server), claim.write.key);
  if (claim === undefined || copy === undefined || !keys.includes(claim.write.key)) return null;
  const isAcknowledged = moment.effects.some((one) => one.type === 'send' && one.message.type === 'ClientReply');
  return appendUpdate(valueAt(updates, claim.write.key) ?? null, {
    ...claim,
    server,
    vector: copy.vector,
    isAcknowledged,
  });
}
