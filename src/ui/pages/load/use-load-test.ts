import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { LoadPageName } from '#app/tool-pages/load/load-address.ts';
import type { Lab } from '#app/lab.ts';
import { addressQueryOf, keepTest, openAddressQuery } from '#app/tool-pages/load/kept-test.ts';
import { loadPage, openTest, pageOfTest, queryOf, type LoadState } from '#app/tool-pages/load/load-store.ts';
import { testOfExperiment } from '#app/tool-pages/load/load-test.ts';
import { updatePage } from '#app/site/address/history.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { useLab } from '#ui/shared/use-lab.ts';

const pathOf = (name: LoadPageName) => ({ name, path: name });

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
      if (test !== null && linkProblem === null)
        updatePage(lab, pathOf(name), addressQueryOf(loadPage.getState()), pathOf(pageOfTest(test)));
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
