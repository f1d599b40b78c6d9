/** Decides whether to show the introduction: only on a device's first visit, without a link and outside a frame. */
import { isNewVisitor } from '#app/screen/visit.ts';
import { entryState } from './history.ts';

export function isFirstVisit({ hash, search }: Pick<Location, 'hash' | 'search'>, embedded: boolean): boolean {
  const query = new URLSearchParams(search);
  if (embedded || hash !== '' || query.has('present') || query.has('file')) return false;
  if (query.has('opening')) return true; // Forces the introduction, for example in a lecture.
  return globalThis.top === globalThis.self && isNewVisitor();
}

/** Whether the run of the current history entry has been on screen. `sync-address.ts` marks such entries. */
export const wasEntryVisited = (): boolean => entryState()['visited'] === true;
