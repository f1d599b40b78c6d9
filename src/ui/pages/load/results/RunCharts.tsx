/** The charts of the selected run, or of all runs together. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { timeToOpen } from '#app/tool-pages/load/columns.ts';
import { loadPage, selectedRun, type ShownRun } from '#app/tool-pages/load/load-store.ts';
import type { LoadTest } from '#app/tool-pages/load/load-test.ts';
import { measurements } from '#app/tool-pages/load/measurements.ts';
import type { Millis } from '#model/protocol.ts';
import { Segments } from '#ui/pages/load/Segments.tsx';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { TimeCharts } from '#ui/shared/charts/TimeCharts.tsx';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './results.module.css';
import { chartsOfAllRuns, chartsOfRun } from './time-charts.ts';
import { runTitle } from './Variants.tsx';

/** Returns the charts, and the time to open for a column that starts at `at`. */
export function useCharts(test: LoadTest, runs: readonly ShownRun[]) {
  const language = useLabState((state) => state.language);
  const run = useStore(loadPage, selectedRun);
  const overlay = useStore(loadPage, (state) => state.overlay) && runs.length > 1;
  const all = useStore(measurements, ({ measure }) => measure);
  const { plugin } = test;
  const measurement = all.get(run.key)!;
  const data = useMemo(() => {
    if (!overlay) return chartsOfRun(plugin, measurement, language);
    const titled = runs.map(({ variant, key }) => ({
      title: runTitle(test, variant, language),
      measurement: all.get(key)!,
    }));
    return chartsOfAllRuns(plugin, titled, measurement, language);
  }, [overlay, plugin, measurement, language, runs, test, all]);
  return { data, overlay, timeOf: (at: Millis) => timeToOpen(measurement.items, at, data.step) };
}

interface Props {
  readonly test: LoadTest;
  readonly runs: readonly ShownRun[];
}

/** Chooses between the charts of the selected run and those of all runs. */
export function ChartsSwitch({ test, runs }: Props) {
  const strings = useStrings(loadPageStrings).variants;
  const language = useLabState((state) => state.language);
  const run = useStore(loadPage, selectedRun);
  const overlay = useStore(loadPage, (state) => state.overlay);
  if (runs.length === 1) return null;
  const views = [
    [false, runTitle(test, run.variant, language)],
    [true, strings.all(runs.length)],
  ] as const;
  return (
    <Segments
      label={strings.view}
      options={views}
      value={overlay}
      onChange={(value) => loadPage.setState({ overlay: value })}
    />
  );
}

export function RunCharts({ test, runs, open }: Props & { readonly open: (time: Millis) => void }) {
  const strings = useStrings(loadPageStrings).charts;
  const isTall = useMedia('(height >= 1000px)');
  const { data, overlay, timeOf } = useCharts(test, runs);
  return (
    <section className={styles.card} aria-label={strings.label}>
      <ChartsSwitch test={test} runs={runs} />
      <TimeCharts
        data={data}
        plotHeight={isTall || overlay ? 120 : 84}
        action={{ label: strings.open, open: (at) => open(timeOf(at)) }}
      />
    </section>
  );
}
