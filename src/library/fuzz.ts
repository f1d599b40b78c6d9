/** Random runs with faults, and violations shortened. */
import { readShape } from '#app/explore/shape.ts';
import type { FoundViolation } from '#checks/fuzz/fuzzer.ts';
import { Run, NODE_THREW } from '#checks/fuzz/run.ts';
import { Shrink } from '#checks/fuzz/shrink.ts';
import { fuzzerInPlace } from '#hosts/fuzz/in-place.ts';
import { FuzzPool, shrinkInWorker, type FuzzProgress, type FuzzTerms } from '#hosts/fuzz/pool.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';
import { scriptScheduler, clockScheduler } from '#kernel/schedule.ts';
import type { Exhibit } from '#model/plugin.ts';
import { traceUntil, type Trace } from '#model/trace.ts';
import { BadInput } from './bad-input.ts';
import { throwFirstFlaw, knownRules, words } from './input.ts';
import { lawsOf } from './result.ts';
import { replayRun } from './run.ts';
import type { FuzzOptions, Result } from './types.ts';

const RUNS = 200;

export async function fuzzProtocol(
  exhibit: Exhibit,
  { off = [], runs = RUNS, from = 1, plan, ...parts }: FuzzOptions,
): Promise<Result> {
  knownRules(exhibit, off);
  const spawn = () => fuzzerInPlace(async () => exhibit);
  const { shape, flaws } = readShape(exhibit, await exhibit.randomTests(), { ...parts, plan: plan?.split(/\r?\n/) });
  throwFirstFlaw(flaws);
  const seeds = { protocol: exhibit.protocol.name, off, from, last: from + runs - 1 };
  const terms = shape === null ? seeds : { ...seeds, shape };
  const { state, found, failures, tally, fired } = await runFuzzer(terms, 1, Infinity, spawn);
  if (state === 'failed') throw new Error(failures.join('; '));
  const examined = tally.runs;
  if (found !== null) {
    const trace = await shrinkViolation(found, exhibit, spawn);
    const small = replayRun({ exhibit, shared: { trace, position: trace.length, checksum: null } });
    const { ok, reason, violation, steps, laws, nothingToJudge } = small;
    return { ok, reason, violation, steps, trace, examined, complete: false, laws, nothingToJudge };
  }
  return {
    ok: true,
    reason: 'passed',
    violation: null,
    steps: [],
    trace: null,
    examined,
    complete: true,
    laws: lawsOf(exhibit, []),
    nothingToJudge: exhibit.laws
      .filter(({ kind, name }) => kind === 'always' && !fired.has(name))
      .map(({ name }) => name),
  };
}

/** Plays the runs of these seeds, for so many minutes at most. `spawn`: a worker, or what takes turns with the caller. */
export function runFuzzer(
  terms: FuzzTerms,
  workers: number,
  minutes: number,
  spawn: () => WorkerLike,
): Promise<FuzzProgress> {
  return new Promise((resolve) => {
    const pool = new FuzzPool(
      terms,
      workers,
      (progress) => {
        if (progress.state === 'running' || progress.state === 'paused') return;
        clearTimeout(timer);
        resolve(progress);
      },
      spawn,
    );
    const timer = minutes === Infinity ? undefined : setTimeout(() => pool.stop(), minutes * 60_000);
  });
}

/** Of a node whose code threw there is no law to keep to. */
export function shrinkViolation(
  { trace, verdict: { law } }: FoundViolation,
  { protocol }: Exhibit,
  spawn: () => WorkerLike,
): Promise<Trace> {
  if (law === NODE_THREW) return Promise.resolve(trace);
  return shrinkInWorker({ protocol: protocol.name, trace, law }, () => {}, new AbortController().signal, spawn);
}

/** The run up to where it breaks the law (or the first that it breaks), with less of everything. */
export function shortenRun(
  exhibit: Exhibit,
  run: Trace,
  wanted: string | undefined,
): { readonly law: string; readonly trace: Trace } {
  if (exhibit.protocol.attached !== undefined) throw new BadInput(words.attachedShrink);
  const { law, trace } = broken(exhibit, run, wanted);
  const shrinking = new Shrink(exhibit, trace, law);
  while (!shrinking.advance(Infinity));
  return { law, trace: shrinking.trace };
}

/** BadInput says that it breaks nothing, or what it breaks instead. */
function broken(
  exhibit: Exhibit,
  { scenario, script, length }: Trace,
  wanted: string | undefined,
): { readonly law: string; readonly trace: Trace } {
  const judge = (laws?: readonly string[]) =>
    new Run(exhibit, { scenario, until: Infinity }, scriptScheduler(script, clockScheduler(scenario)), new Set(), {
      most: length,
      ...(laws === undefined ? {} : { laws }),
    }).advance(Infinity)!.violation;
  const violation = judge(wanted === undefined ? undefined : [wanted]);
  const first = violation ?? judge();
  if (first === null) throw new BadInput(words.nothingBroken);
  if (violation === null) throw new BadInput(words.otherLaw(wanted!, first.law));
  return { law: violation.law, trace: traceUntil(scenario, script, violation.seq) };
}
