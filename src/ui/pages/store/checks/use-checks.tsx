/** The drawers with the checklist and the sweep of a design. */
import { ListChecks, TrendingUp } from 'lucide-react';
import { useEffect, useMemo } from 'react';
import { specsOf, type LoadTest } from '#app/tool-pages/load/load-test.ts';
import { keepTrialsOf, runTrials, sweepRuns } from '#app/tool-pages/load/trials.ts';
import { runTitle } from '#ui/pages/load/results/Variants.tsx';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { storePageStrings } from '#ui/pages/store/strings/en.ts';
import type { ToolDrawer } from '#ui/shared/tool/Panel.tsx';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Checklist } from './Checklist.tsx';
import { Sweep } from './Sweep.tsx';

export function useChecks(checked: LoadTest) {
  const { checklist } = useStrings(storePageStrings);
  const { sweep } = useStrings(loadPageStrings);
  const language = useLabState((state) => state.language);
  const { plugin } = checked;
  const designs = useMemo(() => {
    const specs = specsOf(checked);
    const titleAt = (index: number) => runTitle(checked, checked.variants[index - 1]?.name ?? null, language);
    return 'field' in specs ? [] : specs.map(({ scenario }, index) => ({ scenario, title: titleAt(index) }));
  }, [checked, language]);
  const main = designs[0]?.scenario;
  useEffect(() => main && keepTrialsOf(main), [main]);
  const drawers = useMemo((): readonly ToolDrawer[] => {
    const list = main && <Checklist test={checked} scenario={main} />;
    return [
      { id: 'checklist', label: checklist.title, icon: ListChecks, content: list },
      { id: 'sweep', label: sweep, icon: TrendingUp, content: <Sweep test={checked} designs={designs} /> },
    ];
  }, [checked, main, designs, checklist, sweep]);
  const startSweep = (): void =>
    runTrials(
      plugin,
      designs.flatMap(({ scenario }) => sweepRuns(plugin, scenario)),
    );
  return { drawers, startSweep };
}
