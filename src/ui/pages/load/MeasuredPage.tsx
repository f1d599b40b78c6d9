/** What the load test and Build a store share: the headline, the chart, the settings, and most drawers and actions. */
import { ChartLine, Columns2, RotateCw, Shield, ShieldAlert, Square, Zap } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { addressOfLoadTest } from '#app/tool-pages/load/load-address.ts';
import { withView } from '#app/tool-pages/load/load-link.ts';
import { fullQuery, loadPage, runTest, selectedRun } from '#app/tool-pages/load/load-store.ts';
import type { LoadTest } from '#app/tool-pages/load/load-test.ts';
import { isRunning, measurements, measureOnly, stopMeasuring } from '#app/tool-pages/load/measurements.ts';
import { followRun } from '#app/tool-pages/load/playhead.ts';
import type { PropertyState } from '#model/property.ts';
import { sentenceIn } from '#model/sentence.ts';
import { usePageLink } from '#ui/shared/copy/page-link.ts';
import { Loading } from '#ui/shared/loading/Loading.tsx';
import { ViewFrame } from '#ui/shared/page/ViewFrame.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import type { PanelProps } from '#ui/shared/tool/Panel.tsx';
import type { ToolbarProps } from '#ui/shared/tool/Toolbar.tsx';
import { ToolPage } from '#ui/shared/tool/ToolPage.tsx';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { AllSettings, ExperimentMenu, FaultSettings, MainSettings, type SettingNote } from './form/Form.tsx';
import { Conclusion, type ConclusionProps } from './results/Conclusion.tsx';
import { Checks } from './results/details.tsx';
import { Moment } from './results/Moment.tsx';
import { RunCharts } from './results/RunCharts.tsx';
import { Summary } from './results/Summary.tsx';
import { Compare } from './results/Variants.tsx';
import { loadPageStrings } from './strings/en.ts';

interface Props extends ConclusionProps, ToolbarProps, Omit<PanelProps, 'settings'> {
  readonly title: string;
  readonly stage?: ReactNode;
  readonly panel: Pick<PanelProps['settings'], 'label' | 'title'>;
  readonly notes?: readonly SettingNote[];
  /** The page's own parts of these drawers. */
  readonly figures?: ReactNode;
  readonly compare?: ReactNode;
  /** Takes the place of the results. */
  readonly children?: ReactNode;
}

function useLinkProblem(): string | null {
  const language = useLabState((state) => state.language);
  const problem = useStore(loadPage, ({ linkProblem }) => linkProblem);
  return problem && loadPageStrings[language].badLink(sentenceIn(problem, language));
}

function runAgain(): void {
  const { test, problem } = loadPage.getState();
  const isComplete = [...measurements.getState().measure.values()].every(({ status }) => status === 'done');
  if (isComplete && problem === null) measureOnly('measure', test!.plugin, []);
  runTest(test!);
  followRun();
}

export function MeasuredPage({ panel, notes, figures, compare, aside, why, children, ...page }: Props) {
  const strings = useStrings(loadPageStrings);
  const { key, spec } = useStore(loadPage, selectedRun);
  const isBusy = useStore(measurements, ({ measure, sweep }) =>
    [...measure.values(), ...sweep.values()].some(isRunning),
  );
  const report = useStore(measurements, ({ measure }) => measure.get(key)?.result);
  const has = (state: PropertyState) => report?.properties.some((one) => one.state === state);
  const tone = has('violated') ? 'bad' : has('failed-not-guaranteed') ? 'warn' : undefined;
  usePageLink(async () => addressOfLoadTest(spec.scenario.protocol, withView(await fullQuery(), loadPage.getState())));
  const { schedule, kind } = strings.faults;
  const runButton = (
    <button type="button" className={controls.primary} onClick={runAgain}>
      <RotateCw size={16} aria-hidden />
      {strings.run}
    </button>
  );
  // Run again and Stop are separate buttons, because leaving a field starts a run just before the click arrives.
  return (
    <ToolPage
      {...page}
      problem={useLinkProblem()}
      headline={!children && <Conclusion aside={aside} why={why} />}
      moment={children ? undefined : <Moment isCrowded={page.open !== null} />}
      settings={{ ...panel, main: <MainSettings notes={notes} />, all: <AllSettings notes={notes} /> }}
      primary={page.primary ?? runButton}
      actions={[
        ...(page.primary ? [{ label: strings.run, icon: RotateCw, run: runAgain, place: 'bar' } as const] : []),
        { label: strings.stop, icon: Square, run: stopMeasuring, place: 'bar', disabled: !isBusy },
        ...page.actions,
      ]}
      drawers={[
        { id: 'fault', label: schedule, short: kind, icon: Zap, tone: 'warn', content: <FaultSettings /> },
        { id: 'figures', label: strings.summary.label, icon: ChartLine, content: <Summary>{figures}</Summary> },
        { id: 'compare', label: strings.compare, icon: Columns2, content: <Compare>{compare}</Compare> },
        ...page.drawers,
        { id: 'properties', label: strings.checks.title, icon: tone ? ShieldAlert : Shield, tone, content: <Checks /> },
      ]}
    >
      {children || <RunCharts />}
    </ToolPage>
  );
}

/** The page while its test is loading, or if the test in its address cannot be measured. */
export function UnmeasuredPage({
  title,
  test,
  children,
}: Pick<Props, 'title' | 'children'> & { readonly test: LoadTest | null }) {
  const { unmeasurable } = useStrings(loadPageStrings);
  const problem = useLinkProblem();
  if (test === null && problem === null) return <Loading />;
  return (
    <ViewFrame title={title} text={problem ?? unmeasurable} actions={test && <ExperimentMenu />}>
      {children || (test && <AllSettings />)}
    </ViewFrame>
  );
}
