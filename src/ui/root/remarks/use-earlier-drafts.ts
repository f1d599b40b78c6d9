import { useEffect, useState } from 'react';
import type { Handout } from '#app/play/handout.ts';
import { drafts, listDrafts } from '#app/play/remarks/drafts.ts';

/** The browser's drafts, apart from that of the handout itself. */
export function useEarlierDrafts({ draft }: Handout): ReturnType<typeof listDrafts> {
  const [all, setAll] = useState(listDrafts);
  useEffect(() => drafts.subscribe(() => setAll(listDrafts())), []);
  return all.filter(({ id }) => id !== draft);
}
