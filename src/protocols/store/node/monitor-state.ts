/** The state of the monitor. */
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import { NamedTurn } from '#protocols/kit/node/turn.ts';
import type { Layout } from './layout.ts';
import type { LogDisk } from './logs.ts';
import type { StoreNotes } from './notes.ts';
import type { Call, Message, Move, Parcel } from './wire.ts';

/** What the monitor has concluded from its pings. It can be wrong. */
export interface Belief {
  readonly isUp: boolean;
  readonly heard: Millis;
  /** The epoch in which the node last said that it was its shard's leader, or null. */
  readonly epoch: number | null;
}

export interface MonitorDisk {
  readonly kind: 'server';
  readonly logs: readonly (LogDisk | null)[];
  readonly layout: Layout;
  /** The change of layout that is in progress. */
  readonly move: Move | null;
  /** Counts the moves, backups and restores. Only one is in progress at a time. */
  readonly tasks: number;
  /** One parcel per shard, and the version of the layout that they belong to. */
  readonly backup: { readonly layout: number; readonly parcels: readonly Parcel[] } | null;
  readonly isRestoring: boolean;
}

export interface Transfer {
  readonly shard: number;
  readonly call: Call;
}

/** `add-shards 3`. `rebalance` adds none. */
export type MonitorCommand =
  | { readonly op: 'add-shards'; readonly count: number }
  | { readonly op: 'backup' | 'restore' };

export interface MonitorState {
  readonly kind: 'server';
  readonly role: 'monitor';
  readonly env: Env;
  readonly beliefs: { readonly [node: NodeId]: Belief };
  /** Its member of each shard's primary-backup group. It has none if the shards elect their own leaders. */
  readonly logs: readonly unknown[];
  readonly disk: MonitorDisk;
  /** The task's calls that have no reply yet. */
  readonly transfers: readonly Transfer[];
  /** The parts of the latest backup that have arrived. */
  readonly collected: readonly (Parcel | null)[];
  /** With a directory, the recent calls per slot. */
  readonly loads: readonly number[];
}

export class MonitorTurn extends NamedTurn<MonitorState, Message, MonitorDisk, StoreNotes, string> {
  save(change: Partial<MonitorDisk>): void {
    this.persist((this.state.disk = { ...this.state.disk, ...change }));
  }
}

/** Of the copies that seem to be up, the one that has claimed the highest epoch. */
export function believedLeader({ beliefs }: MonitorState, copies: readonly NodeId[]): NodeId | null {
  const claimants = copies.filter((node) => beliefs[node]!.isUp && beliefs[node]!.epoch !== null);
  return claimants.toSorted((a, b) => beliefs[b]!.epoch! - beliefs[a]!.epoch!)[0] ?? null;
}
