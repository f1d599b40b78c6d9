/** Local reads, and leases under wrong clocks, can be stale without any loss of data. */
import type { ReplacedDisk } from '#model/property.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf } from '#model/reach.ts';
import type { World } from '#model/world.ts';

interface StaleRead {
  readonly node: NodeId;
  readonly mode: string;
  /** The leader with the highest epoch, and whether it has committed all that the read should have seen. */
  readonly leader: { readonly node: NodeId; readonly isCurrent: boolean } | undefined;
}

export function hasWrongServerClock({ nodes }: World<{ readonly kind: string }>): boolean {
  return Object.values(nodes).some(
    ({ state, clock }) => state?.kind !== 'client' && (clock.rate !== 1 || clock.reading !== clock.at),
  );
}

/**
 * Whether the way in which a read was served explains that it is stale, without this disk. A server that has no contact
 * with the latest leader would be behind anyway. Otherwise the disk matters if its loss has set either of them back.
 */
export function isStaleWithout(
  disk: ReplacedDisk,
  { node, mode, leader }: StaleRead,
  world: World<{ readonly kind: string }>,
): boolean {
  if (mode !== 'local' && !(mode === 'lease' && hasWrongServerClock(world))) return false;
  if (leader === undefined || contactsOf(world, node, [leader.node]).length === 0) return true;
  return !(disk.node === node && disk.regained === null) && (leader.isCurrent || disk.harmed === null);
}
