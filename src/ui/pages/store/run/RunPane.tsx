/** The selected run: its live picture, what happened at the time that it shows, and its figures and charts. */
import { useMemo, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { loadPage, selectedRun, type ShownRun } from '#app/tool-pages/load/load-store.ts';
import { isUnchangedExperiment, type LoadTest } from '#app/tool-pages/load/load-test.ts';
import { isRunning, measurements } from '#app/tool-pages/load/measurements.ts';
import { playhead, shownTime, showTime } from '#app/tool-pages/load/playhead.ts';
import { BUCKET_MS } from '#model/load.ts';
import type { Millis } from '#model/protocol.ts';
import results from '#ui/pages/load/results/results.module.css';
import { ChartsSwitch, useCharts } from '#ui/pages/load/results/RunCharts.tsx';
import { Summary } from '#ui/pages/load/results/Summary.tsx';
import { runTitle, Variants } from '#ui/pages/load/results/Variants.tsx';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import styles from '#ui/pages/store/store.module.css';
import { storePageStrings } from '#ui/pages/store/strings/en.ts';
import { TimeCharts } from '#ui/shared/charts/TimeCharts.tsx';
import page from '#ui/shared/page/page.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Live } from './Live.tsx';
import { Moment } from './Moment.tsx';
import { WrongAnswerList } from './WrongAnswerList.tsx';

interface Props {
  readonly test: LoadTest;
  readonly runs: readonly ShownRun[];
  readonly isOutdated: boolean;
  readonly scheduleFault: () => void;
}

export function RunPane({ test, runs, isOutdated, scheduleFault }: Props) {
  const strings = useStrings(loadPageStrings);
  const language = useLabState((state) => state.language);
  const run = useStore(loadPage, selectedRun);
  const all = useStore(measurements, ({ measure }) => measure);
  const measurement = all.get(run.key)!;
  const position = useStore(playhead);
  const { plugin } = test;
  const time = shownTime(position, measurement);
  const selected = position.at === null ? undefined : time;
  const titles = isUnchangedExperiment(test) ? plugin.measurable!.titles[language] : {};
  const watch = (titles[run.variant ?? ''] ?? titles[test.experiment ?? ''])?.watch;
  const title = runs.length > 1 ? runTitle(test, run.variant, language) : null;
  return (
    <section className={styles.run} aria-label={strings.tabs.results} aria-busy={[...all.values()].some(isRunning)}>
      {isOutdated && <p className={styles.outdated}>{strings.outdated}</p>}
      {measurement.error !== null && (
        <p className={page.problem} role="alert">
          {strings.failed(measurement.error)}
        </p>
      )}
      <Live plugin={plugin} measurement={measurement} time={time} title={title} scheduleFault={scheduleFault} />
      <Moment plugin={plugin} measurement={measurement} time={selected} watch={watch} />
      <Figures test={test} runs={runs} time={selected}>
        <Summary plugin={plugin} measurement={measurement} title={title}>
          {runs.length > 1 && <Variants test={test} runs={runs} selected={run} />}
        </Summary>
        <WrongAnswerList key={run.key} plugin={plugin} measurement={measurement} />
      </Figures>
    </section>
  );
}

const PLOT_HEIGHT_PX = 72;

/** The latency chart stays in view. The children and the other charts scroll below it. */
function Figures({
  test,
  runs,
  time,
  children,
}: Pick<Props, 'test' | 'runs'> & { readonly time: Millis | undefined; readonly children: ReactNode }) {
  const strings = useStrings(loadPageStrings).charts;
  const { select } = useStrings(storePageStrings).moment;
  const { data, timeOf } = useCharts(test, runs);
  const [latency, others] = useMemo(
    () => [data.charts.slice(0, 1), data.charts.slice(1)].map((charts) => ({ ...data, charts })),
    [data],
  );
  const shared = {
    plotHeight: PLOT_HEIGHT_PX,
    playhead: time,
    cursor: useState<number | null>(null),
    action: { label: select, open: (at: Millis) => showTime(timeOf(at) + BUCKET_MS) },
  };
  return (
    <>
      <section className={styles.latency} aria-label={strings.label}>
        <ChartsSwitch test={test} runs={runs} />
        <TimeCharts data={latency!} {...shared} />
      </section>
      <div className={`${results.figures} ${styles.figures}`}>
        {children}
        <section className={results.card} aria-label={strings.more}>
          <TimeCharts data={others!} {...shared} isContinued />
        </section>
      </div>
    </>
  );
}
