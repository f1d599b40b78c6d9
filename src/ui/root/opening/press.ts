import type { IntroPlayer } from '#app/learn/guide/intro-player.ts';
import type { NodeId } from '#model/protocol.ts';

/** Handles a press on a server, which either answers the question or performs the task's action on it. */
export function pressServer(player: IntroPlayer, node: NodeId): void {
  const { question, offers } = player.store.getState();
  const option = question?.options.indexOf(node) ?? -1;
  const offer = offers.find((one) => one.node === node);
  if (option >= 0) player.answer(option);
  else if (offer !== undefined) void player.act(offer);
}
