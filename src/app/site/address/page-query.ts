import type { Lab } from '#app/lab.ts';
import type { PagePath } from './site-address.ts';

/** Writes a page's state into its address without adding an entry to the history. It does nothing unless that page is open. */
export function replacePageQuery(lab: Lab, { name, path }: PagePath, query: string): void {
  const { page, dialog } = lab.store.getState();
  if (page?.type !== name || query === (page.query ?? '')) return;
  // The entry is replaced first, so that the lab finds its page in the address and adds none.
  if ([name, path].includes(location.hash.replace(/^#\/?|\/?(?:\?.*)?$/gs, '')))
    history.replaceState(history.state, '', `#/${path}${query === '' ? '' : `?${query}`}`);
  const next = { ...page, query };
  lab.screen.store.setState({ page: next, dialog: dialog === page ? next : dialog });
}
