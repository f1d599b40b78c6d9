/** The selected run. Only the components that use this hook render again while it is being measured. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { loadPage, selectedRun } from '#app/tool-pages/load/load-store.ts';
import { isUnchangedExperiment } from '#app/tool-pages/load/load-test.ts';
import { measurements } from '#app/tool-pages/load/measurements.ts';
import { useLabState } from '#ui/shared/use-lab.ts';

export function useShownRun() {
  const language = useLabState((state) => state.language);
  const { test, runs } = useStore(loadPage, ({ measured }) => measured!);
  const run = useStore(loadPage, selectedRun);
  const measurement = useStore(measurements, ({ measure }) => measure.get(run.key)!);
  const watch = useMemo(() => {
    const titles = isUnchangedExperiment(test) ? test.plugin.measurable!.titles[language] : {};
    return (titles[run.variant ?? ''] ?? titles[test.experiment ?? ''])?.watch;
  }, [test, run, language]);
  return { test, plugin: test.plugin, runs, run, measurement, language, watch };
}
