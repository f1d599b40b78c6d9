/** What the button in a crash's round does. */
import { lastMessagesOfRounds } from '#app/narration/rounds/narrator.ts';
import { dropsOf } from '#app/run/last-messages.ts';
import type { Round } from '#model/story/story.ts';
import type { Controller } from './controller.ts';

/** During Play, the messages may have arrived while the round was on screen, so this returns to the crash first. */
export function loseLastMessages(controller: Controller, round: Round): Promise<void> {
  if (controller.lab.store.getState().cursor !== round.to) controller.rewindTo(round.to);
  return controller.act(dropsOf(lastMessagesOfRounds.get(round) ?? []));
}
