/** What a run, or a pair of runs, does once it has been opened or changed. */
import type { Lab } from '#app/lab.ts';
import { startNodes } from '#app/play/scenarios/open-scenario.ts';
import { comparisonOf } from './comparison-status.ts';

/** Plays in an embedded lab, or if guides are turned off. Otherwise it waits for the reader, with its nodes started. */
export async function playOrWait(lab: Lab): Promise<void> {
  const { embedded, preferences } = lab.store.getState();
  if (embedded || !preferences.guides) return (lab.paired?.rounds ?? lab).play();
  for (const one of comparisonOf(lab).getState()?.labs ?? [lab]) await startNodes(one);
}
