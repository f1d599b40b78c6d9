/** Runs seeded random tests in workers. Another worker shrinks any violation immediately. */
import { FuzzPool, shrinkInWorker, type FuzzProgress } from '#hosts/fuzz/pool.ts';
import type { FoundViolation } from '#checks/fuzz/fuzzer.ts';
import { choicesOf, type Trace } from '#model/trace.ts';
import type { Finding, Job, SearchRequest, RunningSearch } from './job.ts';
import { Rate } from './rate.ts';

export function startFuzzing(
  { protocol, off, seed, workers, shape }: Extract<SearchRequest, { readonly kind: 'fuzz' }>,
  update: (change: Partial<Job>) => void,
): RunningSearch {
  const shrinking = new AbortController();
  const pace = new Rate();
  let reported = false;
  const changed = (progress: FuzzProgress): void => {
    const {
      tally: { runs, events, millis, unguaranteed, audit },
      worked,
      fired,
      found,
      error,
      state,
    } = progress;
    update({
      figures: { kind: 'fuzz', runs, events, simulated: millis, audit },
      seconds: worked / 1000,
      perSecond: pace.at(events, worked),
      coverage: Object.fromEntries([...fired].map((note) => [note, 1])),
      cases: Object.fromEntries([...fired].map((property) => [property, true])),
      sighted: [...fired],
      unguaranteed,
    });
    if (state === 'failed') update({ status: 'failed', why: error });
    if (state !== 'found' || found === null || reported) return;
    reported = true;
    shrink(protocol, found, update, shrinking.signal);
  };
  const pool = new FuzzPool(
    { protocol, off, from: seed, last: null, ...(shape === null ? {} : { shape }) },
    workers,
    changed,
  );
  return {
    pause: () => pool.pause(),
    resume: () => pool.resume(),
    stop: () => {
      pool.stop();
      shrinking.abort();
    },
  };
}

function shrink(
  protocol: string,
  { seed, verdict: { property, params }, trace }: FoundViolation,
  update: (change: Partial<Job>) => void,
  signal: AbortSignal,
): void {
  const finding = (run: Trace, busy: boolean): Finding => ({
    property,
    params,
    trace: run,
    events: run.length,
    choices: choicesOf(run),
    shrinking: busy,
    seed,
  });
  let shrunkParams = params;
  update({ finding: finding(trace, true) });
  shrinkInWorker(
    { protocol, trace, property },
    ({ events, choices, params: latest }) => {
      shrunkParams = latest ?? params;
      update({ finding: { ...finding(trace, true), events, choices } });
    },
    signal,
  ).then(
    (small) => update({ status: 'done', finding: { ...finding(small, false), params: shrunkParams } }),
    // Report the violation even if shrinking was stopped or failed.
    () => update({ status: 'done', finding: { ...finding(trace, false), isUnshrunk: true } }),
  );
}
