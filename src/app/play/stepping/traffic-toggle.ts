/** The Traffic button. */
import { momentOf } from '#app/state.ts';
import type { Controller } from './controller.ts';
import { trafficChoices, trafficIn } from './traffic.ts';

/** Switching traffic on also starts Play. */
export function toggleTraffic(controller: Controller): Promise<void> {
  const state = controller.lab.store.getState();
  const choices = trafficChoices(state);
  const isStarting = choices.length > 0 && trafficIn(momentOf(state).world).length === 0;
  if (isStarting && !controller.isPlaying) controller.togglePlay();
  return controller.act(choices);
}

export function offersTraffic({ isLive, lab }: Controller): boolean {
  return isLive && lab.store.getState().branch.plugin.commands.hasTraffic === true;
}
