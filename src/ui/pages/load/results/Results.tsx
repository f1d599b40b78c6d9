/** The summary, the runs side by side, and the charts of the selected run. */
import { useStore } from 'zustand';
import { loadPage, selectedRun, type ShownRun } from '#app/tool-pages/load/load-store.ts';
import { isUnchangedExperiment, type LoadTest } from '#app/tool-pages/load/load-test.ts';
import { isRunning, measurements } from '#app/tool-pages/load/measurements.ts';
import { openSecond } from '#app/tool-pages/load/open-second.ts';
import type { Millis } from '#model/protocol.ts';
import { NotModelled } from '#ui/pages/balancer-config/NotModelled.tsx';
import { ExperimentPicker } from '#ui/pages/load/form/Form.tsx';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import page from '#ui/shared/page/page.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { CurveCard } from './CurveCard.tsx';
import { Checks, Servers } from './details.tsx';
import styles from './results.module.css';
import { RunCharts } from './RunCharts.tsx';
import { Summary } from './Summary.tsx';
import { TrafficCard } from './TrafficCard.tsx';
import { runTitle, Variants } from './Variants.tsx';

interface Props {
  readonly test: LoadTest;
  readonly runs: readonly ShownRun[];
  readonly isOutdated: boolean;
}

export function Results({ test, runs, isOutdated }: Props) {
  const lab = useLab();
  const strings = useStrings(loadPageStrings);
  const language = useLabState((state) => state.language);
  const run = useStore(loadPage, selectedRun);
  const all = useStore(measurements, ({ measure }) => measure);
  const { plugin } = test;
  const measurement = all.get(run.key)!;
  const open = (time: Millis, event?: number): void => void openSecond(lab, plugin, run.spec, time, event);
  const titles = isUnchangedExperiment(test) ? plugin.measurable!.titles[language] : {};
  const watch = (titles[run.variant ?? ''] ?? titles[test.experiment ?? ''])?.watch;
  return (
    <section className={styles.results} aria-label={strings.tabs.results} aria-busy={[...all.values()].some(isRunning)}>
      <div className={styles.main}>
        <div className={styles.picker}>
          <ExperimentPicker test={test} />
        </div>
        {isOutdated && <p className={styles.outdated}>{strings.outdated}</p>}
        {measurement.error !== null && (
          <p className={page.problem} role="alert">
            {strings.failed(measurement.error)}
          </p>
        )}
        {watch !== undefined && <p className={styles.watch}>{watch}</p>}
        {test.isFromFile && <NotModelled />}
        <Summary
          plugin={plugin}
          measurement={measurement}
          title={runs.length > 1 ? runTitle(test, run.variant, language) : null}
        >
          {runs.length > 1 && <Variants test={test} runs={runs} selected={run} />}
        </Summary>
        <RunCharts test={test} runs={runs} open={open} />
      </div>
      <div className={styles.side}>
        {measurement.result?.traffic !== undefined && <TrafficCard traffic={measurement.result.traffic} />}
        <CurveCard plugin={plugin} measurement={measurement} />
        {measurement.result !== null && (
          <Servers report={measurement.result} targets={plugin.loadForm?.[language].targets(run.spec.scenario) ?? []} />
        )}
        {measurement.result !== null && <Checks plugin={plugin} report={measurement.result} open={open} />}
      </div>
    </section>
  );
}
