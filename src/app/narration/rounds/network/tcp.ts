/** What TCP makes of loss, duplication and reordering, so that the protocol does not get the credit. */
import type { Voice } from '#app/narration/rounds/voice.ts';
import type { Choice } from '#model/choice.ts';
import type { World } from '#model/world.ts';

/** A protocol that only sends its handshakes on connections treats a message of no particular type as a datagram. */
function usesTcp({ plugin: { protocol }, scenario }: Voice, { nodes }: World): boolean {
  const sender = scenario.servers.map((id) => nodes[id]!.state).find((state) => state !== null);
  return sender !== undefined && protocol.connections?.channel({ type: '' }, sender) === 'connection';
}

/** Returns null if the fault reaches the protocol unchanged. */
export function tellTcp(voice: Voice, world: World, choice: Choice): string | null {
  const { tcp } = voice.strings.network;
  const loss = choice.type === 'loss' ? choice.probability : choice.type === 'lossy' ? (choice.loss ?? 0) : 0;
  let remark: string | null = null;
  if (loss > 0 && loss < 1) remark = world.network.silentCuts === true ? tcp.resends : tcp.resets;
  if (choice.type === 'duplication' && choice.probability > 0) remark = tcp.discards;
  if (choice.type === 'reorder' && choice.on) remark = tcp.orders;
  return remark !== null && usesTcp(voice, world) ? remark : null;
}
