/** The state of the load test page and of the store's page. There is one per browser tab, because the test is stored in the address. */
import { createStore } from 'zustand/vanilla';
import { markPrivate } from '#app/run/private-settings.ts';
import { loadPageOf, STORE, type LoadPageName } from './load-address.ts';
import type { PluginSource } from '#model/plugin.ts';
import type { Sentence } from '#model/sentence.ts';
import { decodeLoadTest, decodeView, encodeLoadTest, withView, type LoadView } from './load-link.ts';
import {
  changedSetup,
  keyOf,
  specsOf,
  type LoadTest,
  type RunSpec,
  type Setup,
  type TestProblem,
} from './load-test.ts';
import { measureOnly, prepareMeasuring } from './measurements.ts';

export interface ShownRun {
  /** Null for the main run. */
  readonly variant: string | null;
  readonly spec: RunSpec;
  /** The key of its measurement. */
  readonly key: string;
}

export interface LoadState extends LoadView {
  /** What the form shows. It is null until the first test has loaded. */
  readonly test: LoadTest | null;
  /** Why `test` cannot be measured. `measured` then keeps the previous test. */
  readonly problem: TestProblem | null;
  readonly measured: { readonly test: LoadTest; readonly runs: readonly ShownRun[] } | null;
  /** The query that describes `measured`. `queryOf` adds which runs are shown. */
  readonly query: string;
  /** True if `query` has the servers of a pasted file. */
  readonly isQueryPrivate: boolean;
  readonly linkProblem: Sentence | null;
}

export const loadPage = createStore<LoadState>(() => ({
  test: null,
  problem: null,
  measured: null,
  selected: null,
  overlay: false,
  query: '',
  isQueryPrivate: false,
  linkProblem: null,
}));

/** Counts changes, so that a query that is encoded or decoded too late is dropped. */
let revision = 0;

/** Shows a test in the form, and measures it if it is valid. `query` is its address, if that is known. */
export function runTest(test: LoadTest, query?: string): void {
  const mine = ++revision;
  const isQueryPrivate = test.isFromFile === true;
  if (isQueryPrivate) markPrivate(test.setup.settings);
  const specs = specsOf(test);
  if ('field' in specs)
    return loadPage.setState({ test, problem: specs, linkProblem: null, ...(query && { query, isQueryPrivate }) });
  const runs = specs.map((spec, index) => ({
    variant: test.variants[index - 1]?.name ?? null,
    spec,
    key: keyOf(spec),
  }));
  measureOnly('measure', test.plugin, specs);
  loadPage.setState((before) => ({
    test,
    problem: null,
    linkProblem: null,
    measured: { test, runs },
    ...(query === undefined
      ? { selected: selectionAmong(runs, before) }
      : { query, isQueryPrivate, ...decodeView(query) }),
  }));
  if (query === undefined)
    void fullQuery().then((encoded) =>
      mine === revision ? loadPage.setState({ query: encoded, isQueryPrivate }) : undefined,
    );
}

/** Keeps the selected variant, unless it is gone or a change of the main run has no effect on it. */
function selectionAmong(runs: readonly ShownRun[], before: LoadState): string | null {
  const run = runs.find(({ variant }) => variant === before.selected);
  if (run === undefined || before.measured === null) return null;
  const ignoresChange = runs[0]!.key !== before.measured.runs[0]!.key && run.key === selectedRun(before).key;
  return ignoresChange ? null : run.variant;
}

/** Replaces the test with an unrelated one, and shows the run that the query names, or else the main one. */
export function openTest(test: LoadTest, query?: string): void {
  loadPage.setState({ selected: null, overlay: false });
  runTest(test, query);
}

/** Measures a test that has gained a variant, and charts all of its runs together. */
export function compareRuns(test: LoadTest): void {
  runTest(test);
  loadPage.setState({ selected: null, overlay: true });
}

/** A query that spells out the measured test, so that it does not depend on the ready-made experiments. */
export function fullQuery(): Promise<string> {
  const { test, runs } = loadPage.getState().measured!;
  return encodeLoadTest(test.plugin, runs[0]!.spec, test);
}

/** The query that describes the test and the runs that are shown. */
export const queryOf = (state: LoadState): string => withView(state.query, state);

export const pageOfTest = ({ plugin }: LoadTest): LoadPageName => loadPageOf(plugin.protocol.name);

/** The test that each page showed before the user went to the other one. */
const left = new Map<LoadPageName, LoadTest>();

/** Opens the test of an address. An empty query keeps the page's test, and so does one that cannot be read. */
export async function openQuery(
  sources: readonly PluginSource[],
  query: string,
  page: LoadPageName = 'load',
  isFromFile = false,
): Promise<void> {
  const { test: shown } = loadPage.getState();
  const known = queryOf(loadPage.getState());
  const current = shown !== null && pageOfTest(shown) === page ? shown : null;
  if (current !== null && (query === known || query === '')) return;
  if (shown !== null) left.set(pageOfTest(shown), shown);
  if (current === null)
    loadPage.setState({
      test: null,
      measured: null,
      problem: null,
      linkProblem: null,
      query: '',
      isQueryPrivate: false,
    });
  if (query === '' && left.has(page)) return openTest(left.get(page)!);
  const mine = ++revision;
  const subject = page === STORE ? STORE : null;
  const likely = subject ?? sources.find(({ measurable }) => measurable)?.name;
  if (current === null && likely !== undefined) prepareMeasuring(likely);
  const test = await decodeLoadTest(sources, query, subject);
  const fallback = 'plugin' in test || current !== null ? null : await decodeLoadTest(sources, '', subject);
  if (mine !== revision) return;
  if ('plugin' in test) return openTest(isFromFile ? { ...test, isFromFile } : test, query);
  if (fallback !== null && 'plugin' in fallback) runTest(fallback, '');
  loadPage.setState({ linkProblem: test });
}

/** Call this only once a test has been measured. */
export function selectedRun({ measured, selected }: LoadState): ShownRun {
  return measured!.runs.find(({ variant }) => variant === selected)!;
}

/** Changes the main run, and with it every variant that does not set the same thing itself. */
export function changeSetup(changes: Partial<Setup>): void {
  const test = loadPage.getState().test!;
  runTest({ ...test, setup: changedSetup(test, changes) });
}
