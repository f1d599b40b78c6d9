/** Plays a scenario as an app branch for the given number of events, or until it ends. */
import { extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { checkLatestResponse } from '#checks/sequential.ts';
import { apply } from '#kernel/kernel.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';

export function scenarioBranch(plugin: ProtocolPlugin, scenarioId: string, events: number): Branch {
  const { scenario } = plugin.scenarios.find(({ id }) => id === scenarioId)!;
  const branch = firstBranch(plugin, scenario);
  while (branch.moments.length <= events) {
    const { world } = branch.moments.at(-1)!;
    const next = clockScheduler(scenario)(world);
    if (next === null) break;
    extend(branch, apply(plugin.protocol, scenario, world, next[1], next[0]));
    checkLatestResponse(branch);
  }
  return branch;
}
