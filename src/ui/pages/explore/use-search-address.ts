/** Keeps the search form and the page's address in sync. */
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { explain } from '#app/share/strings/strings.ts';
import { delayOfEdit } from '#app/site/address/pace.ts';
import { replacePageQuery } from '#app/site/address/page-query.ts';
import { exploration, isUntouched } from '#app/tool-pages/explore/explore.ts';
import { decodeSearch, encodeSearch, type LinkedSearch } from '#app/tool-pages/explore/search-link.ts';
import type { Language } from '#model/language.ts';
import { isOwnName } from '#model/own-name.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import { exploreStrings } from './strings/en.ts';

export const SEARCH_PAGE = { name: 'search', path: 'tools/violations' } as const;

/** The query of a search of the user's own protocol, whose code the address does not hold. */
const OWN_QUERY = 'own';

type Opened = LinkedSearch | LoadError | { readonly kind: 'own-code-gone' } | null;

async function readQuery(query: string): Promise<Opened> {
  if (query !== OWN_QUERY) return decodeSearch(plugins(), query);
  return isOwnName(exploration.store.getState().draft.protocol) ? null : { kind: 'own-code-gone' };
}

/** Returns null unless the address could not be opened. */
export function describeUnopened(opened: Opened, language: Language): string | null {
  const strings = exploreStrings[language];
  if (opened === null || 'draft' in opened) return null;
  return opened.kind === 'own-code-gone' ? strings.ownCodeGone : strings.badLink(explain(opened, language));
}

/** Returns the search that the address last opened, or why it could not. A bad address stays until the form changes. */
export function useSearchAddress(query: string): Opened {
  const lab = useLab();
  const draft = useStore(exploration.store, (state) => state.draft);
  const [opened, setOpened] = useState<Opened>(null);
  /** The query that has been read or written, and the form at that time. */
  const synced = useRef<{ readonly query: string; readonly draft: unknown }>({ query: '', draft: null });

  useEffect(() => {
    if (query === synced.current.query) return undefined;
    let isWanted = true;
    void readQuery(query).then((linked) => {
      if (!isWanted) return;
      if (linked !== null && 'draft' in linked) exploration.open(linked.draft);
      synced.current = { query, draft: linked && exploration.store.getState().draft };
      setOpened(linked);
    });
    return () => void (isWanted = false);
  }, [query]);

  useEffect(() => {
    if (query !== synced.current.query || draft === synced.current.draft) return undefined;
    let isWanted = true;
    const write = async (): Promise<void> => {
      const isImplied = isUntouched(draft, plugins()[0]!.name);
      const next = isOwnName(draft.protocol) ? OWN_QUERY : isImplied ? '' : await encodeSearch(draft);
      if (!isWanted) return;
      synced.current = { query: next, draft };
      setOpened((last) => (last !== null && 'kind' in last ? null : last));
      replacePageQuery(lab, SEARCH_PAGE, next);
    };
    const timer = setTimeout(() => void write(), delayOfEdit());
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [lab, query, draft, opened]);

  return opened;
}
