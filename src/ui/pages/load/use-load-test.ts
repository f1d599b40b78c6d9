import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { LoadPageName } from '#app/tool-pages/load/load-address.ts';
import type { Lab } from '#app/lab.ts';
import { addressQueryOf, keepTest, openAddressQuery } from '#app/tool-pages/load/kept-test.ts';
import { loadPage, openTest, pageOfTest, queryOf, type LoadState } from '#app/tool-pages/load/load-store.ts';
import { testOfExperiment } from '#app/tool-pages/load/load-test.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { useLab } from '#ui/shared/use-lab.ts';

/**
 * Opens the test that the address names, and rewrites the address when the test changes. A test that belongs on the other
 * page leads there.
 */
export function useLoadTest(name: LoadPageName, query: string): LoadState {
  const lab = useLab();
  const state = useStore(loadPage);
  useEffect(() => keepTest(lab), [lab]);
  useEffect(() => {
    // The form's fields take effect when the focus leaves them.
    const finishTyping = (): void => (document.activeElement as HTMLElement | null)?.blur();
    addEventListener('pagehide', finishTyping);
    return () => removeEventListener('pagehide', finishTyping);
  }, []);
  useEffect(() => {
    const write = (): void => {
      const { test, linkProblem } = loadPage.getState();
      const wanted = addressQueryOf(loadPage.getState());
      const { page: open, dialog } = lab.store.getState();
      if (open?.type !== name || test === null || linkProblem !== null) return;
      const next = { type: pageOfTest(test), query: wanted };
      if (next.type === name && wanted === (open.query ?? '')) return;
      // The entry is replaced first, so that the lab finds its page in the address and adds none.
      if (/^#\/?(?:load|store)\b/.test(location.hash))
        history.replaceState(null, '', `#/${next.type}${wanted && `?${wanted}`}`);
      lab.screen.store.setState({ page: next, dialog: dialog === open ? next : dialog });
    };
    void openAddressQuery(lab, plugins(), query, name).then(() => query === '' && write());
    return loadPage.subscribe((now, before) => queryOf(now) !== queryOf(before) && write());
  }, [lab, name, query]);
  return state.test === null || pageOfTest(state.test) === name ? state : { ...state, test: null, measured: null };
}

/** Adds an entry to the browser's history, so that Back returns to the user's own test. */
export function openExperiment(lab: Lab, plugin: ProtocolPlugin, id: string): void {
  const test = testOfExperiment(
    plugin,
    plugin.measurable!.experiments.find((one) => one.id === id)!,
  );
  const query = `experiment=${id}`;
  lab.openDialog({ type: pageOfTest(test), query });
  openTest(test, query);
}
