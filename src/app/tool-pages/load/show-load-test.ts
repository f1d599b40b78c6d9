/** Goes from the run on screen to the load test page. */
import { loadPageOf } from './load-address.ts';
import type { Lab } from '#app/lab.ts';
import { canonical } from '#base/fingerprint.ts';
import { defaultWarmUp } from '#checks/measure/limits.ts';
import { capacityOf } from '#checks/measure/theory.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { DEFAULT_DURATION_MS, encodeLoadTest, repeatableActions } from './load-link.ts';
import { loadPage } from './load-store.ts';
import type { RunSpec } from './load-test.ts';

/** A run is measured for at least this long after the last line of its plan. */
const AFTER_PLAN_MS = 5_000;

const SHARE_OF_CAPACITY = 0.6;
const FALLBACK_RATE = 50;
const MAX_SUGGESTED_RATE = 1_000;

/**
 * Adds the user's actions to the plan. A scenario with only a few single requests gets a steady load that its servers can
 * handle. If the user has started a steady load instead, that one becomes the rate in the settings.
 */
export function withLoad(plugin: ProtocolPlugin, scenario: Scenario, actions: readonly Planned[]): Scenario {
  const measurable = plugin.measurable!;
  const hasLoad = (one: Scenario): boolean => measurable.load(one).rate > 0 || measurable.load(one).loop === 'closed';
  const atRate = (rate: number, lines: readonly Planned[]): Scenario =>
    withLines({ ...measurable.atRate(scenario, rate), plan: scenario.plan }, lines);
  const played = withLines(scenario, actions);
  if (hasLoad(scenario)) return played;
  if (!hasLoad(played)) {
    const model = measurable.queueModel(scenario);
    const rate = model === null ? FALLBACK_RATE : Math.ceil(capacityOf(model) * SHARE_OF_CAPACITY);
    return atRate(Math.min(rate, MAX_SUGGESTED_RATE), actions);
  }
  const rateOf = ([, choice]: Planned): number => {
    const { rate, loop, varies } = measurable.load({ ...scenario, plan: [[0, choice]] });
    return loop === 'open' && !varies ? rate : 0;
  };
  const total = actions.reduce((sum, line) => sum + rateOf(line), 0);
  const steady = atRate(
    total,
    actions.filter((line) => rateOf(line) === 0),
  );
  // A load that was stopped or changed later is not steady, so it stays in the plan.
  const isSteady = total > 0 && total === measurable.load(played).rate && !measurable.load(steady).varies;
  return isSteady ? steady : played;
}

function withLines(scenario: Scenario, lines: readonly Planned[]): Scenario {
  return { ...scenario, plan: [...scenario.plan, ...lines].sort(([a], [b]) => a - b) };
}

/**
 * Returns to the test that the run is a second of, or else measures the run's scenario. `withActions` adds the user's
 * faults and commands to the plan.
 */
export async function showLoadTest(lab: Lab, { withActions }: { readonly withActions: boolean }): Promise<void> {
  const { plugin, branch, branches } = lab.store.getState();
  const { scenario, origin } = withActions ? branch : branches[0]!;
  const actions = withActions ? repeatableActions(branch.script) : [];
  const wanted = origin === undefined ? withLoad(plugin, scenario, actions) : withLines(scenario, actions);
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
