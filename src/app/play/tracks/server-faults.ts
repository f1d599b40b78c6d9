/** The times at which a server was down or paused, its disk was slow or stuck, or its clock ran at another rate. */
import type { Millis, NodeId } from '#model/protocol.ts';
import type { NodeRecord } from '#model/world.ts';
import type { Spans } from './spans.ts';

export interface ServerFault {
  readonly node: NodeId;
  readonly kind: 'down' | 'paused' | 'slowDisk' | 'stuckDisk' | 'clock';
  readonly at: Millis;
  readonly index: number;
  end: Millis | null;
}

/** Returns null if the server is healthy or has not started yet. */
export function serverFaultOf({ status, boots, disk, clock }: NodeRecord): ServerFault['kind'] | null {
  if (status === 'down') return boots === 0 ? null : 'down';
  if (status === 'paused') return 'paused';
  if (disk !== undefined) return disk.latency === 'stuck' ? 'stuckDisk' : 'slowDisk';
  return clock.rate === 1 ? null : 'clock';
}

/** `open` holds the latest fault of each server. */
export function updateServerFaults(
  troubles: Spans<ServerFault>,
  open: Map<NodeId, ServerFault>,
  node: NodeId,
  record: NodeRecord,
  now: Millis,
): void {
  const kind = serverFaultOf(record);
  const before = open.get(node);
  if (before?.kind === kind || (before === undefined && kind === null)) return;
  if (before !== undefined) {
    before.end = now;
    troubles.close(before.index, now);
    open.delete(node);
  }
  if (kind === null) return;
  const trouble: ServerFault = { node, kind, at: now, index: troubles.items.length, end: null };
  troubles.push(trouble, now, Infinity);
  open.set(node, trouble);
}
