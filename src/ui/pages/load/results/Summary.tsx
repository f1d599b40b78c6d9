/** The Figures drawer: the totals of the selected run, and its files. */
import { Download } from 'lucide-react';
import { useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { measurements } from '#app/tool-pages/load/measurements.ts';
import { curveOf, exportsOf, wrongCountsOf } from '#app/tool-pages/load/results.ts';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { useShownRun } from '#ui/pages/load/use-shown-run.ts';
import { formatIn, formatValue } from '#ui/shared/charts/scales.ts';
import { chartStrings } from '#ui/shared/charts/strings/en.ts';
import { download } from '#ui/shared/files.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { Servers } from './details.tsx';
import { figuresOf } from './figures.ts';
import styles from './results.module.css';
import { TrafficCard } from './TrafficCard.tsx';

export function Summary({ children }: { readonly children: ReactNode }) {
  const strings = useStrings(loadPageStrings);
  const { plugin, run, measurement, language } = useShownRun();
  const { scenario } = run.spec;
  const curve = useMemo(() => curveOf(plugin, scenario, language).key, [plugin, scenario, language]);
  const points = useStore(measurements, ({ sweep }) => sweep.get(curve)?.items);
  const report = measurement.result;
  const files = exportsOf(plugin, measurement, points ?? [], run.variant).filter(
    ({ id }) => id !== 'sweep' || plugin.livePicture === undefined,
  );
  return (
    <div className={styles.card}>
      <Tiles />
      {children}
      {report?.traffic && <TrafficCard traffic={report.traffic} />}
      {report && <Servers report={report} targets={plugin.loadForm?.[language].targets(scenario) ?? []} />}
      <h3>{strings.export}</h3>
      {files.map(({ id, file, write }) => (
        <button
          key={id}
          type="button"
          className={controls.button}
          disabled={write === null}
          onClick={async () => download(await write!(), file, id === 'json' ? 'application/json' : 'text/csv')}
        >
          <Download size={14} aria-hidden />
          {strings.exports[id]}
        </button>
      ))}
    </div>
  );
}

function Tiles() {
  const formats = useStrings(chartStrings);
  const { plugin, measurement, language } = useShownRun();
  const wrong = wrongCountsOf(plugin, measurement, language);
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
