/** The state that a history's chart, list and settings share, and the keys that change it. */
import { useDeferredValue, useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { historyOf } from '#app/tool-pages/histories/history-store.ts';
import type { OpenedHistory } from '#app/tool-pages/histories/open-history.ts';
import { useKeptState } from '#ui/shared/use-kept-state.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import { chartOf, hasTimes, keysOf } from './chart/chart-model.ts';
import type { ChartHandle } from './chart/ChartView.tsx';
import { foundIn } from './search.ts';
import type { ChartOptions } from './Settings.tsx';
import { useKeys } from './use-keys.ts';

/** The zoom factor per key press or click. */
export const ZOOM = 1.6;
const FIRST_LOOK: ChartOptions = { axis: 'order', key: null, showsOrder: false, query: '' };

export function useChart(opened: OpenedHistory) {
  const { bands, name } = useStore(historyOf(useLab()));
  const [kept, setLook] = useKeptState(`history chart ${name} ${opened.events.length}`, FIRST_LOOK);
  // The options may have been chosen for another history with the same name and length.
  const fits = useMemo(
    () =>
      (kept.key === null || keysOf(opened.checkResult).includes(kept.key)) &&
      (kept.axis === 'order' || hasTimes(opened.events)),
    [kept.key, kept.axis, opened],
  );
  const look = fits ? kept : FIRST_LOOK;
  const { axis, key, showsOrder, query } = look;
  const change = (part: Partial<ChartOptions>): void => setLook({ ...look, ...part });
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
  const toFound = (direction: 1 | -1): void => {
    const hits = model.bars.filter(({ id }) => found?.has(id) === true);
    if (direction < 0) hits.reverse();
    if (hits.length > 0) go(hits[(hits.findIndex(({ id }) => id === selected) + 1) % hits.length]!.id);
  };
  const { wrong } = model;
  useEffect(() => {
    if (wrong !== null) chart.current?.reveal(wrong);
  }, [wrong]);
  useKeys({
    v: toWrong,
    o: () => checkResult.order !== null && change({ showsOrder: !showsOrder }),
    '/': () => search.current?.focus(),
    f: () => chart.current?.fit(),
    w: () => chart.current?.zoom(ZOOM),
    s: () => chart.current?.zoom(1 / ZOOM),
    a: () => chart.current?.pan(-0.25),
    d: () => chart.current?.pan(0.25),
  });
  return { look, change, chart, search, model, found, selected, setSelected, go, toWrong, toFound };
}
