/** The state of the monitor. */
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import { NamedTurn } from '#protocols/kit/node/turn.ts';
import type { LogDisk } from './logs.ts';
import type { StoreNotes } from './notes.ts';
import type { Message } from './wire.ts';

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
}

export interface MonitorState {
  readonly kind: 'server';
  readonly role: 'monitor';
  readonly env: Env;
  readonly beliefs: { readonly [node: NodeId]: Belief };
  /** Its member of each shard's primary-backup group. It has none if the shards elect their own leaders. */
  readonly logs: readonly unknown[];
  readonly disk: MonitorDisk;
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
