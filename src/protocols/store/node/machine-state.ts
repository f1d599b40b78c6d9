/** The state that the copies of a shard replicate, and the entries of their log. */
import { EMPTY_MAP, type PersistentMap } from '#base/persistent-map.ts';
import { EMPTY_SORTED, type SortedMap } from '#base/sorted-map.ts';
import type { Draft, Millis, NodeId, OpId } from '#model/protocol.ts';
import type { History, StoreClaims } from './notes.ts';
import type { Change, Chunk, Command, Item, Move, Parcel, Receipt } from './wire.ts';

/** Versions follow the leader's clock, so that a new leader does not reuse those of writes that it has missed. */
const VERSIONS_PER_MS = 100;

export type Batch = {
  /** It is unique, and stands for the batch in notes and in the log's properties. */
  readonly name: string;
  readonly shard: number;
  /** Names one period in which one node was the leader. */
  readonly tenure: string;
  /** The epoch and start of that period, if the leader may lack changes that its predecessor has had archived. */
  readonly fork?: { readonly epoch: number; readonly since: Millis };
  /** The leader's clock. */
  readonly now: Millis;
  readonly commands: readonly Command[];
};

/** The results of the writes that one client may still retry, by request number. It has ended all before `oldest`. */
export type Session = { readonly oldest: number; readonly receipts: SortedMap<Receipt> };

/** Every copy reports these events as claims. */
export type ShardEvent = { [C in 'restores' | 'deletes']: { readonly claim: C; readonly with: StoreClaims[C] } }[
  | 'restores'
  | 'deletes'];

export interface Machine {
  readonly items: PersistentMap<Item>;
  readonly chunks: PersistentMap<Chunk>;
  readonly sessions: { readonly [client: NodeId]: Session };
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
  /** The changes that the monitor may still ask for, by version. Without continuous backup, it only grows during a backup. */
  readonly journal: SortedMap<Change>;
  /** The version of the latest change that has left the journal because it was archived. Older runs never set it. */
  readonly trimmed?: number | undefined;
  readonly isBackingUp: boolean;
  /** The latest `RecoveryCommand.task`, and that of the latest restore. */
  readonly task: number;
  readonly generation: number;
}

export const NEW_SESSION: Session = { oldest: 0, receipts: EMPTY_SORTED };

export const EMPTY_MACHINE: Machine = {
  items: EMPTY_MAP,
  chunks: EMPTY_MAP,
  sessions: {},
  leases: EMPTY_MAP,
  version: 0,
  history: {},
  move: null,
  awaited: [],
  parcels: [],
  journal: EMPTY_SORTED,
  isBackingUp: false,
  task: 0,
  generation: 0,
};

export const timeOfVersion = (version: number): Millis => Math.floor(version / VERSIONS_PER_MS);
export const lastVersionAt = (time: Millis): number => (time + 1) * VERSIONS_PER_MS - 1;

export function nextVersion(machine: Draft<Machine>, { now }: Pick<Batch, 'now'>): number {
  return (machine.version = Math.max(machine.version + 1, Math.floor(now) * VERSIONS_PER_MS));
}
