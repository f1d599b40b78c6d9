/** Latency against throughput, with one curve for each design that is being compared. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { errorsIn } from '#app/tool-pages/load/columns.ts';
import type { LoadTest } from '#app/tool-pages/load/load-test.ts';
import { cancelTrials, isPending, runTrials, sweepRuns, trialOf, trials } from '#app/tool-pages/load/trials.ts';
import type { ChecklistRun } from '#model/load/design-review.ts';
import type { Report } from '#model/load/load.ts';
import type { Scenario } from '#model/trace.ts';
import results from '#ui/pages/load/results/results.module.css';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { visitRun } from '#ui/pages/store/detour.ts';
import { storePageStrings } from '#ui/pages/store/strings/en.ts';
import { Curve, type CurveSeries } from '#ui/shared/charts/Curve.tsx';
import { colourOf, formatValue } from '#ui/shared/charts/scales.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './checks.module.css';

interface Props {
  readonly test: LoadTest;
  readonly designs: readonly { readonly title: string; readonly scenario: Scenario }[];
}

type Point = { readonly run: ChecklistRun; readonly report: Report };

export function Sweep({ test, designs }: Props) {
  const { sweep: strings, checklist } = useStrings(storePageStrings);
  const { plugin } = test;
  const known = useStore(trials);
  const runs = useMemo(() => designs.map(({ scenario }) => sweepRuns(plugin, scenario)), [plugin, designs]);
  const curves = designs.map(({ title }, index) => ({
    title,
    points: runs[index]!.flatMap((run): Point[] => {
      const report = trialOf(run, known)?.report;
      return report ? [{ run, report }] : [];
    }),
  }));
  const series = curves.map(({ title, points }, tone): CurveSeries => ({
    label: title,
    tone,
    kind: 'measured',
    points: points.flatMap(({ report: { throughput, latency } }) =>
      latency ? [[throughput, latency.p99] as const] : [],
    ),
  }));
  const [all, done] = [runs.flat(), curves.flatMap(({ points }) => points).length];
  const isBusy = all.some((run) => isPending(trialOf(run, known)));
  const error = all.map((run) => trialOf(run, known)?.error).find(Boolean);
  return (
    <section className={results.card} aria-label={strings.title}>
      <h3>{strings.title}</h3>
      {done > 0 && curves.length > 1 && (
        <p className={results.key}>
          {curves.map(({ title }, tone) => (
            <span key={title} style={{ color: colourOf(tone) }}>
              <b>{title}</b>
            </span>
          ))}
        </p>
      )}
      {done > 0 && (
        <div className={styles.curve}>
          <Curve series={series} units={['/s', 'ms']} description={strings.describe(done)} />
        </div>
      )}
      <p className={results.note}>
        {error ?? strings.text} <span role="status">{isBusy && strings.progress(done, all.length)}</span>
      </p>
      {done < all.length && (
        <button
          type="button"
          className={controls.button}
          onClick={() => (isBusy ? cancelTrials() : runTrials(plugin, all))}
        >
          {isBusy ? checklist.cancel : strings.run}
        </button>
      )}
      {done > 0 && (
        <details>
          <summary>{strings.table}</summary>
          {curves.map((curve) => (
            <Points key={curve.title} test={test} {...curve} />
          ))}
        </details>
      )}
    </section>
  );
}

function Points({
  test,
  title,
  points,
}: {
  readonly test: LoadTest;
  readonly title: string;
  readonly points: readonly Point[];
}) {
  const lab = useLab();
  const { runTitle } = useStrings(storePageStrings).sweep;
  const { curve, summary } = useStrings(loadPageStrings);
  return (
    <table className={`${results.table} ${styles.points}`}>
      <caption>{title}</caption>
      <thead>
        <tr>
          {[curve.offered, curve.ok, summary.errors, curve.p99].map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {points.map(({ run, report }) => {
          const rate = formatValue(report.load.rate, '/s');
          return (
            <tr key={rate}>
              <th scope="row">
                <button
                  type="button"
                  className={controls.link}
                  onClick={() => void visitRun(lab, test, run, runTitle(title, rate))}
                >
                  {rate}
                </button>
              </th>
              <td>{formatValue(report.throughput, '/s')}</td>
              <td>{formatValue(errorsIn(report), '')}</td>
              <td>{formatValue(report.latency?.p99, 'ms')}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
