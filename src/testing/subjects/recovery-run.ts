/** Runs a plan on the recovery protocol, and returns what `run --json` would report. */
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { explain } from '#app/share/strings/strings.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { RunRecord } from '#library/record.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import recovery from '#protocols/recovery/index.ts';

interface Figures {
  readonly rpoMs: number | null;
  readonly rtoMs: number | null;
}

interface Measured extends Figures {
  readonly unrestorableWrites: readonly string[];
  readonly recoveries: readonly (Figures & {
    readonly result: string;
    readonly problem: string | null;
    readonly rows: object | null;
    readonly timeline: number | null;
  })[];
  readonly backups: readonly object[];
  readonly segments: readonly { readonly number: number }[];
  readonly rejectedCommands: readonly { readonly why: string }[];
}

export function runScenario(scenario: Scenario, until: number, plugin: ProtocolPlugin = recovery) {
  const record = new RunRecord(plugin, scenario);
  for (const moment of play(plugin.protocol, scenario, clockSchedulerUntil(scenario, until), 20_000))
    record.add(moment);
  const measurements = record.report().measurements as unknown as Measured;
  const { states, lostWrites } = record.verdicts();
  return { measurements, lostWrites, servers: record.servers(), ...states };
}

/** Five servers, and messages that take 10 ms. The run continues for a second after the plan. Throws if it is invalid. */
export function runPlan(
  plan: readonly string[],
  settings: ScenarioParts['settings'] = {},
  { plugin = recovery, ...parts }: ScenarioParts & { readonly plugin?: ProtocolPlugin } = {},
) {
  const { scenario, loadErrors } = assemble(plugin, { plan, settings, network: { latency: [10, 10] }, ...parts });
  if (loadErrors.length > 0) throw new Error(explain(loadErrors[0]!, 'en'));
  return runScenario(scenario, scenario.plan.at(-1)![0] + 1_000, plugin);
}
