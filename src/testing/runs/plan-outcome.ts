/** Runs a plan as the `run` command does, and returns its verdicts. */
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { explain } from '#app/share/strings/strings.ts';
import { NODE_THREW } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { RunRecord } from '#library/record.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';

/** `plan` has a semicolon between its lines. The run continues for a second after the last one. */
export function planOutcome(plugin: ProtocolPlugin, plan: string, parts: ScenarioParts = {}) {
  const { scenario, loadErrors } = assemble(plugin, { plan: plan.split(/;\s*/), ...parts });
  if (loadErrors.length > 0) throw new Error(explain(loadErrors[0]!, 'en'));
  const record = new RunRecord(plugin, scenario);
  const scheduler = clockSchedulerUntil(scenario, scenario.plan.at(-1)![0] + 1_000);
  for (const moment of play(plugin.protocol, scenario, scheduler, 20_000)) record.add(moment);
  const { states, lostWrites, violated } = record.verdicts();
  const error = violated.find(({ property }) => property === NODE_THREW)?.params['error'];
  return { ...states, lostWrites, error, record };
}
