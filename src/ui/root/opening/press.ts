import type { GuidePlayer } from '#app/guide/guide-player.ts';
import type { NodeId } from '#model/protocol.ts';

/** A server is pressed: that is an answer, or what a task offers on it. */
export function pressServer(player: GuidePlayer, node: NodeId): void {
  const { question, offers } = player.store.getState();
  const option = question?.options.indexOf(node) ?? -1;
  const offer = offers.find((one) => one.node === node);
  if (option >= 0) player.answer(option);
  else if (offer !== undefined) void player.act(offer);
}
