/** What the observer and the views read of nodes, whatever the lock service. */
import { withLast } from '#base/copies.ts';
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import type { Moment, NodeRecord, World } from '#model/world.ts';
import type { ClientState } from '#protocols/locks/node/client-turn.ts';
import type { DiskOf, MessageOf, ServiceTypes, StateOf } from '#protocols/locks/node/service.ts';

export type LockWorld<T extends ServiceTypes = ServiceTypes> = World<StateOf<T>, MessageOf<T>, DiskOf<T>>;
export type LockMoment<T extends ServiceTypes = ServiceTypes> = Moment<StateOf<T>, MessageOf<T>, DiskOf<T>>;
export type LockRecord<T extends ServiceTypes = ServiceTypes> = NodeRecord<StateOf<T>, DiskOf<T>>;

/** A run's nodes, complete settings and rules that are off. */
export type Cluster = Omit<Env, 'self'>;

type Kind = { readonly kind: string };

/** The memory of a lock server; null: it is down, or another kind of node. */
export function serverOf<S extends Kind>(record: { readonly state: S | null } | undefined) {
  return record?.state?.kind === 'server' ? (record.state as Extract<S, { readonly kind: 'server' }>) : null;
}

/** The same of a client. */
export function clientOf<S extends Kind>(record: { readonly state: S | null } | undefined) {
  return record?.state?.kind === 'client' ? (record.state as Extract<S, { readonly kind: 'client' }>) : null;
}

/** The lock for which a client asks or waits; null: none. */
export function wantedBy({ current }: ClientState): string | null {
  return current?.phase === 'asking' || current?.phase === 'waiting' ? current.attempt.lock : null;
}

/** When a timer fires, in true time; null: it does not run. */
export function dueOf({ nodes }: Pick<World, 'nodes'>, node: NodeId, timer: string): Millis | null {
  return nodes[node]?.timers[timer]?.due ?? null;
}

/** When that node's clock will show the reading, in true time, if nobody changes it. */
export function trueTimeOf({ clock }: Pick<NodeRecord, 'clock'>, reading: Millis): Millis {
  return Math.ceil(clock.at + (reading - clock.reading) / clock.rate);
}

/** How many grants, beliefs and accesses are remembered: enough for the properties and the picture. */
const REMEMBERED = 64;

/** The list with one more; if it is full, without the oldest that is over. */
export function remember<T>(list: readonly T[], item: T, isOver?: (old: T) => boolean): readonly T[] {
  const oldest = list.length < REMEMBERED ? -1 : isOver === undefined ? 0 : list.findIndex(isOver);
  return withLast(oldest < 0 ? list : list.toSpliced(oldest, 1), item);
}
