/** The work of `verify.worker.ts`. It posts a pulse between calls into the user's code, which `verifier.ts` watches. */
import { checkedRun } from '#checks/checked-run.ts';
import { verifyStrings } from '#checks/verify/strings/en.ts';
import { defaultTests, verify, verifyState, type Runs } from '#checks/verify/verify.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, clockSchedulerUntil, scriptScheduler } from '#kernel/schedule.ts';
import { CodeError } from '#model/own-name.ts';
import type { OwnPlugin } from '#model/own-tests.ts';
import { loadOwnTests, openOwnPlugin, withTestsApplication } from './load.ts';
import { SandboxError } from './sandbox-error.ts';
import type { FromVerifier, ToVerifier, TryRequest, VerifyRequest } from './wire.ts';

const PULSE_MS = 100;
/** A trial plays at most this many events. The page checks the rest of a longer run as it plays. */
const TRIAL_EVENTS = 5_000;

type Post = (message: FromVerifier) => void;

/** Handles one request, and ends with the message `finished`, `mistake` or `failed`. */
export async function handleRequest(request: ToVerifier, post: Post): Promise<void> {
  let [lastPulse, done] = [-Infinity, 0];
  const pulse = (runs = done): void => {
    done = runs;
    if (performance.now() - lastPulse < PULSE_MS) return;
    lastPulse = performance.now();
    post({ type: 'alive', done });
  };
  try {
    if (request.type === 'read-tests')
      return post({ type: 'finished', tests: await loadOwnTests(request.source, { onCall: pulse }) });
    if (request.type === 'verify') await runTests(request, pulse, post);
    else tryRun((await openOwnPlugin(request.source, { onCall: pulse })).plugin, request, pulse, post);
    post({ type: 'finished' });
  } catch (error) {
    if (error instanceof SandboxError)
      post({ type: 'mistake', reason: error.problem, line: error.line, column: error.column });
    else if (error instanceof CodeError)
      post({ type: 'mistake', reason: error.reason, line: error.line, column: error.column });
    else post({ type: 'failed', message: error instanceof Error ? error.message : String(error) });
  }
}

function chooseTitles(titles: readonly string[], only = ''): readonly string[] {
  const matching = titles.filter((title) => title.toLowerCase().includes(only.toLowerCase()));
  return matching.includes(only) ? [only] : matching;
}

async function runTests(
  { source, tests, testsSource, only, graded, claims }: VerifyRequest,
  pulse: (done?: number) => void,
  post: Post,
): Promise<void> {
  const opened = await openOwnPlugin(source, { onCall: pulse });
  const { plugin } = opened;
  const supplied =
    testsSource === undefined ? null : await withTestsApplication(opened, testsSource, { onCall: pulse });
  const suite = tests ?? defaultTests(plugin);
  const stateTitle = verifyStrings.en.hiddenState.title;
  const titles = chooseTitles([...Object.keys(suite), ...(tests === undefined ? [stateTitle] : [])], only);
  post({ type: 'started', titles });
  const results = verify(supplied ?? plugin, suite, {
    graded,
    hasTrustedApplication: supplied !== null,
    isChosen: (title) => titles.includes(title),
    onProgress: pulse,
    countOverruns: opened.sandbox.countOverruns,
    runs: claims && sharedRuns(claims),
  });
  for (const result of results) {
    post({ type: 'result', result });
    // A pool stops its workers itself, because another one may have found an earlier failure of this test.
    if (result.failure?.isEndless && claims === undefined) return;
  }
  const twin = await openOwnPlugin(source, { keepsVariables: true, onCall: pulse });
  const result = verifyState(plugin, twin.plugin);
  // It is not one of the given tests, but it may be the reason why they fail.
  if ((tests === undefined && titles.includes(stateTitle)) || result.failure !== null) post({ type: 'result', result });
}

/** Plays a run, and reports only its first exception. The main point is that the caller can stop code that never returns. */
function tryRun(plugin: OwnPlugin, request: TryRequest, pulse: () => void, post: Post): void {
  const { trace } = request;
  const first = plugin.scenarios[0]!;
  const scenario = trace?.scenario ?? request.scenario ?? first.scenario;
  const scheduler =
    trace === undefined
      ? clockSchedulerUntil(scenario, request.until ?? first.until)
      : scriptScheduler(trace.script, clockScheduler(scenario));
  const moments = play(plugin.protocol, scenario, scheduler, Math.min(trace?.length ?? Infinity, TRIAL_EVENTS));
  try {
    const run = checkedRun(plugin, scenario, moments, () => pulse());
    for (const { node, world } of run.moments) {
      const error = node === null ? null : world.nodes[node]!.error;
      if (error !== null) return post({ type: 'crashed', crash: { node: node!, at: world.now, error } });
    }
  } catch {
    // The script does not fit the edited code, which the page reports when it replays the run.
  }
}

function sharedRuns(claims: Int32Array): Runs {
  return {
    claim: (test) => Atomics.add(claims, test, 1) + 1,
    cancel: (test) => void Atomics.store(claims, test, 2 ** 30),
  };
}
