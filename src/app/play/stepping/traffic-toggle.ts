/** The Traffic button. */
import { readingOf } from '#app/narration/rounds/stops.ts';
import { momentOf } from '#app/state.ts';
import type { Controller } from './controller.ts';
import { trafficChoices, trafficIn } from './traffic.ts';

/** Switching traffic on also starts Play. */
export async function toggleTraffic(controller: Controller): Promise<void> {
  const { store } = controller.lab;
  const reading = await readingOf(store.getState().branch, store.getState().language);
  const state = store.getState();
  const choices = trafficChoices(reading, state.branch, state.cursor);
  const isStarting = choices.length > 0 && trafficIn(momentOf(state).world).length === 0;
  if (isStarting && !controller.isPlaying) controller.togglePlay();
  return controller.act(choices);
}
