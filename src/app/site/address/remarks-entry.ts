/** What an entry of the browser's history knows about a handout, beyond what its address says. */
import type { Lab } from '#app/lab.ts';
import { handoutForAddress, lastPlaces, runOnScreen, type Place } from '#app/play/remarks/remarks.ts';
import type { PluginSource } from '#model/plugin.ts';

export interface RemarksEntry {
  readonly draft: string | null;
  readonly index: number;
  readonly place: Place | undefined;
  /** False during a detour. */
  readonly isOnScreen: boolean;
  /** Set if the address is an earlier version of the run at `index`, to which Undo returns. */
  readonly isUndo?: boolean;
}

export function remarksEntryOf(lab: Lab): RemarksEntry | null {
  const handout = handoutForAddress(lab);
  if (handout === null) return null;
  const { draft, index } = handout;
  return { draft, index, place: lastPlaces.get(lab), isOnScreen: runOnScreen(lab) !== null };
}

export function remarksInEntry(): RemarksEntry | null {
  return (history.state as { readonly remarks?: RemarksEntry | null } | null)?.remarks ?? null;
}

/** Call this once the address of the current entry has been opened. */
export async function resumeRemarks(lab: Lab, plugins: readonly PluginSource[]): Promise<void> {
  const entry = remarksInEntry();
  if (entry !== null) await (await import('#app/play/remarks/open.ts')).resumeHandout(lab, plugins, entry);
}
