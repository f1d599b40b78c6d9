/** The headline of the selected run, with the caveats that only the page knows. */
import { memo, useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { headlineOfReport } from '#app/narration/verdicts/load-headline.ts';
import { loadPage } from '#app/tool-pages/load/load-store.ts';
import { isRunning } from '#app/tool-pages/load/measurements.ts';
import { warningsOf } from '#app/tool-pages/load/results.ts';
import { BUCKET_MS } from '#model/load/load.ts';
import { settingTitles } from '#model/setting-titles.ts';
import { NotModelled } from '#ui/pages/balancer-config/NotModelled.tsx';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { useShownRun } from '#ui/pages/load/use-shown-run.ts';
import { formatValue } from '#ui/shared/charts/scales.ts';
import { Fact, Headline } from '#ui/shared/tool/Headline.tsx';
import { usePhone } from '#ui/shared/tool/Panel.tsx';
import { Choices, TitleMenu } from '#ui/shared/tool/TitleMenu.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { withoutEffect } from './marks.ts';
import { runTitle } from './Variants.tsx';

export interface ConclusionProps {
  readonly aside?: ReactNode;
  /** Ends the answer to Why? */
  readonly why?: ReactNode;
}

export function Conclusion({ aside, why }: ConclusionProps) {
  const { summary: strings, outdated, failed } = useStrings(loadPageStrings);
  const { test, plugin, measurement, language, watch } = useShownRun();
  const { problem } = useStore(loadPage);
  const { items, spec, result: report, error } = measurement;
  const headline = useMemo(
    () => report && headlineOfReport(plugin, spec.scenario, report, language, settingTitles(plugin, language)),
    [plugin, spec, report, language],
  );
  const progress = strings.progress(Math.floor((items.length * BUCKET_MS) / 1000), spec.duration / 1000);
  const intended = report?.intendedLatency?.p99;
  const warnings = [
    ...(problem === null ? [] : [outdated]),
    ...(report?.stopped && report.stopped !== 'cancelled' ? warningsOf(report, language) : []),
    ...(report === null ? [] : withoutEffect(plugin, measurement, language)),
    ...(intended === undefined || intended === report!.latency?.p99
      ? []
      : [strings.omission(formatValue(intended, 'ms'))]),
  ];
  // Below a phone's stage there is room for one line, so the others move into Why?
  const room = usePhone() && plugin.livePicture && !report?.stopped ? 1 : Infinity;
  const moved = headline?.lines.slice(room).map(({ text }) => text) ?? [];
  const reasons =
    headline &&
    new Set([...moved, ...headline.why, ...warningsOf(report!, language), ...warnings.slice(1), watch, strings.basis]);
  return (
    <Headline
      name={strings.conclusion}
      text={headline?.text ?? (error === null ? strings.measuring : failed(error))}
      marked={
        headline && (
          <>
            <span className={headline.tone === 'good' ? undefined : tool[headline.tone]}>{headline.lead}</span>
            {headline.rest}
          </>
        )
      }
      aside={
        <>
          {aside}
          <RunMenu />
        </>
      }
      why={
        reasons && (
          <>
            {[...reasons].map((text) => text && <p key={text}>{text}</p>)}
            {why}
          </>
        )
      }
    >
      {isRunning(measurement) && (
        <Fact>
          <progress value={items.length * BUCKET_MS} max={spec.duration} aria-label={strings.measuring} /> {progress}
        </Fact>
      )}
      {headline?.lines.slice(0, room).map(({ text, mark }) => (
        <Fact key={text} tone={mark ?? undefined}>
          {text}
        </Fact>
      ))}
      {warnings.length > 0 && <Fact tone="warn">{warnings[0]}</Fact>}
      {test.isFromFile && <NotModelled />}
    </Headline>
  );
}

/** Names the run that the page is about, if there are several. */
const RunMenu = memo(function RunMenu() {
  const strings = useStrings(loadPageStrings).variants;
  const language = useLabState((state) => state.language);
  const { measured, selected } = useStore(loadPage);
  const { test, runs } = measured!;
  if (runs.length === 1) return null;
  const position = strings.position(runs.findIndex(({ variant }) => variant === selected) + 1, runs.length);
  return (
    <TitleMenu title={runTitle(test, selected, language)} remark={position}>
      <Choices
        options={runs.map(({ variant }) => [variant ?? '', runTitle(test, variant, language)])}
        value={selected ?? ''}
        onChange={(variant) => loadPage.setState({ selected: variant || null })}
      />
    </TitleMenu>
  );
});
