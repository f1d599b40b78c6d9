/** Whether a lab's run is compared with another. Apart from the comparison, whose code is fetched when one begins. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';
import type { Screen } from '#app/screen/screen.ts';
import type { Comparison } from './comparison.ts';

const comparisons = new WeakMap<Screen, StoreApi<Comparison | null>>();

/** The same for both labs of a comparison. */
export function comparisonOf({ screen }: Lab): StoreApi<Comparison | null> {
  const status = comparisons.get(screen) ?? createStore<Comparison | null>(() => null);
  comparisons.set(screen, status);
  return status;
}

/** The lab that keys and dialogs act on: in a comparison the one that was used last. */
export function activeLab(lab: Lab): Lab {
  const comparison = comparisonOf(lab).getState();
  return comparison?.labs[comparison.store.getState().active] ?? lab;
}
