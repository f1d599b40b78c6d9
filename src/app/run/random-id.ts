/** An id that is unique among those of every page that shares the browser's storage. It is never part of a run. */
export function randomId(): string {
  return Math.random().toString(36).slice(2);
}
