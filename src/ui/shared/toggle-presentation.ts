import type { Lab } from '#app/lab.ts';
import { entryState, replaceEntry } from '#app/site/address/history.ts';

/** Toggles presentation mode and updates the URL, so that the mode survives a reload. */
export function togglePresentation({ screen }: Lab): void {
  const presenting = !screen.store.getState().presenting;
  screen.store.setState({ presenting });
  const url = new URL(location.href);
  url.searchParams.delete('present');
  if (presenting) url.search += url.search === '' ? 'present' : '&present';
  replaceEntry(url.href, entryState());
}
