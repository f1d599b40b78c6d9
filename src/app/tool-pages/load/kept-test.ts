/**
 * The parts of a load test that its address leaves out, which are drafts of the tab instead: a test with the servers of
 * a pasted file, and a form that has an error or was changed just now.
 */
import type { Lab } from '#app/lab.ts';
import { draftsOf } from '#app/screen/drafts.ts';
import type { PluginSource } from '#model/plugin.ts';
import { sentence } from '#model/sentence.ts';
import type { LoadPageName } from './load-address.ts';
import { loadPage, openQuery, pageOfTest, queryOf, runTest, type LoadState } from './load-store.ts';
import type { LoadTest } from './load-test.ts';
import { loadTestStrings } from './strings/en.ts';

/** Takes the place of a test with the servers of a pasted file. */
const OWN_FILE = 'file=own';

interface PendingForm {
  /** The test in the address. */
  readonly query: string;
  readonly typed: Pick<LoadTest, 'setup' | 'duration' | 'warmUp'>;
}

/** What the address bar shows. */
export const addressQueryOf = (state: LoadState): string => (state.isQueryPrivate ? OWN_FILE : queryOf(state));

/** Saves what the address leaves out, until the returned function is called. */
export function keepTest(lab: Lab): () => void {
  return loadPage.subscribe((state, before) => {
    const { test, problem, query } = state;
    if (state.isQueryPrivate) draftsOf(lab).set('test of a file', queryOf(state));
    if (test === null || before.test === null) return;
    const isPending = problem !== null || (test !== before.test && query === before.query);
    const { setup, duration, warmUp } = test;
    const form: PendingForm = { query, typed: { setup, duration, warmUp } };
    draftsOf(lab).set(`${pageOfTest(test)} form`, isPending ? form : null);
  });
}

/** Opens the test of an address, with what this tab has kept of it. */
export async function openAddressQuery(
  lab: Lab,
  sources: readonly PluginSource[],
  query: string,
  page: LoadPageName,
): Promise<void> {
  const form = draftsOf(lab).get<PendingForm>(`${page} form`);
  const isFromFile = query === OWN_FILE;
  const kept = isFromFile ? draftsOf(lab).get<string>('test of a file') : query;
  await openQuery(sources, kept ?? '', page, isFromFile && kept !== null);
  const state = loadPage.getState();
  if (kept === null) loadPage.setState({ linkProblem: sentence((language) => loadTestStrings[language].fileNotHere) });
  else if (form?.query === state.query && state.test !== null && state.problem === null)
    runTest({ ...state.test, ...form.typed });
}
