import type { Lab } from '#app/lab.ts';

const BUSY_PAUSE_MS = 200;

/** Waits until nothing that the reader has asked for is loading. */
export async function waitUntilLoaded(lab: Lab): Promise<void> {
  while (lab.store.getState().fetching !== null || document.documentElement.hasAttribute('data-loading'))
    await new Promise((resolve) => setTimeout(resolve, BUSY_PAUSE_MS));
}
