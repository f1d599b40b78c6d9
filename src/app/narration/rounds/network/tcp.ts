/** What TCP or an ordered link makes of loss, duplication and reordering, so that the protocol does not get the credit. */
import type { Voice } from '#app/narration/rounds/voice.ts';
import { mainChannelOf } from '#app/run/channel.ts';
import type { Choice } from '#model/choice.ts';
import type { World } from '#model/world.ts';

/** Whether the choice drops a message from a connection of which neither end is down. */
export function breaksConnection({ packets, nodes }: World, choice: Choice): boolean {
  const packet = choice.type === 'drop' ? packets.find(({ id }) => id === choice.packet) : undefined;
  return packet?.channel === 'connection' && [packet.from, packet.to].every((end) => nodes[end]!.status !== 'down');
}

/** Returns null if the fault reaches the protocol unchanged. */
export function tellTcp(voice: Voice, world: World, choice: Choice): string | null {
  const { tcp, ordered } = voice.strings.network;
  if (breaksConnection(world, choice)) return tcp.breaks;
  const loss = choice.type === 'loss' ? choice.probability : choice.type === 'lossy' ? (choice.loss ?? 0) : 0;
  const channel = mainChannelOf(voice.plugin.protocol, world);
  if (channel === 'datagram') return null;
  const isTcp = channel === 'connection';
  if (choice.type === 'duplication' && choice.probability > 0) return isTcp ? tcp.discards : ordered;
  if (choice.type === 'reorder' && choice.on) return isTcp ? tcp.orders : ordered;
  if (isTcp && loss > 0 && loss < 1) return world.network.silentCuts === true ? tcp.resends : tcp.resets;
  return null;
}
