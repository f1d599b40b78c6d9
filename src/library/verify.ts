/** Tests a user's protocol in a worker thread, for both the library and the command line. */
import { failureText, hintText, warningText } from '#app/plugins/test-failure.ts';
import { summariseCoverage } from '#checks/verify/coverage.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';
import { verifierInPlace } from '#hosts/own/in-place.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import { warningsOf } from '#hosts/own/syntax/warnings.ts';
import { verifyInWorkers } from '#hosts/own/verifier-pool.ts';
import { verifyInWorker, type VerifyListeners } from '#hosts/own/verifier.ts';
import type { VerifyRequest } from '#hosts/own/wire.ts';
import { shortName } from '#model/own-name.ts';
import type { OwnPlugin, TestResult } from '#model/own-tests.ts';
import { LANGUAGE } from './input.ts';
import type { VerifyResult } from './own-types.ts';
import { withFormat } from './result.ts';
import { linkOf } from './run.ts';
import { workerThread } from './thread.ts';

export type Report = VerifyResult['tests'][number];

interface Listeners extends Pick<VerifyListeners, 'onStart' | 'onProgress'> {
  /** The number of threads. The default is one. */
  readonly workers?: number;
  readonly stopsAtFailure?: boolean;
  readonly onReport?: (report: Report) => void;
}

/** Outside Node, the tests run in the calling thread. */
export function verifierThread(): WorkerLike {
  return globalThis.process?.versions?.node === undefined
    ? verifierInPlace()
    : workerThread('hosts/own/verify.worker.ts');
}

/** Rejects with a CodeError if the file cannot be loaded. */
export async function verifySource(
  request: VerifyRequest,
  { onReport, workers = 1, stopsAtFailure = false, ...listeners }: Listeners = {},
): Promise<VerifyResult> {
  const tests: Report[] = [];
  const results: TestResult[] = [];
  let reported = Promise.resolve();
  // This thread cannot be stopped, so it loads the file only after the worker has.
  const load = () => loadOwnPlugin(request.source);
  const options: VerifyListeners = {
    ...listeners,
    spawn: verifierThread,
    onResult(result) {
      results.push(result);
      reported = reported.then(async () => {
        tests.push(await reportOf(result, load));
        onReport?.(tests.at(-1)!);
      });
    },
  };
  await (workers === 1 && !stopsAtFailure
    ? verifyInWorker(request, options)
    : verifyInWorkers(request, workers, options, stopsAtFailure));
  await reported;
  const plugin = await load();
  const { protocol, description } = plugin;
  const failed = tests.filter(({ ok }) => !ok).length;
  const violated = [...new Set(tests.flatMap(({ property }) => property ?? []))];
  const counts = { ok: failed === 0, passed: tests.length - failed, failed };
  return {
    protocol: shortName(protocol.name),
    name: description.name,
    ...counts,
    violated,
    warnings: warningsOf(plugin),
    coverage: summariseCoverage(plugin, results),
    tests,
  };
}

async function reportOf(result: TestResult, load: () => Promise<OwnPlugin>): Promise<Report> {
  const { title, hint, failure } = result;
  const warning = warningText(result, LANGUAGE);
  if (failure === null)
    return {
      title,
      ok: true,
      reason: null,
      property: null,
      message: null,
      hint: null,
      warning,
      link: null,
      trace: null,
    };
  const plugin = await load();
  const { kind: reason, property, trace } = failure;
  const link = trace === null ? null : await linkOf(plugin, trace, failure.diagnosis?.deviation?.event);
  return {
    title,
    ok: false,
    reason,
    property,
    message: failureText(plugin, LANGUAGE, failure),
    hint: hintText(hint, failure, LANGUAGE),
    warning,
    link,
    trace: trace && withFormat(trace),
  };
}
