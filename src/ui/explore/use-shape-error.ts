/** What is wrong with the shape of random tests, as a clause; checked as it is typed. */
import { useEffect, useState } from 'react';
import { shapeOf, type SearchDraft } from '#app/explore/explore.ts';
import { explain } from '#app/share/strings/strings.ts';
import type { Exhibit } from '#model/plugin.ts';
import { useLabState } from '#ui/use-lab.ts';

export function useShapeFlaw(exhibit: Exhibit | null, { kind, shape }: SearchDraft): string | null {
  const language = useLabState((state) => state.language);
  const [flaw, setFlaw] = useState<string | null>(null);
  useEffect(() => {
    let stays = true;
    if (exhibit !== null && kind === 'fuzz')
      void shapeOf(exhibit, shape).then(({ flaws: [first] }) => {
        if (stays) setFlaw(first === undefined ? null : explain(first, language));
      });
    return () => {
      stays = false;
    };
  }, [exhibit, kind, shape, language]);
  return kind === 'fuzz' ? flaw : null;
}
