/**
 * Runs tests in several workers, with the same results as in one. Each worker goes through all tests, and claims their
 * runs one at a time from counters in shared memory. The page cannot use this, because it is not cross-origin isolated.
 */
import { sumCoverage } from '#checks/verify/coverage.ts';
import type { TestResult } from '#model/own-tests.ts';
import { notRun, verifyInWorker, type VerifyListeners } from './verifier.ts';
import type { VerifyRequest } from './wire.ts';

/** More tests than a file of the largest size can have. */
const MAX_TESTS = 50_000;

/** Adds up passes, or returns the earliest failure. Code that got stuck comes first, because its run is not known. */
function combine(results: readonly TestResult[]): TestResult {
  const rank = ({ failure, isWarning, doubts }: TestResult): number =>
    failure === null ? Number.MAX_SAFE_INTEGER - (isWarning || doubts ? 1 : 0) : (failure.run ?? 0);
  const first = results.toSorted((a, b) => rank(a) - rank(b))[0]!;
  return first.coverage === undefined ? first : { ...first, coverage: sumCoverage(results) };
}

export async function verifyInWorkers(
  request: VerifyRequest,
  count: number,
  listeners: Omit<VerifyListeners, 'signal'>,
  stopsAtFailure = false,
): Promise<void> {
  const claims = new Int32Array(new SharedArrayBuffer(MAX_TESTS * Int32Array.BYTES_PER_ELEMENT));
  const results = Array.from({ length: count }, (): TestResult[] => []);
  const controller = new AbortController();
  let titles: readonly string[] | undefined;
  let merged = 0;

  function merge(): void {
    while (!controller.signal.aborted && results.every((own) => own.length > merged)) {
      const result = combine(results.map((own) => own[merged]!));
      merged += 1;
      listeners.onResult?.(result);
      if (stopsAtFailure && result.failure !== null) return controller.abort();
      if (result.failure?.kind !== 'stopped' && !result.failure?.isEndless) continue;
      for (const title of titles!.slice(merged)) listeners.onResult?.(notRun(title));
      controller.abort();
    }
  }

  const workers = results.map((own) =>
    verifyInWorker(
      { ...request, claims },
      {
        spawn: listeners.spawn,
        signal: controller.signal,
        onStart(all) {
          if (titles === undefined) listeners.onStart?.(all);
          titles = all;
        },
        onProgress(done) {
          if (own.length === merged) listeners.onProgress?.(done);
        },
        onResult(result) {
          own.push(result);
          merge();
        },
      },
    ),
  );
  try {
    await Promise.all(workers);
  } catch (error) {
    if (error !== controller.signal.reason) throw error;
  } finally {
    controller.abort();
  }
}
