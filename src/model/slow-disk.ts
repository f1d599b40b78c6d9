/** Which servers have a slow disk, and which are waiting for one. */
import type { Millis, NodeId } from './protocol.ts';
import type { NodeRecord, World } from './world.ts';

export type { DiskLatency, SlowDisk } from './disk-state.ts';

/** True if the server handles nothing until its disk has finished a sync. */
export function isBlockedByDisk(record: NodeRecord | undefined): boolean {
  return record?.disk?.sync?.waiting === 'server';
}

/** True if the server handles nothing until its disk is restored. */
export function isStuckOnDisk(record: NodeRecord | undefined): boolean {
  return isBlockedByDisk(record) && record!.disk!.latency === 'stuck';
}

/** True if messages for the node wait instead of arriving. */
export function isHalted(record: NodeRecord | undefined): boolean {
  return record?.status === 'paused' || isBlockedByDisk(record);
}

/** True if the timer cannot fire until the disk has finished a sync. */
export function isTimerBlocked({ disk }: NodeRecord, timer: string): boolean {
  const waiting = disk?.sync?.waiting;
  return waiting !== undefined && (waiting === 'server' || waiting.includes(timer));
}

/** When the sync in progress ends. It is null if there is none, or if the disk is stuck. */
export function endOfSync({ disk }: NodeRecord): Millis | null {
  return disk?.sync === undefined || disk.latency === 'stuck' ? null : disk.sync.began + disk.latency;
}

export interface DiskWait {
  readonly node: NodeId;
  readonly since: Millis;
  /** Null if the disk is stuck. */
  readonly until: Millis | null;
  /** False if the sync runs in the background, so that the server still handles messages. */
  readonly isBlocked: boolean;
}

/** The servers that are waiting for a slow or stuck disk. */
export function diskWaitsIn({ nodes }: World): readonly DiskWait[] {
  return Object.entries(nodes).flatMap(([node, record]) => {
    const sync = record.disk?.sync;
    if (sync === undefined) return [];
    return [{ node, since: sync.began, until: endOfSync(record), isBlocked: isBlockedByDisk(record) }];
  });
}

/** True if the node's disk is slow or stuck, whether or not a sync is in progress. */
export function hasSlowDisk({ nodes }: World, node: NodeId): boolean {
  return nodes[node]?.disk !== undefined;
}
