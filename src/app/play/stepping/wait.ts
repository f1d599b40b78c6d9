/** Lets time pass in a run that has no further rounds, because the moment of an action can decide a task. */
import type { Lab } from '#app/lab.ts';
import { controllerOf } from './controller.ts';

/** The interval between Raft's heartbeats. */
export const WAIT_MS = 50;

/** The conclusion stays on screen. */
export function waitBriefly(lab: Lab): Promise<void> {
  const { run, screen, store } = lab;
  const controller = controllerOf(lab);
  const task = async (): Promise<void> => {
    if (!controller.isConcluded) return;
    const stop = store.subscribe(() => controller.setConcluded(true));
    screen.note(await run.reach(store.getState().time + WAIT_MS).finally(stop));
  };
  return screen.act(run, task, undefined);
}
