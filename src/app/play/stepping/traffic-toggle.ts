/** The Traffic button. */
import { readingOf } from '#app/narration/rounds/stops.ts';
import { momentOf } from '#app/state.ts';
import { isCoreSubject } from '#app/site/subjects/strings/core.ts';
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

export function offersTraffic({ mode, isFreePlay, lab }: Controller): boolean {
  const { protocol, commands } = lab.store.getState().branch.plugin;
  // Traffic that was carried into a comparison must be stopped before the runs can conclude.
  const canStop = mode.kind === 'comparison' && trafficIn(momentOf(lab.store.getState()).world).length > 0;
  if (!(isFreePlay || canStop) || mode.kind === 'witness' || mode.kind === 'editing-start') return false;
  return isCoreSubject(protocol.name) && commands.hasTraffic === true;
}
