/** Runs random tests with faults, and shrinks the violations that they find. */
import { describeLimitedSettings, describeUnusedSettings } from '#app/play/diagnosis/overridden-settings.ts';
import { readShape } from '#app/tool-pages/explore/shape.ts';
import { notGuaranteedText } from '#app/narration/verdicts/outcome.ts';
import type { FoundViolation } from '#checks/fuzz/fuzzer.ts';
import { Run } from '#checks/fuzz/run.ts';
import { NODE_THREW } from '#checks/properties.ts';
import { shaped, type Shape } from '#checks/fuzz/shape.ts';
import { Shrink } from '#checks/fuzz/shrink.ts';
import type { Tally } from '#checks/fuzz/tally.ts';
import { searchResults } from '#checks/search-states.ts';
import { fuzzerInPlace } from '#hosts/fuzz/in-place.ts';
import { FuzzPool, shrinkInWorker, type FuzzProgress, type FuzzRange } from '#hosts/fuzz/pool.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';
import { scriptScheduler, clockScheduler } from '#kernel/schedule.ts';
import { splitPlan } from '#model/split-plan.ts';
import { inProductUnits } from '#model/typed-settings.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { exemptionOf } from '#model/property.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import { printPlan } from '#model/text.ts';
import { traceUntil, type Planned, type Trace } from '#model/trace.ts';
import { splitRemarks } from '#app/share/plan-remarks.ts';
import { asFinding } from '#app/share/shared.ts';
import { BadInput } from './bad-input.ts';
import { describeInexactInput } from './ignored-options.ts';
import { throwFirstLoadError, knownRules, LANGUAGE, strings } from './input.ts';
import { planWarningsOf } from './plan-warnings.ts';
import { replayRun } from './run.ts';
import { statesOf, withSearchError } from './states.ts';
import type { FuzzOptions, FuzzResult, PropertyStates } from './types.ts';

const RUNS = 200;
/** The number of seeds in which to look for a run that uses a setting. */
const SAMPLED_SEEDS = 200;

export async function fuzzProtocol(
  plugin: ProtocolPlugin,
  { off = [], runs = RUNS, from = 1, plan, ...parts }: FuzzOptions,
): Promise<FuzzResult> {
  knownRules(plugin, off);
  if (parts.faults?.length === 0) throw new BadInput(strings.noFaults);
  const spawn = () => fuzzerInPlace(async () => plugin);
  const { shape, example, loadErrors } = readShape(plugin, await plugin.randomTests(), {
    ...parts,
    settings: inProductUnits(plugin.protocol.settings, parts.settings),
    plan: plan === undefined ? undefined : splitRemarks(splitPlan(plan)).plan,
  });
  throwFirstLoadError(loadErrors);
  const seeds = { protocol: plugin.protocol.name, off, from, last: from + runs - 1 };
  const params = shape === null ? seeds : { ...seeds, shape };
  const progress = await runFuzzer(params, 1, Infinity, spawn);
  const { found, error, tally } = progress;
  const warnings = [
    ...describeInexactInput(plugin, { ...parts, plan }),
    ...(shape?.settings === undefined ? [] : describeLimitedSettings(plugin, example, LANGUAGE)),
    ...(await describeUnusedInTests(plugin, shape)),
    ...planWarningsOf(plugin, example),
    ...describeIdleLines(shape?.plan ?? [], tally),
  ];
  const counts = {
    notGuaranteed: notGuaranteedOf(plugin, tally),
    audit: tally.audit,
    ...(warnings.length > 0 && { warnings }),
  };
  if (error !== null) throw new Error(error);
  const examined = tally.runs;
  if (found !== null) {
    const trace = await shrinkViolation(found, plugin, spawn);
    const small = replayRun(
      { plugin, shared: asFinding(plugin, { trace, position: trace.length, checksum: null }) },
      found.verdict.property,
    );
    const { ok, reason, violation, steps, properties, propertyDetails, outcome } = small;
    const states = { properties, propertyDetails, outcome };
    return { ok, reason, violation, steps, trace: small.trace, examined, complete: false, ...states, ...counts };
  }
  return {
    ok: true,
    reason: 'passed',
    violation: null,
    steps: [],
    trace: null,
    examined,
    complete: true,
    ...fuzzedStates(plugin, progress),
    ...counts,
  };
}

/** Warnings about pinned settings that have no effect. The other settings vary by seed, so one run does not show that. */
export async function describeUnusedInTests(plugin: ProtocolPlugin, shape: Shape | null): Promise<readonly string[]> {
  if (shape?.settings === undefined) return [];
  const tests = shaped(plugin, await plugin.randomTests(), shape);
  const seeds = Array.from({ length: SAMPLED_SEEDS }, (_, index) => index + 1);
  return Object.keys(shape.settings).flatMap((key) => {
    const describe = (seed: number) => describeUnusedSettings(plugin, tests(seed, []).scenario, LANGUAGE, [key]);
    return seeds.every((seed) => describe(seed).length > 0) ? describe(1) : [];
  });
}

/** Warnings about the lines of the plan that did nothing in any run, or that no run reached. */
export function describeIdleLines(plan: readonly Planned[], { runs, planLines: effects }: Tally): readonly string[] {
  if (runs === 0) return [];
  const { idleInAllRuns, unreachedInAllRuns } = strings.ignored;
  const lines = plan.map((line) => printPlan([line]));
  const idle = effects.flatMap((effect, index) =>
    effect === 'effective' ? [] : [idleInAllRuns(lines[index]!, explainRefusal(effect, LANGUAGE))],
  );
  return effects.length < lines.length ? [...idle, unreachedInAllRuns(lines.slice(effects.length))] : idle;
}

/** The state of each property over all runs. */
export function fuzzedStates(plugin: ProtocolPlugin, { found, tally, fired, error }: FuzzProgress): PropertyStates {
  const results = searchResults(plugin, {
    violated: found === null ? [] : [found.verdict],
    unguaranteed: tally.unguaranteed,
    wasTried: (property) => fired.has(property),
    scenario: null,
  });
  return withSearchError(statesOf(plugin, results), error);
}

export function notGuaranteedOf(plugin: ProtocolPlugin, tally: Tally): FuzzResult['notGuaranteed'] {
  return {
    runs: tally.unguaranteedRuns,
    failures: tally.unguaranteed.map((one) => ({
      ...one,
      reason: notGuaranteedText(plugin, LANGUAGE, one.property, exemptionOf(one.cause)),
    })),
  };
}

/**
 * Runs the given seeds for at most `minutes`, or until `signal` aborts. `spawn` returns a worker, or a substitute that shares the caller's
 * thread.
 */
export function runFuzzer(
  range: FuzzRange,
  workers: number,
  minutes: number,
  spawn: () => WorkerLike,
  signal?: AbortSignal,
): Promise<FuzzProgress> {
  return new Promise((resolve) => {
    const pool = new FuzzPool(
      range,
      workers,
      (progress) => {
        if (progress.state === 'running' || progress.state === 'paused') return;
        clearTimeout(timer);
        resolve(progress);
      },
      spawn,
    );
    const timer = minutes === Infinity ? undefined : setTimeout(() => pool.stop(), minutes * 60_000);
    signal?.addEventListener('abort', () => pool.stop());
  });
}

/**
 * A run in which a node threw an error is returned unchanged, because there is no property to preserve. So is any run
 * once `signal` aborts.
 */
export async function shrinkViolation(
  { trace, verdict: { property } }: FoundViolation,
  { protocol }: ProtocolPlugin,
  spawn: () => WorkerLike,
  signal: AbortSignal = new AbortController().signal,
): Promise<Trace> {
  if (property === NODE_THREW) return trace;
  try {
    return await shrinkInWorker({ protocol: protocol.name, trace, property }, () => {}, signal, spawn);
  } catch (error) {
    if (signal.aborted) return trace;
    throw error;
  }
}

/**
 * Shrinks a run while preserving its violation of `wanted`, or of the first violated property if `wanted` is undefined.
 */
export async function shrinkRun(
  plugin: ProtocolPlugin,
  run: Trace,
  wanted: string | undefined,
): Promise<{ readonly property: string; readonly trace: Trace }> {
  if (plugin.protocol.attached !== undefined) throw new BadInput(strings.attachedShrink);
  const { property, trace } = broken(plugin, run, wanted);
  const shrinking = new Shrink(plugin, trace, property, { audit: (await plugin.randomTests()).audit });
  while (!shrinking.advance(Infinity));
  return { property, trace: shrinking.trace };
}

/** Truncates the run at the violation. Throws BadInput if the run violates no property, or only a different one. */
function broken(
  plugin: ProtocolPlugin,
  { scenario, script, length }: Trace,
  wanted: string | undefined,
): { readonly property: string; readonly trace: Trace } {
  const check = (properties?: readonly string[]) =>
    new Run(plugin, { scenario, until: Infinity }, scriptScheduler(script, clockScheduler(scenario)), new Set(), {
      most: length,
      ...(properties === undefined ? {} : { properties }),
    }).advance(Infinity)!.violation;
  const violation = check(wanted === undefined ? undefined : [wanted]);
  const first = violation ?? check();
  if (first === null) throw new BadInput(strings.nothingViolated);
  if (violation === null) throw new BadInput(strings.otherProperty(wanted!, first.property));
  return { property: violation.property, trace: traceUntil(scenario, script, violation.seq) };
}
