/** Keeps the author's draft and the reader's place in the browser's history, so that a reload finds them. */
import type { Lab } from '#app/lab.ts';
import { handoutForAddress, lastPlaces, runOnScreen, type RemarksEntry } from '#app/play/handout.ts';
import { entryState } from './history.ts';
import type { PluginSource } from '#model/plugin.ts';

export function remarksEntryOf(lab: Lab): RemarksEntry | null {
  const handout = handoutForAddress(lab);
  if (handout === null) return null;
  const { draft, index } = handout;
  return { draft, index, place: lastPlaces.get(lab), isOnScreen: runOnScreen(lab) !== null };
}

export function remarksInEntry(): RemarksEntry | null {
  return (entryState()['remarks'] as RemarksEntry | undefined) ?? null;
}

/** Call this once the address of the current entry has been opened. */
export async function resumeRemarks(lab: Lab, plugins: readonly PluginSource[]): Promise<void> {
  const entry = remarksInEntry();
  if (entry !== null) await (await import('#app/play/remarks/open.ts')).resumeHandout(lab, plugins, entry);
}
