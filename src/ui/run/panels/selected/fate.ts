/** Finds out what has happened to a packet up to the current event. */
import type { PacketId } from '#model/ids.ts';
import type { View } from '#model/view.ts';
import type { Packet } from '#model/world.ts';
import { endOf } from '#ui/run/timeline/causes.ts';
import type { Now } from '#ui/run/now.ts';
import type { LossReason } from '#ui/run/panels/strings/en-why.ts';
import type { SelectedStrings } from '#ui/run/panels/strings/drawers.ts';

export type PacketFate =
  | { readonly type: 'future' }
  | { readonly type: 'flying' }
  | { readonly type: 'arrived'; readonly seq: number }
  | { readonly type: 'lost'; readonly seq: number; readonly why: LossReason }
  | { readonly type: 'unknown' };

/** Returns the packet if it is in flight, or else as it was sent. Returns null if this branch never sent it. */
export function packetOf({ branch, world }: Now, id: PacketId, seq: number): Packet | null {
  const flying = world.packets.find((packet) => packet.id === id && packet.seq === seq);
  if (flying !== undefined) return flying;
  const sent = branch.moments[seq];
  return (
    sent?.world.packets.find((packet) => packet.id === id) ??
    sent?.losses.find(({ packet }) => packet.id === id)?.packet ??
    null
  );
}

export function fateOf({ branch, cursor, world }: Now, { id, seq }: Packet): PacketFate {
  if (cursor < seq) return { type: 'future' };
  if (world.packets.some((packet) => packet.id === id)) return { type: 'flying' };
  const end = endOf(branch.moments, id, seq, cursor + 1);
  if (end === null) return { type: 'unknown' };
  const loss = branch.moments[end]!.losses.find(({ packet }) => packet.id === id);
  return loss === undefined ? { type: 'arrived', seq: end } : { type: 'lost', seq: end, why: loss.why };
}

/** The title of a message's card, such as 'AppendEntries from n3 to n4'. */
export function titleOf({ reset, message, from, to }: Packet, view: View, strings: SelectedStrings): string {
  return reset === true ? strings.resetName(from, to) : strings.message(view.message(message).type, from, to);
}
