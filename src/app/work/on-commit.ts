import type { Work } from './work.ts';

/** In characters. Saving more than this at every keystroke would slow down typing. */
const MAX_LENGTH_PER_KEY = 50_000;
const TYPING_PAUSE_MS = 400;

/**
 * Calls `save`, which returns the length of what it wrote, at every change of the work. In a large handout, it waits until
 * the user pauses or leaves the text field. Returns a function that stops it.
 */
export function saveOnCommit(work: Work, save: () => number): () => void {
  let length = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const saveNow = (): void => void (length = save());
  const stop = work.store.subscribe(() => {
    clearTimeout(timer);
    if (work.store.getState().typing === null || length <= MAX_LENGTH_PER_KEY) saveNow();
    else timer = setTimeout(saveNow, TYPING_PAUSE_MS);
  });
  return () => {
    clearTimeout(timer);
    stop();
  };
}
