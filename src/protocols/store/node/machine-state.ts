/** The state that the copies of a shard replicate, and the entries of their log. */
import { EMPTY_MAP, type PersistentMap } from '#base/persistent-map.ts';
import { EMPTY_SORTED, type SortedMap } from '#base/sorted-map.ts';
import type { Draft, Millis, OpId } from '#model/protocol.ts';
import type { History } from './notes.ts';
import type { Command, Item, Move, Parcel, Receipt } from './wire.ts';

/** Versions follow the leader's clock, so that a new leader does not reuse those of writes that it has missed. */
const VERSIONS_PER_MS = 100;

export type Batch = {
  /** It is unique, and stands for the batch in notes and in the log's properties. */
  readonly name: string;
  readonly shard: number;
  /** Names one period in which one node was the leader. */
  readonly tenure: string;
  /** The leader's clock. */
  readonly now: Millis;
  readonly commands: readonly Command[];
};

/** The results of the writes that one client may still retry, by request number. It has ended all before `oldest`. */
export type Session = { readonly oldest: number; readonly receipts: SortedMap<Receipt> };

/** The monitor's latest restore, and the versions that it has undone. It is also the state machine's only event. */
export type Restored = { readonly task: number; readonly after: number; readonly upTo: number };

export interface Machine {
  readonly items: PersistentMap<Item>;
  /** By the client's index. */
  readonly sessions: { readonly [client: string]: Session };
  readonly leases: PersistentMap<{ readonly holder: OpId; readonly token: number; readonly until: Millis }>;
  /** The latest version or fencing token. */
  readonly version: number;
  readonly history: History;
  /** The latest change of layout, or null if the first layout still applies. */
  readonly move: Move | null;
  /** The shards whose keys have not arrived yet. */
  readonly awaited: readonly number[];
  /** What this shard has handed to each shard in that move. It is kept in case the monitor asks again. */
  readonly parcels: readonly Parcel[];
  readonly restored: Restored | null;
}

export const NEW_SESSION: Session = { oldest: 0, receipts: EMPTY_SORTED };

export const EMPTY_MACHINE: Machine = {
  items: EMPTY_MAP,
  sessions: {},
  leases: EMPTY_MAP,
  version: 0,
  history: {},
  move: null,
  awaited: [],
  parcels: [],
  restored: null,
};

export function nextVersion(machine: Draft<Machine>, { now }: Batch): number {
  return (machine.version = Math.max(machine.version + 1, Math.floor(now) * VERSIONS_PER_MS));
}
