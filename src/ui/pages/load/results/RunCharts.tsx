/** The charts of the selected run, or of all runs together. */
import { memo, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { timeToOpen } from '#app/tool-pages/load/columns.ts';
import { loadPage } from '#app/tool-pages/load/load-store.ts';
import { measurements } from '#app/tool-pages/load/measurements.ts';
import { playhead, shownTime, showTime } from '#app/tool-pages/load/playhead.ts';
import { BUCKET_MS, CHECKPOINT_MS } from '#model/load/load.ts';
import type { Millis } from '#model/protocol.ts';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { useShownRun } from '#ui/pages/load/use-shown-run.ts';
import { SliderChart } from '#ui/shared/charts/SliderChart.tsx';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import { Choices, TitleMenu } from '#ui/shared/tool/TitleMenu.tsx';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { openMoment } from './Moment.tsx';
import styles from './results.module.css';
import { axisOf, chartsOfAllRuns, chartsOfRun } from './time-charts.ts';
import { runTitle } from './Variants.tsx';

/** From this height on, there is room for a second chart. */
const TALL_PX = 420;

export const RunCharts = memo(function RunCharts() {
  const lab = useLab();
  const { charts: strings, variants } = useStrings(loadPageStrings);
  const { test, plugin, runs, run, measurement, language } = useShownRun();
  const overlay = useStore(loadPage, (state) => state.overlay) && runs.length > 1;
  const all = useStore(measurements, ({ measure }) => (runs.length > 1 ? measure : null));
  const time = shownTime(useStore(playhead), measurement);
  const ref = useRef<HTMLElement>(null);
  const isTall = (useSize(ref)?.height ?? 0) >= TALL_PX;
  const [wanted, setWanted] = useState('requests');
  const titles = useMemo(() => runs.map(({ variant }) => runTitle(test, variant, language)), [test, runs, language]);
  const own = useMemo(() => chartsOfRun(plugin, measurement, language), [plugin, measurement, language]);
  const joint = useMemo(() => {
    const titled = all && runs.map(({ key }, index) => ({ title: titles[index]!, measurement: all.get(key)! }));
    return titled ? chartsOfAllRuns(titled, language) : [];
  }, [all, runs, titles, language]);
  const choices = overlay ? joint : own;
  const chosen = choices.find(({ id }) => id === wanted) ?? choices[0]!;
  const data = useMemo(() => {
    const isFirst = chosen === choices[0];
    const charts = [...chosen.build(), ...(isTall && isFirst ? choices[1]!.build() : [])];
    return { ...axisOf(plugin, measurement, language, isFirst), charts };
  }, [plugin, measurement, language, choices, chosen, isTall]);
  const select = (at: Millis, isByPointer: boolean): void => {
    const isCoarse = isByPointer && data.step > CHECKPOINT_MS;
    const exact = isCoarse ? timeToOpen(measurement.items, at - (at % data.step), data.step) + BUCKET_MS : at;
    showTime(Math.min(exact, measurement.items.length * BUCKET_MS));
  };
  const group = (list: typeof own, label: string | undefined) => (
    <Choices
      label={label}
      options={list.map(({ id, title }) => [id, title])}
      value={list === choices ? chosen.id : ''}
      onChange={(id) => {
        setWanted(id);
        loadPage.setState({ overlay: list === joint });
      }}
    />
  );
  const title = (
    <TitleMenu title={data.charts[0]!.title}>
      {group(own, all ? titles[runs.indexOf(run)] : undefined)}
      {all && group(joint, variants.all(runs.length))}
    </TitleMenu>
  );
  const action = { label: strings.open, run: () => openMoment(lab, plugin, measurement, time) };
  return (
    <section
      ref={ref}
      className={styles.charts}
      aria-label={strings.label}
      data-checksum={measurement.result?.checksum}
    >
      <SliderChart data={data} title={title} time={time} onChange={select} action={action} />
    </section>
  );
});
