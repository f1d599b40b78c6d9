/** The cards with the totals of each server and the state of each property. */
import { sum } from 'd3';
import { failureText, reasonText } from '#app/narration/verdicts/outcome.ts';
import { outcomeStrings } from '#app/narration/verdicts/strings/en.ts';
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { followRequest } from '#app/tool-pages/load/follow-request.ts';
import { openSecond } from '#app/tool-pages/load/open-second.ts';
import { describeLoad } from '#app/tool-pages/load/results.ts';
import { joinSentences } from '#base/prose.ts';
import type { LoadForm } from '#model/load/load-form.ts';
import type { Report } from '#model/load/load.ts';
import type { Millis } from '#model/protocol.ts';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { useShownRun } from '#ui/pages/load/use-shown-run.ts';
import { PropertyIcon } from '#ui/run/panels/properties/PropertyIcon.tsx';
import { formatIn, formatValue } from '#ui/shared/charts/scales.ts';
import { chartStrings } from '#ui/shared/charts/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './results.module.css';

export function Servers({
  report,
  targets,
}: {
  readonly report: Report;
  readonly targets: ReturnType<LoadForm['targets']>;
}) {
  const strings = useStrings(loadPageStrings).nodes;
  const formats = useStrings(chartStrings);
  const servers = Object.entries(report.nodes).filter(([, gauges]) => 'busyMs' in gauges);
  const total = sum(servers, ([, { served = 0, failed = 0 }]) => served + failed);
  const hasFailures = servers.some(([, { failed = 0 }]) => failed > 0);
  const percent = (part = 0, whole: number) =>
    formatIn(formats, whole > 0 ? Math.round((part * 100) / whole) : null, '%');
  if (servers.length === 0) return null;
  return (
    <section className={styles.card} aria-label={strings.title}>
      <h3>{strings.title}</h3>
      <table className={styles.table}>
        <thead>
          <tr>
            {(
              ['node', 'served', ...(hasFailures ? (['failed'] as const) : []), 'share', 'busy', 'wasted'] as const
            ).map((column) => (
              <th key={column} scope="col" title={column === 'wasted' ? strings.wastedHint : undefined}>
                {strings[column]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {servers.map(([id, { served = 0, failed = 0, busyMs, wasted }]) => (
            <tr key={id}>
              <th scope="row">
                {id} <small className={styles.name}>{targets.find(({ node }) => node === id)?.name}</small>
              </th>
              <td>{formatValue(served, '')}</td>
              {hasFailures && <td data-bad={failed > 0}>{formatValue(failed, '')}</td>}
              <td>{percent(served + failed, total)}</td>
              <td>{percent(busyMs, report.duration - report.warmUp)}</td>
              <td>{formatValue(wasted, '')}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

export function Checks() {
  const lab = useLab();
  const { checks: strings, summary } = useStrings(loadPageStrings);
  const { states } = useStrings(outcomeStrings);
  const { plugin, measurement, language } = useShownRun();
  const { spec, result: report } = measurement;
  if (report === null) return <p className={controls.soft}>{strings.pending}</p>;
  const open = (time: Millis, event: number | undefined, property: string): void => {
    const wrong = report.wrongAnswers?.listed.find((one) => one.seq === event && one.property === property);
    void (wrong ? followRequest(lab, plugin, spec, time, wrong) : openSecond(lab, plugin, spec, time, event));
  };
  return (
    <section className={styles.card}>
      <ul className={styles.checks}>
        {report.properties.map((result) => {
          const { name, state, at } = result;
          const [failure, reason] = [failureText(plugin, language, result), reasonText(plugin, language, result)];
          return (
            <li key={name} title={reason ?? plugin.strings[language].properties[name]?.text}>
              <PropertyIcon state={state} />
              <div>
                {propertyTitle(plugin, language, name)} <small>{states[state]}</small>
                {failure !== null && <p className={styles.note}>{joinSentences([failure, reason ?? ''])}</p>}
                {at !== null && (
                  <button
                    type="button"
                    className={controls.link}
                    onClick={() => open(at, result.failure?.seq ?? undefined, name)}
                  >
                    {strings.openAt(at / 1000)}
                  </button>
                )}
              </div>
            </li>
          );
        })}
      </ul>
      <p className={styles.note}>
        {joinSentences([
          summary.totals(describeLoad(report, language), report.begun, report.open),
          ...(report.warmUp > 0 ? [summary.warmUp(report.warmUp / 1000)] : []),
          summary.checksum,
        ])}{' '}
        <code>{report.checksum}</code>
      </p>
    </section>
  );
}
