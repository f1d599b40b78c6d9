/** Tracks whether a lab is in a comparison. This is a separate module so that the comparison code can load lazily. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';
import type { Screen } from '#app/screen/screen.ts';
import type { Comparison } from './comparison.ts';

const comparisons = new WeakMap<Screen, StoreApi<Comparison | null>>();

/** Both labs of a comparison share this store. */
export function comparisonOf({ screen }: Lab): StoreApi<Comparison | null> {
  const status = comparisons.get(screen) ?? createStore<Comparison | null>(() => null);
  comparisons.set(screen, status);
  return status;
}

/** Returns the lab that shortcuts and dialogs act on. In a comparison, this is the one used last. */
export function activeLab(lab: Lab): Lab {
  const comparison = comparisonOf(lab).getState();
  return comparison?.labs[comparison.store.getState().active] ?? lab;
}
