/** Builds the scenario of an experiment for one lock service. */
import { momentsOf } from '#app/tool-pages/experiments/suite.ts';
import { varied } from '#app/learn/guide/variation.ts';
import { leaderOf } from '#kernel/plan.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Experiment, LockService } from './experiments.ts';

/** A time after the first election and before any experiment begins. */
const SETTLED = 400;

/** Uses the cluster of the service's first scenario, whose last server is the resource. */
export function scenarioOf(plugin: ProtocolPlugin, { plan, clients = 2, off = [], changes }: Experiment): Scenario {
  const idle: Scenario = {
    ...plugin.scenarios[0]!.scenario,
    clients: Array.from({ length: clients }, (_, i) => `c${i + 1}`),
    off: off.filter((rule) => plugin.rules.some(({ id }) => id === rule)),
    plan: [],
  };
  const { world } = [...momentsOf(plugin, idle, SETTLED)].at(-1)!;
  const links = idle.servers.slice(0, -1).map((server) => `c1-${server}`);
  const lines = plan
    .replaceAll('{server}', leaderOf(plugin.protocol, world) ?? 'n3')
    .replaceAll('{links}', links.join());
  const scenario = { ...idle, plan: parsePlan(lines) };
  const variation = changes?.[scenario.protocol as LockService];
  return variation === undefined ? scenario : varied(scenario, variation);
}
