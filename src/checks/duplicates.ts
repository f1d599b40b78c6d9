/**
 * Without sessions, a write can be executed twice if the network duplicates one of its messages. This records the keys
 * for which both copies have arrived, so that only the later results for those keys are excused.
 */
import { findPossibleCause } from '#model/cause.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Exemption } from '#model/property.ts';
import type { Moment, Packet, World } from '#model/world.ts';

interface RepeatedWrite extends Exemption {
  readonly key: string;
  readonly seq: number;
}

export interface Duplicates {
  /** The packets in flight of which another copy has arrived. */
  readonly copies: readonly Packet['id'][];
  /** The first one for each key. */
  readonly repeated: readonly RepeatedWrite[];
}

export const NO_DUPLICATES: Duplicates = { copies: [], repeated: [] };

/** Returns the same record if this moment changes nothing. */
export function observeDuplicates(plugin: ProtocolPlugin, known: Duplicates, moment: Moment, was: World): Duplicates {
  const { packet, world } = moment;
  const keys = packet === null || moment.node === null ? undefined : plugin.keysAtRiskOfRepeat?.(packet, was);
  if (packet === null || keys === undefined || keys.length === 0) return known;
  const isCopy = ({ id, from, to, seq, message }: Packet): boolean =>
    known.copies.includes(id) ||
    (message === packet.message && seq === packet.seq && from === packet.from && to === packet.to);
  const copies = world.packets.filter(isCopy).map(({ id }) => id);
  if (copies.length === 0 && known.copies.length === 0) return known;
  const fresh = keys
    .filter((key) => known.copies.includes(packet.id) && !known.repeated.some((one) => one.key === key))
    .map((key) => ({ kind: 'duplicate-write', node: null, at: world.now, key, seq: world.seq }));
  return { copies, repeated: [...known.repeated, ...fresh] };
}

/** The duplicate behind a wrong result in event `seq`. Without `keys`, the result may be for any key. */
export function duplicateCause({ repeated }: Duplicates, seq: number, keys?: readonly string[]): Exemption | null {
  return findPossibleCause(repeated, (one) => one.seq <= seq && (keys?.includes(one.key) ?? true));
}
