/**
 * Runs a user's code in a worker that can be terminated. QuickJS cannot be interrupted inside a built-in function, so the
 * sandbox's own limits do not stop a single call of one that takes minutes.
 */
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';
import { spawnJob } from '#hosts/spawn.ts';
import { CodeError } from '#model/own-name.ts';
import type { TestFailure, TestResult, Tests } from '#model/own-tests.ts';
import { SANDBOX_LIMITS } from './limits.ts';
import { SandboxError } from './sandbox-error.ts';
import { sandboxStrings } from './strings/en.ts';
import type { Crash, FromVerifier, ToVerifier, TryRequest, VerifyRequest } from './wire.ts';

const DEADLINE_SECONDS = SANDBOX_LIMITS.deadlineSeconds;
/** Silence is counted in ticks, so that time during which this thread was busy or asleep does not count. */
const TICK_MS = 250;

export interface WorkerOptions {
  /** Aborting terminates the worker, and rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** Starts a worker for this call only. By default, the page's worker is used and then kept for the next call. */
  readonly spawn?: (() => WorkerLike) | undefined;
  /** Terminates the worker after this long even if it makes progress, and rejects with a CodeError. */
  readonly maxSeconds?: number | undefined;
}

export interface VerifyListeners extends WorkerOptions {
  readonly onStart?: (titles: readonly string[]) => void;
  /** `done` counts the finished runs of the current test. */
  readonly onProgress?: (done: number) => void;
  readonly onResult?: (result: TestResult) => void;
}

export interface TrialOptions extends WorkerOptions {
  readonly onCrash?: (crash: Crash) => void;
}

let idle: WorkerLike | null = null;

/** Starts the page's worker early, so that the first call does not have to wait for its code. */
export function warmVerifier(): void {
  if (idle !== null) return;
  const worker = spawnJob('verify');
  worker.onerror = () => {
    if (idle === worker) idle = null;
  };
  idle = worker;
}

/**
 * Runs tests on a protocol. If the code gets stuck, that test and all later ones fail as `stopped`. So do the tests after
 * an endless loop that the sandbox has interrupted. Rejects with a CodeError if the file cannot be loaded.
 */
export async function verifyInWorker(
  request: VerifyRequest,
  listeners: VerifyListeners = {},
): Promise<readonly TestResult[]> {
  const results: TestResult[] = [];
  let titles: readonly string[] | undefined;
  const add = (result: TestResult): void => {
    results.push(result);
    listeners.onResult?.(result);
  };
  const end = await send({ type: 'verify', ...request }, listeners, (message) => {
    if (message.type === 'alive') listeners.onProgress?.(message.done);
    if (message.type === 'result') add(message.result);
    if (message.type !== 'started') return;
    titles = message.titles;
    listeners.onStart?.(titles);
  });
  if (end !== null) {
    for (const title of titles?.slice(results.length) ?? []) add(notRun(title));
    return results;
  }
  if (titles === undefined || results.length >= titles.length) throw stuck();
  const [current, ...later] = titles.slice(results.length);
  for (const result of [stopped(current!, true), ...later.map(notRun)]) add(result);
  return results;
}

function stopped(title: string, wasStarted: boolean): TestResult {
  const failure: TestFailure = {
    kind: 'stopped',
    property: null,
    params: { seconds: DEADLINE_SECONDS, wasStarted },
    trace: null,
  };
  return { title, hint: null, failure };
}

/** The result of a test that comes after one in which the code got stuck. */
export function notRun(title: string): TestResult {
  return stopped(title, false);
}

/** Loads a protocol and plays one run. Rejects with a CodeError if the file cannot be loaded, or the code gets stuck. */
export async function tryInWorker(request: TryRequest, options: TrialOptions = {}): Promise<void> {
  const end = await send({ type: 'try', ...request }, options, (message) => {
    if (message.type === 'crashed') options.onCrash?.(message.crash);
  });
  if (end === null) throw stuck();
}

/** Evaluates a file of tests. Rejects with a CodeError if it has a mistake. */
export async function readTestsInWorker(source: string, options: WorkerOptions = {}): Promise<Tests> {
  const end = await send({ type: 'read-tests', source }, options);
  if (end === null) throw stuck();
  return end.tests!;
}

function errorOf({ reason, line, column }: Extract<FromVerifier, { readonly type: 'mistake' }>): CodeError {
  return typeof reason === 'string' ? new CodeError(reason, line, column) : new SandboxError(reason, line, column);
}

function stuck(): CodeError {
  return new SandboxError(['stuck', DEADLINE_SECONDS]);
}

/** Resolves to the worker's last message, or to null if it was stuck and had to be terminated. */
function send(
  request: ToVerifier,
  { signal, spawn, maxSeconds = Infinity }: WorkerOptions,
  listen?: (message: FromVerifier) => void,
) {
  return new Promise<Extract<FromVerifier, { readonly type: 'finished' }> | null>((resolve, reject) => {
    signal?.throwIfAborted();
    const worker = spawn?.() ?? idle ?? spawnJob('verify');
    if (worker === idle) idle = null;
    // The count starts with the worker's first message, because loading its code can take any time.
    let [silentTicks, ticks] = [-Infinity, 0];
    const watchdog = setInterval(() => {
      if (++silentTicks * TICK_MS >= DEADLINE_SECONDS * 1_000) finish(false, () => resolve(null));
      else if (silentTicks > 0 && ++ticks * TICK_MS >= maxSeconds * 1_000)
        finish(false, () => reject(new SandboxError(['tooSlow', maxSeconds])));
    }, TICK_MS);
    const abort = (): void => finish(false, () => reject(signal!.reason));
    const fail = (detail: string): void =>
      finish(false, () => reject(new Error(sandboxStrings.en.workerFailed(detail))));
    function finish(isHealthy: boolean, settle: () => void): void {
      clearInterval(watchdog);
      signal?.removeEventListener('abort', abort);
      worker.onmessage = worker.onerror = null;
      if (isHealthy && spawn === undefined && idle === null) idle = worker;
      else worker.terminate();
      settle();
    }
    signal?.addEventListener('abort', abort);
    worker.onerror = (event) => fail(event.message ?? sandboxStrings.en.workerNotLoaded);
    worker.onmessage = ({ data }: MessageEvent<FromVerifier>) => {
      silentTicks = 0;
      if (data.type === 'finished') finish(true, () => resolve(data));
      else if (data.type === 'mistake') finish(true, () => reject(errorOf(data)));
      else if (data.type === 'failed') fail(data.message);
      else listen?.(data);
    };
    worker.postMessage(request);
  });
}
