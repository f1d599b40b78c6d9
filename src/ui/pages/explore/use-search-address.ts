/** Keeps the search form and the page's address in sync. */
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { pluginNamed } from '#app/plugins/plugins.ts';
import { draftsOf, type Drafts } from '#app/screen/drafts.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { explain } from '#app/share/strings/strings.ts';
import { updatePage } from '#app/site/address/history.ts';
import { exploration, isUntouched, type ExploreDraft } from '#app/tool-pages/explore/explore.ts';
import { decodeSearch, encodeSearch, type LinkedSearch } from '#app/tool-pages/explore/search-link.ts';
import type { Language } from '#model/language.ts';
import { isOwnName } from '#model/own-name.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import { exploreStrings } from './strings/en.ts';

export const SEARCH_PAGE = { name: 'search', path: 'tools/violations' } as const;

/** The query of a search of the user's own protocol, whose code the address does not hold. */
const OWN_QUERY = 'own';

/** `own` is the user's protocol, if it had to be loaded again. */
type Opened =
  | (LinkedSearch & { readonly own?: ProtocolPlugin })
  | LoadError
  | { readonly kind: 'own-code-gone' }
  | null;

/** The tab keeps a form that its address does not hold, either because it has the user's code or because it is newer. */
const nameOfDraft = (query: string): string => `search ${query}`;

async function readQuery(drafts: Drafts, query: string): Promise<Opened> {
  if (query === OWN_QUERY && isOwnName(exploration.store.getState().draft.protocol)) return null;
  const draft = drafts.get<ExploreDraft>(nameOfDraft(query));
  if (draft === null) return query === OWN_QUERY ? { kind: 'own-code-gone' } : decodeSearch(plugins(), query);
  if (!isOwnName(draft.protocol)) return { draft, starts: false };
  const own = await pluginNamed(plugins(), draft.protocol);
  return 'kind' in own ? own : { draft, starts: false, own };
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
  // A reload may come before the first change of the form has reached the address.
  const isRestored = draft.protocol === '' && draftsOf(lab).get(nameOfDraft('')) !== null;
  /** The query that has been read or written, and the form at that time. */
  const synced = useRef<{ readonly query: string | null; readonly draft: unknown }>({
    query: isRestored ? null : '',
    draft: null,
  });

  useEffect(() => {
    if (query === synced.current.query) return undefined;
    let isWanted = true;
    void readQuery(draftsOf(lab), query).then((linked) => {
      if (!isWanted) return;
      if (linked !== null && 'draft' in linked) exploration.open(linked.draft);
      synced.current = { query, draft: linked && exploration.store.getState().draft };
      setOpened(linked);
    });
    return () => void (isWanted = false);
  }, [lab, query]);

  useEffect(() => {
    if (query !== synced.current.query || draft === synced.current.draft) return undefined;
    let isWanted = true;
    const drafts = draftsOf(lab);
    drafts.set(nameOfDraft(query), draft);
    const write = async (): Promise<void> => {
      const isImplied = isUntouched(draft, plugins()[0]!.name);
      const next = isOwnName(draft.protocol) ? OWN_QUERY : isImplied ? '' : await encodeSearch(draft);
      if (!isWanted) return;
      drafts.set(nameOfDraft(query), null);
      if (next === OWN_QUERY) drafts.set(nameOfDraft(next), draft);
      synced.current = { query: next, draft };
      setOpened((last) => (last !== null && 'kind' in last ? null : last));
      updatePage(lab, SEARCH_PAGE, next);
    };
    void write();
    return () => void (isWanted = false);
  }, [lab, query, draft, opened]);

  return opened;
}
