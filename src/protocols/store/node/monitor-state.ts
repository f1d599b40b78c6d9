/** The state of the monitor. */
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import type { Layout } from './layout.ts';
import type { LogDisk } from './logs.ts';
import type { StoreClaims, StoreNotes } from './notes.ts';
import type { Call, Change, Done, Entry, Flush, Gap, Message, Move } from './wire.ts';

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
  /** The commands to run. The first one is in progress. */
  readonly queue: readonly MonitorCommand[];
  /** The number of the latest round of calls to the shards. */
  readonly tasks: number;
  /** True while that round is a restore or a deletion that has not ended. */
  readonly isResetting: boolean;
  /** Oldest first. With continuous backup, the empty store at version 0 is the first one. */
  readonly backups: readonly Backup[];
  /** With continuous backup, all changes from the oldest backup up to the version `through`, in order. */
  readonly archive: { readonly through: number; readonly segments: readonly (readonly Change[])[] };
  readonly gaps: readonly Gap[];
  readonly flush: Flush | null;
}

/** The whole store after all changes up to this version. */
export interface Backup {
  readonly version: number;
  readonly entries: readonly Entry[];
}

export interface Transfer {
  readonly shard: number;
  readonly call: Call;
}

/** `rebalance` adds no shards. A restore without a time uses the latest backup. */
export type MonitorCommand =
  | { readonly op: 'add-shards'; readonly count: number }
  | { readonly op: 'backup' }
  | { readonly op: 'archive' }
  | { readonly op: 'restore'; readonly to: Millis | null }
  | { readonly op: 'delete-keys'; readonly pattern: string };

export interface MonitorState {
  readonly kind: 'server';
  readonly role: 'monitor';
  readonly env: Env;
  readonly beliefs: { readonly [node: NodeId]: Belief };
  /** Its member of each shard's primary-backup group. It has none if the shards elect their own leaders. */
  readonly logs: readonly unknown[];
  readonly disk: MonitorDisk;
  /** The lowest number for a new round. It rises with each start, because the disk may have been replaced. */
  readonly firstTask: number;
  /** The current round's calls that have no reply yet, and the replies so far. */
  readonly transfers: readonly Transfer[];
  readonly replies: readonly Done[];
  /** The version that the current backup, archiving or restore is for. */
  readonly cut: number;
  /** The shards' copies for the current backup, before they are rolled forward to `cut`. */
  readonly base: readonly Done[] | null;
  /** With a directory, the recent calls per slot. */
  readonly loads: readonly number[];
}

export class MonitorTurn extends NamedTurn<MonitorState, Message, MonitorDisk, StoreNotes, string, StoreClaims> {
  /** Explains why a command has no effect. A measured run keeps no notes, so this is also a claim. */
  ignoreCommand<K extends keyof StoreNotes>(note: K, params: StoreNotes[K]): void {
    this.note(note, params);
    this.claim('command-ignored', { note, params });
  }

  save(change: Partial<MonitorDisk>): void {
    this.persist((this.state.disk = { ...this.state.disk, ...change }));
  }
}

/** Of the copies that seem to be up, the one that has claimed the highest epoch. */
export function believedLeader({ beliefs }: MonitorState, copies: readonly NodeId[]): NodeId | null {
  const claimants = copies.filter((node) => beliefs[node]!.isUp && beliefs[node]!.epoch !== null);
  return claimants.toSorted((a, b) => beliefs[b]!.epoch! - beliefs[a]!.epoch!)[0] ?? null;
}
