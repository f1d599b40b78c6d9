import { useMemo } from 'react';
import { useStore } from 'zustand';
import { panelsOf } from '#app/plugins/plugin-view.ts';
import type { Panel } from '#model/panels/panels.ts';
import { pacedStoreOf } from '#ui/run/paced.ts';
import { useComparison } from '#ui/shared/hooks/use-comparison.ts';
import { useLab, useLabState } from '#ui/shared/use-lab.ts';

/** The same panel in the other run of a comparison, if there is one. */
export function useOtherPanel<P extends Panel>({ id, type }: P): P | undefined {
  const lab = useLab();
  const language = useLabState((state) => state.language);
  const other = useComparison()?.labs.find((one) => one !== lab);
  const position = useStore(pacedStoreOf((other ?? lab).store), (state) => other && state);
  return useMemo(() => {
    if (position === undefined) return undefined;
    const { branch, cursor } = position;
    return panelsOf(branch, cursor, language).find((panel): panel is P => panel.id === id && panel.type === type);
  }, [position, language, id, type]);
}
