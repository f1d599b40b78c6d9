/** The headline figures of one run, with its errors beside its latency, and its verdict. */
import type { ReactNode } from 'react';
import { isRunning, type Measurement } from '#app/tool-pages/load/measurements.ts';
import { warningsOf, wrongCountsOf } from '#app/tool-pages/load/results.ts';
import { describeOutcome } from '#app/narration/verdicts/outcome.ts';
import { joinSentences } from '#base/prose.ts';
import { BUCKET_MS } from '#model/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { sentenceIn } from '#model/sentence.ts';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { OutcomeLabel } from '#ui/run/strip/Outcome.tsx';
import { formatIn, formatValue } from '#ui/shared/charts/scales.ts';
import { chartStrings } from '#ui/shared/charts/strings/en.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { figuresOf } from './figures.ts';
import { withoutEffect } from './marks.ts';
import styles from './results.module.css';

interface Props {
  readonly plugin: ProtocolPlugin;
  readonly measurement: Measurement;
}

interface SummaryProps extends Props {
  /** The run's name if several runs are shown side by side, so that its verdict is not taken for theirs. */
  readonly title: string | null;
  /** Replaces the figures if several runs are shown. */
  readonly children: ReactNode;
}

export function Summary({ plugin, measurement, title, children }: SummaryProps) {
  const strings = useStrings(loadPageStrings).summary;
  return (
    <section className={styles.card} aria-label={strings.label}>
      {children || <Tiles plugin={plugin} measurement={measurement} />}
      <div className={styles.verdict}>
        {title !== null && <span>{strings.verdictOf(title)}</span>}
        <Verdict plugin={plugin} measurement={measurement} />
        <small>{strings.basis}</small>
      </div>
    </section>
  );
}

function Tiles({ plugin, measurement }: Props) {
  const formats = useStrings(chartStrings);
  const wrong = wrongCountsOf(
    plugin,
    measurement,
    useLabState((state) => state.language),
  );
  const strings = useStrings(loadPageStrings).summary;
  const { offered, throughput, errors, errorPercent, latency } = figuresOf(measurement);
  const percentiles = wrong.length > 0 ? (['p99'] as const) : (['p50', 'p95', 'p99'] as const);
  const tiles = [
    {
      name: strings.throughput,
      value: formatValue(throughput, '/s'),
      note: strings.offered(formatValue(offered, '/s')),
    },
    {
      name: strings.errors,
      value: formatIn(formats, errorPercent, '%'),
      note: strings.errorCount(errors),
      isBad: errors > 0,
    },
    { name: strings.mean, value: formatValue(latency?.mean, 'ms') },
    ...percentiles.map((name) => ({ name, value: formatValue(latency?.[name], 'ms') })),
    ...wrong.map(({ title, count, missing }) => ({
      name: title,
      value: formatValue(count, ''),
      isBad: count > 0,
      ...(missing !== null && { note: strings.missing(missing) }),
    })),
  ];
  return (
    <dl className={styles.tiles}>
      {tiles.map((tile) => (
        <div key={tile.name} data-bad={'isBad' in tile && tile.isBad}>
          <dt>{tile.name}</dt>
          <dd>
            <strong>{tile.value}</strong> {'note' in tile && <small>{tile.note}</small>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Verdict({ plugin, measurement }: Props) {
  const strings = useStrings(loadPageStrings).summary;
  const language = useLabState((state) => state.language);
  const { items, spec, result: report } = measurement;
  if (isRunning(measurement)) {
    const text = strings.measuring(Math.floor((items.length * BUCKET_MS) / 1000), spec.duration / 1000);
    return (
      <>
        <progress value={items.length * BUCKET_MS} max={spec.duration} aria-label={text} />
        <span>{text}</span>
      </>
    );
  }
  if (report === null) return null;
  const { stopped, latency, intendedLatency: intended } = report;
  const findings = plugin.measurable!.explain?.(spec.scenario, report) ?? [];
  const said = (isWarning: boolean) =>
    findings.filter((one) => one.isWarning === isWarning).map(({ text }) => sentenceIn(text, language));
  const warnings = [
    stopped !== null && strings.stopped(report.duration / 1000),
    ...warningsOf(report, language),
    ...withoutEffect(plugin, measurement, language),
    ...said(true),
    intended !== null && intended.p99 !== latency?.p99 && strings.omission(formatValue(intended.p99, 'ms')),
  ].filter((text) => text !== false);
  return (
    <div role="status">
      <OutcomeLabel {...describeOutcome(plugin, language, report.properties)} />
      {said(false).length > 0 && <span>{joinSentences(said(false))}</span>}
      {warnings.length > 0 && <strong>{joinSentences(warnings)}</strong>}
    </div>
  );
}
