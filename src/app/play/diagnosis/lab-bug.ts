/** Finds out whether an old run fails because of a bug in the lab, by repeating its actions with the corrected code. */
import { carryOver } from '#app/play/repeat/carry-over.ts';
import type { Branch } from '#app/run/branch.ts';
import { replayInSlices } from '#app/run/replay-in-slices.ts';
import { items } from '#base/sequence.ts';
import { withUncorrected } from '#model/corrections.ts';
import { relevantCorrections } from '#model/relevant-corrections.ts';
import type { Trace } from '#model/trace.ts';
import { isOverLimit, LIMITS } from '#model/world.ts';
import { failuresOf, hasFailures, type Failures } from './failures.ts';

export interface PassingRerun {
  /** The correction whose absence explains the failure, or null if the rerun may have passed by luck. */
  readonly bug: { readonly name: string; readonly text: string } | null;
  /** The same actions with all corrections. */
  readonly corrected: Trace;
}

/** A corrected run continues this much longer, so that a failure that only comes a little later does not count as fixed. */
const GRACE_MS = 1_000;

/** Returns null if the run does not fail, if it also fails with the corrections, or if that cannot be told. */
export async function findPassingRerun(branch: Branch): Promise<PassingRerun | null> {
  const { scenario, origin, moments } = branch;
  const { uncorrected = [] } = scenario;
  const hasFilledNetwork = moments.some(({ losses }) => losses.some(isOverLimit));
  const relevant = relevantCorrections(uncorrected, scenario, hasFilledNetwork);
  if (relevant.length === 0 || origin !== undefined) return null;
  const failures = failuresOf(branch);
  if (!hasFailures(branch) || isExplainedByRule(branch, failures)) return null;
  const corrected = await passingRun(branch, failures, []);
  if (corrected === null) return null;
  // An irrelevant correction can still change the timing, which must not be the only reason why the run passes.
  const irrelevant = uncorrected.filter((name) => !relevant.includes(name));
  if (irrelevant.length > 0 && (await passingRun(branch, failures, irrelevant)) === null) return null;
  return { bug: await findBug(branch, failures), corrected };
}

/** A correction that adds a message changes all later latencies and losses, so a passing run alone proves nothing. */
async function findBug(branch: Branch, failures: Failures): Promise<PassingRerun['bug']> {
  const { uncorrected = [] } = branch.scenario;
  for (const [name, { text, protects = [] }] of Object.entries(branch.plugin.protocol.corrections ?? {})) {
    if (!uncorrected.includes(name) || !protects.some((property) => failures.violated.includes(property))) continue;
    const others = uncorrected.filter((other) => other !== name);
    if ((await passingRun(branch, failures, others)) !== null) return { name, text };
  }
  return null;
}

/** Without a rule, a violation is expected, and a correction that changes the timing may avoid it by luck. */
function isExplainedByRule({ plugin, scenario }: Branch, { violated }: Failures): boolean {
  return plugin.rules.some(
    ({ id, guards }) => scenario.off.includes(id) && guards.some((one) => violated.includes(one)),
  );
}

/** Repeats the branch's actions without these corrections. Returns null unless all are possible and the run passes. */
async function passingRun(from: Branch, before: Failures, uncorrected: readonly string[]): Promise<Trace | null> {
  const { plugin, scenario, moments } = from;
  const { trace, leftOut } = await carryOver(from, { plugin, scenario: withUncorrected(scenario, uncorrected) });
  if (leftOut.length > 0) return null;
  const endless = { trace: { ...trace, length: LIMITS.moments }, position: 0, checksum: null };
  const { branch } = await replayInSlices(plugin, endless, () => undefined, moments.at(-1)!.world.now + GRACE_MS);
  if (branch.moments.length <= trace.length || !passes(branch, before)) return null;
  // The reply that was wrong may now arrive a little later, and it is what the user wants to see.
  const requests = items(branch.histories.at(-1)!.operations).filter(({ invoked }) => invoked.seq <= trace.length);
  return {
    ...trace,
    length: requests.reduce((last, { returned }) => Math.max(last, returned?.seq ?? 0), trace.length),
  };
}

/** Only the worst kind of failure must be gone, because the correct result may be that a request fails. */
function passes(branch: Branch, before: Failures): boolean {
  const after = failuresOf(branch);
  if (after.violated.length > 0) return false;
  if (before.violated.length > 0) return true;
  if (before.excused.length > 0) return !before.excused.some((name) => after.excused.includes(name));
  const lastFailed = items(branch.histories.at(-1)!.operations).find(({ op }) => op === before.operations.at(-1));
  return lastFailed?.returned?.outcome === 'ok' && after.operations.every((op) => before.operations.includes(op));
}
