/** The Compare drawer, with one row per run. Selecting a row shows that run's details. */
import { area, max, scaleLinear } from 'd3';
import { Pin, Trash2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { describeOutcome } from '#app/narration/verdicts/outcome.ts';
import { outcomeStrings } from '#app/narration/verdicts/strings/en.ts';
import { columnWidth, type Column } from '#app/tool-pages/load/columns.ts';
import { designOf, variantNameOf } from '#app/tool-pages/load/designs.ts';
import { compareRuns, loadPage, runTest, type ShownRun } from '#app/tool-pages/load/load-store.ts';
import {
  changesBetween,
  isPinned,
  isUnchangedExperiment,
  MAX_RUNS,
  setupOfVariant,
  titleOf,
  withPinnedRun,
  type LoadTest,
} from '#app/tool-pages/load/load-test.ts';
import { measurements } from '#app/tool-pages/load/measurements.ts';
import { wrongCountsOf } from '#app/tool-pages/load/results.ts';
import { wrongAnswersBefore } from '#app/tool-pages/load/second-summary.ts';
import { withLabel } from '#base/prose.ts';
import { percentile } from '#model/load/histogram.ts';
import type { Language } from '#model/language.ts';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { useShownRun } from '#ui/pages/load/use-shown-run.ts';
import { PropertyIcon } from '#ui/run/panels/properties/PropertyIcon.tsx';
import { colourOf, formatIn, formatValue } from '#ui/shared/charts/scales.ts';
import { chartStrings } from '#ui/shared/charts/strings/en.ts';
import { valueText } from '#ui/shared/format/value-text.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { figuresOf } from './figures.ts';
import styles from './results.module.css';
import { columnsIn } from './time-charts.ts';

export function runTitle(test: LoadTest, variant: string | null, language: Language): string {
  const strings = loadPageStrings[language].variants;
  const { plugin, experiment } = test;
  const original = isUnchangedExperiment(test) ? plugin.measurable!.titles[language][`${experiment}/main`] : undefined;
  const design = variant === null ? designOf(test) : undefined;
  if (variant === null)
    return original?.title ?? (design ? titleOf(plugin, variantNameOf(design), language) : strings.main);
  return isPinned({ name: variant }) ? strings.pinned(variant) : titleOf(plugin, variant, language);
}

/** Lists how a variant differs from the main run. */
function describeVariant(test: LoadTest, name: string, language: Language): string {
  const { plugin, setup, variants } = test;
  const [strings, own] = [loadPageStrings[language].variants, plugin.strings[language]];
  const variant = variants.find((one) => one.name === name)!;
  const { settings = {}, plan, seed, off } = changesBetween(setup, setupOfVariant(test, variant));
  const parts = plugin.protocol.settings.flatMap((setting) => {
    const value = settings[setting.key];
    if (value === undefined) return [];
    const text =
      setting.kind === 'number'
        ? formatValue(Number.parseFloat(String(value)), valueText(own, setting.unit))
        : setting.kind === 'switch'
          ? strings[value === true ? 'on' : 'off']
          : valueText(own, String(value));
    return withLabel(own.settings[setting.key]?.title ?? setting.key, text);
  });
  if (plan !== undefined) parts.push(strings.otherPlan);
  if (seed !== undefined) parts.push(strings.otherSeed(seed));
  if (off !== undefined) parts.push(strings.otherRules);
  return parts.join(' · ') || strings.same;
}

const p99Of = ({ latency }: Column): number => percentile(latency, 99) ?? 0;

/** The children offer other runs to compare with. */
export function Compare({ children }: { readonly children: ReactNode }) {
  const strings = useStrings(loadPageStrings);
  const { test, problem, measured } = useStore(loadPage);
  return (
    <div className={styles.card}>
      {measured!.runs.length > 1 && <Variants />}
      <fieldset className={styles.compare} disabled={problem !== null || test!.variants.length + 1 >= MAX_RUNS}>
        {children}
        <button type="button" className={controls.button} onClick={() => compareRuns(withPinnedRun(test!))}>
          <Pin size={14} aria-hidden />
          {strings.pin}
        </button>
        <small>{strings.pinHint}</small>
      </fieldset>
    </div>
  );
}

function Variants() {
  const { test, runs, run: selected } = useShownRun();
  const { variants: strings, summary } = useStrings(loadPageStrings);
  const all = useStore(measurements, ({ measure }) => measure);
  const allColumns = [...all.values()].flatMap(columnsIn);
  const highest = { ok: max(allColumns, ({ ok }) => ok) || 1, p99: max(allColumns, p99Of) || 1 };
  return (
    <table className={`${styles.table} ${styles.variants}`} aria-label={strings.label}>
      <thead>
        <tr>
          {[
            strings.run,
            summary.throughput,
            summary.errors,
            'p50',
            'p99',
            ...(test.plugin.livePicture ? [strings.wrong] : []),
          ].map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
          <th scope="col">
            <span className={controls.hidden}>{strings.verdict}</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {runs.map((run, index) => (
          <Row key={run.variant} test={test} run={run} index={index} isSelected={run === selected} highest={highest} />
        ))}
      </tbody>
    </table>
  );
}

interface RowProps {
  readonly test: LoadTest;
  readonly run: ShownRun;
  readonly index: number;
  readonly isSelected: boolean;
  /** The highest values of all runs, so that the small charts share their scales. */
  readonly highest: { readonly ok: number; readonly p99: number };
}

function Row({ test, run: { variant, key, spec }, index, isSelected, highest }: RowProps) {
  const strings = useStrings(loadPageStrings).variants;
  const { states } = useStrings(outcomeStrings);
  const formats = useStrings(chartStrings);
  const language = useLabState((state) => state.language);
  const remove = (name: string): void => {
    const current = loadPage.getState().test!;
    runTest({ ...current, variants: current.variants.filter((variant) => variant.name !== name) });
  };
  const measurement = useStore(measurements, ({ measure }) => measure.get(key)!);
  const { throughput, errorPercent, latency } = figuresOf(measurement);
  const columns = columnsIn(measurement);
  const wrong = wrongAnswersBefore(measurement.items, Infinity);
  const { summary } = useStrings(loadPageStrings);
  const lost = wrongCountsOf(test.plugin, measurement, language).find(
    (one) => (one.missing ?? one.count) !== one.count,
  );
  const missing = lost?.missing ?? null;
  const { state } = describeOutcome(test.plugin, language, measurement.result?.properties ?? []);
  const title = runTitle(test, variant, language);
  const changes = variant === null ? '' : describeVariant(test, variant, language);
  return (
    <tr data-selected={isSelected}>
      <th scope="row">
        <label title={changes}>
          <input
            type="radio"
            name="run"
            checked={isSelected}
            onChange={() => loadPage.setState({ selected: variant })}
          />
          <span>
            {title} {variant !== null && isPinned({ name: variant }) && <small>{changes}</small>}
          </span>
        </label>
      </th>
      <td>
        <Sparkline values={columns.map(({ ok }) => ok / highest.ok)} duration={spec.duration} tone={index} />
        <span>{formatValue(throughput, '/s')}</span>
      </td>
      <td data-bad={errorPercent !== null && errorPercent > 0}>{formatIn(formats, errorPercent, '%')}</td>
      <td>{formatValue(latency?.p50, 'ms')}</td>
      <td>
        <Sparkline
          values={columns.map((column) => (column.latency.count === 0 ? null : p99Of(column) / highest.p99))}
          duration={spec.duration}
          tone={index}
        />
        <span>{formatValue(latency?.p99, 'ms')}</span>
      </td>
      {test.plugin.livePicture && (
        <td data-bad={wrong > 0}>
          {formatValue(wrong, '')}
          {missing !== null && <small>&nbsp;({summary.missing(missing)})</small>}
        </td>
      )}
      <td>
        <span role="img" aria-label={states[state]} title={withLabel(strings.verdict, states[state])}>
          <PropertyIcon state={state} />
        </span>
        {variant !== null && (
          <IconButton label={strings.remove(title)} onClick={() => remove(variant)}>
            <Trash2 size={14} aria-hidden />
          </IconButton>
        )}
      </td>
    </tr>
  );
}

/** `values` are heights from 0 to 1, one per column. */
function Sparkline({
  values,
  duration,
  tone,
}: {
  readonly values: readonly (number | null)[];
  readonly duration: number;
  readonly tone: number;
}) {
  const x = scaleLinear([0, Math.max(1, duration / columnWidth(duration) - 1)], [0, 100]);
  const shape = area<number | null>(
    (_, index) => x(index),
    20,
    (value) => 20 - value! * 20,
  ).defined((value) => value !== null);
  return (
    <svg className={styles.sparkline} viewBox="0 0 100 20" preserveAspectRatio="none" aria-hidden>
      <path d={shape(values) ?? ''} fill={colourOf(tone)} />
    </svg>
  );
}
