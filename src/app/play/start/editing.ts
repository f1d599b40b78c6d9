/** Whether the picture shows the editor of the start. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';

/** The labs whose editor shows rows that cannot run. Next round waits for them. */
export const invalidStarts = createStore<readonly Lab[]>(() => []);

const stores = new WeakMap<Lab, StoreApi<number | null>>();

/** Holds the row that gets the caret, or null if the editor is closed. */
export function editedRowOf(lab: Lab): StoreApi<number | null> {
  if (!stores.has(lab))
    stores.set(
      lab,
      createStore<number | null>(() => null),
    );
  return stores.get(lab)!;
}
