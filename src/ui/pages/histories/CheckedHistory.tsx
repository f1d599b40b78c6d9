/**
 * Shows a checked history: its verdict, its operations as bars and as a list, the search and the selected operation.
 */
import { useDeferredValue, useEffect, useMemo, useRef, useState, type RefObject } from 'react';
import { useStore } from 'zustand';
import { historyOf } from '#app/tool-pages/histories/history-store.ts';
import type { OpenedHistory } from '#app/tool-pages/histories/open-history.ts';
import diagram from '#ui/shared/page/diagram.module.css';
import { useLab } from '#ui/shared/use-lab.ts';
import { Anomalies } from './anomalies/Anomalies.tsx';
import { chartOf, hasTimes, keysOf } from './chart/chart-model.ts';
import { ChartView, type ChartHandle } from './chart/ChartView.tsx';
import { Details } from './Details.tsx';
import styles from './histories.module.css';
import { OperationList } from './OperationList.tsx';
import { foundIn } from './search.ts';
import { Tools, ZOOM, type ChartOptions } from './Tools.tsx';
import { useKeys } from './use-keys.ts';
import { Verdict } from './Verdict.tsx';

const FIRST_LOOK: ChartOptions = { axis: 'order', key: null, showsOrder: false, query: '' };

export function CheckedHistory({ opened }: { readonly opened: OpenedHistory }) {
  const { progress, bands } = useStore(historyOf(useLab()));
  const [look, setLook] = useState(FIRST_LOOK);
  const { axis, key, showsOrder, query } = look;
  const change = (part: Partial<ChartOptions>): void => setLook((was) => ({ ...was, ...part }));
  const chart = useRef<ChartHandle>(null);
  const search = useRef<HTMLInputElement>(null);
  const { checkResult, events } = opened;
  const { firstBad } = checkResult;
  // Until the user selects an operation, the first wrong one is selected.
  const [chosen, setSelected] = useState<number | null>();
  const selected = chosen === undefined ? (firstBad?.operation ?? null) : chosen;
  const model = useMemo(
    () => chartOf({ events, checkResult }, bands, axis, key),
    [events, checkResult, bands, axis, key],
  );
  const sought = useDeferredValue(query);
  const found = useMemo(() => foundIn(model, sought), [model, sought]);
  const go = (id: number | null): void => {
    setSelected(id);
    if (id !== null) chart.current?.reveal(id);
  };
  const toWrong = (): void => {
    if (firstBad === null) return;
    change({ key: null });
    go(firstBad.operation);
  };
  const toNext = (): void => {
    const hits = model.bars.filter(({ id }) => found?.has(id) === true);
    if (hits.length > 0) go(hits[(hits.findIndex(({ id }) => id === selected) + 1) % hits.length]!.id);
  };
  const { wrong } = model;
  useEffect(() => {
    if (wrong !== null) chart.current?.reveal(wrong);
  }, [wrong]);
  useChartKeys(chart);
  useKeys({
    v: toWrong,
    o: () => checkResult.order !== null && change({ showsOrder: !showsOrder }),
    '/': () => search.current?.focus(),
  });
  return (
    <div className={`${diagram.opened} ${styles.opened}`}>
      <Verdict opened={opened} progress={progress} />
      <Tools
        opened={opened}
        look={look}
        change={change}
        keys={useMemo(() => keysOf(checkResult), [checkResult])}
        timed={useMemo(() => hasTimes(events), [events])}
        found={found?.size ?? null}
        toWrong={firstBad === null ? null : toWrong}
        toNext={toNext}
        search={search}
        zoom={(factor) => chart.current?.zoom(factor)}
        fit={() => chart.current?.fit()}
      />
      <div className={`${diagram.body} ${styles.body}`}>
        <ChartView handle={chart} shown={{ model, selected, found, showsOrder }} choose={setSelected} />
        <div className={`${diagram.side} ${styles.side}`}>
          {opened.transactions !== null && <Anomalies opened={opened} selected={selected} choose={go} />}
          <Details model={model} checkResult={checkResult} selected={selected} />
          <OperationList model={model} found={found} selected={selected} choose={go} />
        </div>
      </div>
    </div>
  );
}

function useChartKeys(chart: RefObject<ChartHandle | null>): void {
  useKeys({
    f: () => chart.current?.fit(),
    w: () => chart.current?.zoom(ZOOM),
    s: () => chart.current?.zoom(1 / ZOOM),
    a: () => chart.current?.pan(-0.25),
    d: () => chart.current?.pan(0.25),
  });
}
