/** Node accessors that the observer and the views use for every lock service. */
import { withLast } from '#base/copies.ts';
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import type { Moment, NodeRecord, World } from '#model/world.ts';
import type { ClientState } from '#protocols/shared/locks/node/client-turn.ts';
import type { DiskOf, MessageOf, ServiceTypes, StateOf } from '#protocols/shared/locks/node/service.ts';

export type LockWorld<T extends ServiceTypes = ServiceTypes> = World<StateOf<T>, MessageOf<T>, DiskOf<T>>;
export type LockMoment<T extends ServiceTypes = ServiceTypes> = Moment<StateOf<T>, MessageOf<T>, DiskOf<T>>;
export type LockRecord<T extends ServiceTypes = ServiceTypes> = NodeRecord<StateOf<T>, DiskOf<T>>;

/** A run's nodes, its complete settings and the rules that are off. */
export type Cluster = Omit<Env, 'self'>;

type Kind = { readonly kind: string };

/** Returns a lock server's memory, or null if the node is down or is not a lock server. */
export function serverOf<S extends Kind>(record: { readonly state: S | null } | undefined) {
  return record?.state?.kind === 'server' ? (record.state as Extract<S, { readonly kind: 'server' }>) : null;
}

/** Returns a client's memory, or null if the node is down or is not a client. */
export function clientOf<S extends Kind>(record: { readonly state: S | null } | undefined) {
  return record?.state?.kind === 'client' ? (record.state as Extract<S, { readonly kind: 'client' }>) : null;
}

/** Returns the lock that a client is requesting or waiting for, or null. */
export function wantedBy({ current }: ClientState): string | null {
  return current?.phase === 'asking' || current?.phase === 'waiting' ? current.attempt.lock : null;
}

/** Returns when a timer fires, in true time, or null if it is not set. */
export function dueOf({ nodes }: Pick<World, 'nodes'>, node: NodeId, timer: string): Millis | null {
  return nodes[node]?.timers[timer]?.due ?? null;
}

/** Returns the true time at which the node's clock will show `reading`, assuming that the clock is not changed. */
export function trueTimeOf({ clock }: Pick<NodeRecord, 'clock'>, reading: Millis): Millis {
  return Math.ceil(clock.at + (reading - clock.reading) / clock.rate);
}

/** The number of grants, beliefs and accesses to keep, which is enough for the properties and the chart. */
export const REMEMBERED = 64;

/** Appends an item. If the list is full, the oldest finished item is dropped. */
export function remember<T>(list: readonly T[], item: T, isOver?: (old: T) => boolean): readonly T[] {
  const oldest = list.length < REMEMBERED ? -1 : isOver === undefined ? 0 : list.findIndex(isOver);
  return withLast(oldest < 0 ? list : list.toSpliced(oldest, 1), item);
}
