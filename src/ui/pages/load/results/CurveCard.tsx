/** Latency against throughput: a sweep of the selected system, with the curve of queueing theory behind it. */
import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { measurements, measureOnly } from '#app/tool-pages/load/measurements.ts';
import { curveOf } from '#app/tool-pages/load/results.ts';
import { joinSentences } from '#base/prose.ts';
import type { SweepPoint } from '#model/load/load.ts';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { useShownRun } from '#ui/pages/load/use-shown-run.ts';
import { Curve, type CurveSeries } from '#ui/shared/charts/Curve.tsx';
import { colourOf, formatIn, formatValue } from '#ui/shared/charts/scales.ts';
import { chartStrings } from '#ui/shared/charts/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './results.module.css';

const TONES = { mean: 'accent', p99: 2 } as const;

export function CurveCard() {
  const strings = useStrings(loadPageStrings).curve;
  const { plugin, measurement, language } = useShownRun();
  const { scenario } = measurement.spec;
  const { spec, key, isAutomatic, theory } = useMemo(
    () => curveOf(plugin, scenario, language),
    [plugin, scenario, language],
  );
  const sweep = useStore(measurements, (state) => state.sweep.get(key));
  useEffect(() => {
    if (!measurements.getState().sweep.has(key)) measureOnly('sweep', plugin, isAutomatic ? [spec] : []);
  }, [plugin, spec, key, isAutomatic]);
  const points = sweep?.items ?? [];
  const report = measurement.result;
  const series = (['mean', 'p99'] as const).flatMap((figure): CurveSeries[] => {
    const shared = { label: strings[figure], tone: TONES[figure] };
    const pointOf = ({ throughput, latency }: Pick<SweepPoint, 'throughput' | 'latency'>) =>
      latency === null ? [] : [[throughput, latency[figure]] as const];
    return [
      {
        ...shared,
        kind: 'model',
        points: theory?.points.flatMap((one) => (one[figure] === null ? [] : [[one.rate, one[figure]] as const])) ?? [],
      },
      { ...shared, kind: 'measured', points: points.flatMap(pointOf) },
      { ...shared, kind: 'marker', points: report === null ? [] : pointOf(report) },
    ];
  });
  return (
    <section className={styles.card} aria-label={strings.title}>
      <h3>{strings.title}</h3>
      <Key theory={theory?.name} />
      <Curve series={series} units={['/s', 'ms']} description={strings.describe(points.length)} />
      <p className={styles.note}>{joinSentences([sweep?.error ?? strings.text, theory?.fit ?? ''])}</p>
      {(sweep === undefined ? !isAutomatic : sweep.status === 'stopped') && (
        <button type="button" className={controls.button} onClick={() => measureOnly('sweep', plugin, [spec])}>
          {strings.sweep}
        </button>
      )}
      <details>
        <summary>{strings.table}</summary>
        {points.length > 0 && <Points points={points} />}
        <p className={styles.note}>{theory?.caveats}</p>
      </details>
    </section>
  );
}

function Key({ theory }: { readonly theory: string | undefined }) {
  const strings = useStrings(loadPageStrings).curve;
  const entries = [
    { kind: 'measured', label: strings.mean, tone: TONES.mean },
    { kind: 'measured', label: strings.p99, tone: TONES.p99 },
    ...(theory === undefined ? [] : [{ kind: 'model', label: strings.theory(theory), tone: TONES.mean }]),
    { kind: 'marker', label: strings.thisRun, tone: 'plain' as const },
  ];
  return (
    <p className={styles.key}>
      {entries.map(({ kind, label, tone }) => (
        <span key={label} style={{ color: colourOf(tone) }} data-kind={kind}>
          <b>{label}</b>
        </span>
      ))}
    </p>
  );
}

function Points({ points }: { readonly points: readonly SweepPoint[] }) {
  const { curve: strings, summary } = useStrings(loadPageStrings);
  const formats = useStrings(chartStrings);
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          {[strings.offered, strings.ok, summary.errors, strings.mean, strings.p99].map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {points.map(({ rate, throughput, errors, latency }) => (
          <tr key={rate}>
            <th scope="row">{formatValue(rate, '/s')}</th>
            <td>{formatValue(throughput, '/s')}</td>
            <td>{formatIn(formats, Math.round(errors * 100), '%')}</td>
            <td>{formatValue(latency?.mean, '')}</td>
            <td>{formatValue(latency?.p99, '')}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
