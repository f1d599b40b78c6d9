/** A scenario played on a branch, as the page would hold it. */
import { extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { checkLatestResponse } from '#checks/sequential.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import { presetOf } from './scenario-run.ts';

export function playedBranch(
  plugin: ProtocolPlugin,
  id: string,
  { until, ...changes }: Partial<Scenario> & { readonly until?: Millis } = {},
): Branch {
  const preset = presetOf(plugin, id);
  const scenario = { ...preset.scenario, ...changes };
  const branch = firstBranch(plugin, scenario);
  for (const moment of play(
    plugin.protocol,
    scenario,
    clockSchedulerUntil(scenario, until ?? preset.until),
    LIMITS.moments,
    branch.moments[0]!.world,
  )) {
    if (moment.world.seq > 0) extend(branch, moment);
    checkLatestResponse(branch);
  }
  return branch;
}
