/** Tells runs in rounds, for the tests of stories. */
import { tellRun, type ToldRun } from '#app/narration/rounds/tell-run.ts';
import { transcriptOf } from '#app/narration/rounds/transcript.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import type { Scenario } from '#model/trace.ts';
import { LIMITS, type Moment } from '#model/world.ts';

/** The moments are by event number, so `moments[round.to].world` is the world that a round's sentence describes. */
export type Told = ToldRun & { readonly moments: readonly Moment[] };

export async function tell(plugin: ProtocolPlugin, scenario: Scenario, until: Millis): Promise<Told> {
  const moments = [...play(plugin.protocol, scenario, clockSchedulerUntil(scenario, until), LIMITS.moments)];
  const told = await tellRun(plugin, { version: 1, scenario, script: [], length: moments.length - 1 }, 'en');
  return Object.assign(told, { moments });
}

export async function tellScenario(plugin: ProtocolPlugin, name: string): Promise<Told> {
  const { scenario, until } = presetNamed(plugin, name)!;
  return tell(plugin, scenario, until);
}

/** What `run --rounds` prints for a built-in scenario. */
export async function scenarioTranscript(plugin: ProtocolPlugin, name: string): Promise<string> {
  return transcriptOf(await tellScenario(plugin, name), 'en');
}

/** The nodes that a phrase names: ['n1', 'n2'] for 'n1 and n2'. */
export function nodesIn(phrase: string): readonly string[] {
  return phrase.match(/\b[nc]\d\b/g) ?? [];
}
