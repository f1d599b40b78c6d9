/** Goes from the run on screen to the load test page. */
import { loadPageOf } from './load-address.ts';
import type { Lab } from '#app/lab.ts';
import { canonical } from '#base/fingerprint.ts';
import { defaultWarmUp } from '#checks/measure/limits.ts';
import { capacityOf } from '#checks/measure/theory.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { DEFAULT_DURATION_MS, encodeLoadTest, repeatableActions } from './load-link.ts';
import { loadPage } from './load-store.ts';
import type { RunSpec } from './load-test.ts';

/** A run is measured for at least this long after the last line of its plan. */
const AFTER_PLAN_MS = 5_000;

const SHARE_OF_CAPACITY = 0.6;
const FALLBACK_RATE = 50;
const MAX_SUGGESTED_RATE = 1_000;

/** A scenario with only a few single requests gets a steady load that its servers can handle. */
function withLoad({ measurable }: ProtocolPlugin, scenario: Scenario): Scenario {
  const { rate, loop } = measurable!.load(scenario);
  if (rate > 0 || loop === 'closed') return scenario;
  const model = measurable!.queueModel(scenario);
  const steady = model === null ? FALLBACK_RATE : Math.ceil(capacityOf(model) * SHARE_OF_CAPACITY);
  return measurable!.atRate(scenario, Math.min(steady, MAX_SUGGESTED_RATE));
}

/**
 * Returns to the test that the run is a second of, or else measures the run's scenario. `withActions` adds the user's
 * faults and commands to the plan.
 */
export async function showLoadTest(lab: Lab, { withActions }: { readonly withActions: boolean }): Promise<void> {
  const { plugin, branch, branches } = lab.store.getState();
  const { scenario, origin } = withActions ? branch : branches[0]!;
  const actions = withActions ? repeatableActions(branch.script) : [];
  const wanted = {
    ...(origin === undefined ? withLoad(plugin, scenario) : scenario),
    plan: [...scenario.plan, ...actions].sort(([a], [b]) => a - b),
  };
  const type = loadPageOf(plugin.protocol.name);
  const { measured, query: current } = loadPage.getState();
  const indexOf = (other: Scenario) =>
    origin === undefined
      ? -1
      : (measured?.runs.findIndex(({ spec }) => canonical(spec.scenario) === canonical(other)) ?? -1);
  if (indexOf(wanted) >= 0) return lab.openDialog({ type, query: current });
  // New faults in the main run apply to its variants too.
  const rest = indexOf(branches[0]!.scenario) === 0 ? measured!.test : {};
  const duration = origin?.duration ?? Math.max(DEFAULT_DURATION_MS, (wanted.plan.at(-1)?.[0] ?? 0) + AFTER_PLAN_MS);
  const known = origin && measured?.runs.find((run) => run.spec.duration === duration);
  const spec = { scenario: wanted, duration, warmUp: known?.spec.warmUp ?? defaultWarmUp(plugin, wanted, duration) };
  lab.openDialog({ type, query: await encodeLoadTest(plugin, spec, rest) });
}

/** Opens a file that `store --save` wrote. */
export async function showSavedTest(lab: Lab, plugin: ProtocolPlugin, spec: RunSpec): Promise<void> {
  lab.openDialog({ type: loadPageOf(plugin.protocol.name), query: await encodeLoadTest(plugin, spec) });
}
