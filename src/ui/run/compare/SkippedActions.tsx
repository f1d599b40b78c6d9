/** Lists the plan lines and actions that run B would skip, before the comparison starts. */
import { useEffect, useState } from 'react';
import { findSkipped } from '#app/play/compare/start.ts';
import type { Setup } from '#app/play/repeat/counterpart.ts';
import type { Translated } from '#app/play/compare/other-protocol.ts';
import { LETTERS } from '#app/play/compare/pair.ts';
import { comparisonStrings } from '#app/play/compare/strings/en.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';

export function SkippedActions({ setup }: { readonly setup: Setup | Translated }) {
  const { problems } = useStrings(comparisonStrings);
  const branch = useLabState((state) => state.branch);
  const [found, setFound] = useState<{ readonly setup: Setup; readonly actions: readonly string[] }>();
  useEffect(() => {
    const stop = new AbortController();
    void findSkipped(branch, setup, stop.signal).then((actions) => actions && setFound({ setup, actions }));
    return () => stop.abort();
  }, [branch, setup]);
  const lines = [...('leftOut' in setup ? setup.leftOut : []), ...(found?.setup === setup ? found.actions : [])];
  return lines.length > 0 && <p role="status">{problems.leftOut(LETTERS[1], lines)}</p>;
}
