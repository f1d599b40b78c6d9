/** The editor's Tests tab: runs the tests in a worker, and opens the run of one that failed. */
import { controllerOf } from '#app/play/stepping/controller.ts';
import { failureText, hintText } from '#app/plugins/test-failure.ts';
import { getOwn } from '#base/own.ts';
import { describeCoverage, summariseCoverage } from '#checks/verify/coverage.ts';
import { verifyStrings } from '#checks/verify/strings/en.ts';
import { problemText, testProblem } from '#checks/verify/test-problem.ts';
import { warningsOf } from '#hosts/own/syntax/warnings.ts';
import { verifyInWorker } from '#hosts/own/verifier.ts';
import type { Language } from '#model/language.ts';
import { RANDOM_RUNS, type OwnPlugin, type Test, type TestFailure, type TestResult } from '#model/own-tests.ts';
import type { Scenario, Trace } from '#model/trace.ts';
import { translateCodeError } from './code-error-text.ts';
import type { Editor, Suite, TestRun } from './editor.ts';
import { loadTrusted } from './trust.ts';

export { warningsOf };

/** Returns the tests that replace the open document's own ones, if there are any. */
export function suiteOf({ suite, document }: ReturnType<Editor['store']['getState']>): Suite | null {
  return suite?.appliesTo(document) === true ? suite : null;
}

export async function runTests(editor: Editor): Promise<void> {
  const { lab, store } = editor;
  const source = editor.document.text;
  const suite = suiteOf(store.getState());
  const signal = editor.begin('tests');
  const update = (change: (tests: TestRun) => Partial<TestRun>): void => {
    if (!signal.aborted) store.setState(({ tests }) => ({ tests: { ...tests!, ...change(tests!) } }));
  };
  store.setState({
    failure: null,
    tests: { source, titles: [], results: [], messages: [], runs: 0, status: 'running' },
  });
  // A failure is explained by the plugin, which has to be loaded first. The results still appear in order.
  let shown = Promise.resolve();
  const language = (): Language => lab.store.getState().language;
  const show = async ({ title, hint, failure, ...rest }: TestResult): Promise<void> => {
    const test = getOwn(suite?.tests ?? {}, title);
    const message = failure && explainFailure(await loadTrusted(lab, source), failure, test, language());
    const result = {
      ...rest,
      title: translated(title, language()),
      hint: hintText(hint && translated(hint, language()), failure, language()),
      failure,
    };
    update(({ results, messages }) => ({ results: [...results, result], messages: [...messages, message], runs: 0 }));
  };
  try {
    const results = await verifyInWorker(
      { source, ...(suite !== null && { tests: suite.tests, graded: true }) },
      {
        signal,
        onStart: (titles) => update(() => ({ titles: titles.map((title) => translated(title, language())) })),
        onProgress: (runs) => update(() => ({ runs })),
        onResult: (result) => (shown = shown.then(() => show(result))),
      },
    );
    await shown;
    const plugin = await loadTrusted(lab, source);
    update(() => ({ status: 'done', coverage: summariseCoverage(plugin, results), warnings: warningsOf(plugin) }));
    if (!signal.aborted) suite?.onDone?.(results);
  } catch (error) {
    if (signal.aborted) return;
    store.setState({ tests: null });
    editor.fail(source, error);
  }
}

/** The worker writes the titles and hints of the tests that it adds in English. Any other text is returned as it is. */
function translated(text: string, language: Language): string {
  const textsOf = ({ randomRuns, searches, hiddenState }: typeof verifyStrings.en) => [
    randomRuns(RANDOM_RUNS),
    ...Object.values(searches),
    hiddenState.title,
    hiddenState.hint,
  ];
  return textsOf(verifyStrings[language])[textsOf(verifyStrings.en).indexOf(text)] ?? text;
}

/** The worker reports exceptions, and why a suite's `test` cannot be run, in English. */
function explainFailure(plugin: OwnPlugin, failure: TestFailure, test: Test | undefined, language: Language): string {
  const problem = failure.kind === 'unsuitable' && test !== undefined ? testProblem(test, plugin, true) : null;
  const { error } = failure.params;
  const params = {
    ...failure.params,
    ...(problem !== null && { why: problemText(problem, language) }),
    ...(typeof error === 'string' && { error: translateCodeError(error, language) }),
  };
  return failureText(plugin, language, { ...failure, params });
}

/** Says what was checked if all tests have passed. After a failure, the space belongs to the failed tests. */
export function describePass({ coverage, results }: TestRun, language: Language): readonly string[] {
  return coverage === undefined || results.some(({ failure }) => failure !== null)
    ? []
    : describeCoverage(coverage, false, language);
}

export function stopTests(editor: Editor): void {
  editor.cancel('tests');
  editor.store.setState(({ tests }) => ({ tests: tests && { ...tests, status: 'stopped' } }));
}

/** Opens a failed test's run where it failed, or at `event` with its handler in view. Run then repeats it with the edited code. */
export async function openFailure(
  editor: Editor,
  source: string,
  trace: Trace,
  title: string,
  event?: number,
): Promise<void> {
  const { lab } = editor;
  const plugin = await loadTrusted(lab, source);
  editor.markRun(source);
  controllerOf(lab).enter();
  editor.store.setState({ isLarge: false, ...(event !== undefined && { tab: 'code' }) });
  // A test may be one of the file's scenarios. Run then follows edits of its plan.
  const textOf = ({ plan, off, servers }: Scenario): string => JSON.stringify([plan, off, servers]);
  const preset = plugin.scenarios.find(({ scenario }) => textOf(scenario) === textOf(trace.scenario));
  const shared = { trace, position: event ?? trace.length, checksum: null, provenance: { testTitle: title } };
  await lab.openShared(plugin, shared, preset?.id ?? null);
}
