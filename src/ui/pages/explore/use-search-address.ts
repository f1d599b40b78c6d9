/** Keeps the search form and the page's address in sync. */
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { delayOfEdit } from '#app/site/address/pace.ts';
import { replacePageQuery } from '#app/site/address/page-query.ts';
import { exploration, isUntouched } from '#app/tool-pages/explore/explore.ts';
import { decodeSearch, encodeSearch, type LinkedSearch } from '#app/tool-pages/explore/search-link.ts';
import { isOwnName } from '#model/own-name.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { useLab } from '#ui/shared/use-lab.ts';

export const SEARCH_PAGE = { name: 'search', path: 'tools/violations' } as const;

/** Returns the search that the address last opened, or why it could not. A bad address stays until the form changes. */
export function useSearchAddress(query: string): LinkedSearch | LoadError | null {
  const lab = useLab();
  const draft = useStore(exploration.store, (state) => state.draft);
  const [opened, setOpened] = useState<LinkedSearch | LoadError | null>(null);
  /** The query that has been read or written, and the form at that time. */
  const synced = useRef<{ readonly query: string; readonly draft: unknown }>({ query: '', draft: null });

  useEffect(() => {
    if (query === synced.current.query) return undefined;
    let isWanted = true;
    void decodeSearch(plugins(), query).then((linked) => {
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
      const isImplied = isOwnName(draft.protocol) || isUntouched(draft, plugins()[0]!.name);
      const next = isImplied ? '' : await encodeSearch(draft);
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
