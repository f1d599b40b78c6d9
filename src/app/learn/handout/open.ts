/** Opens `#handout=splits` in the page's language. */
import type { Lab } from '#app/lab.ts';
import { showHandout } from '#app/play/remarks/open.ts';
import { readHandoutFile } from '#app/share/handout-file.ts';
import type { PluginSource } from '#model/plugin.ts';
import { splitsFile } from './splits.ts';

/** It begins with the run of `protocol`, if it has one. */
export async function openSplits(lab: Lab, plugins: readonly PluginSource[], protocol: string | null): Promise<void> {
  const handout = await lab.fetched('', readHandoutFile(plugins, splitsFile(lab.store.getState().language)));
  if (handout === null) return;
  if ('problem' in handout) throw new Error(handout.problem.en);
  const index = handout.runs.findIndex(({ plugin }) => plugin?.protocol.name === protocol);
  await showHandout(lab, handout, { shown: null, keepsPlace: false, first: Math.max(0, index) });
}
