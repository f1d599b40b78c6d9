/** Runs a scenario and checks it up to the first violation. */
import { checkMoment, initialCheckState, type CheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, type Scheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';

export interface CheckResult extends CheckState {
  readonly world: World;
  readonly moments: number;
  /** The event at which a property was first violated, if any. */
  readonly violatedAt: Moment | null;
}

/** Plays and checks until a property is violated, nothing more can happen, or a limit is reached. */
export function runAndCheck(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  until: Millis,
  scheduler: Scheduler = clockScheduler(scenario),
  stop: (checkState: CheckState) => boolean = (now) => now.violated.length > 0,
): CheckResult {
  let verdict = initialCheckState(plugin, scenario);
  let was: World | null = null;
  let moments = 0;
  for (const moment of play(plugin.protocol, scenario, scheduler, LIMIT)) {
    if (moment.world.now > until) break;
    if (was !== null) verdict = checkMoment(plugin, verdict, moment, was);
    was = moment.world;
    moments += 1;
    if (stop(verdict)) return { ...verdict, world: was, moments, violatedAt: moment };
  }
  return { ...verdict, world: was!, moments, violatedAt: null };
}

const LIMIT = 200_000;

/** The errors of nodes that crashed because their own code threw. */
export function errorsIn({ nodes }: World): readonly string[] {
  return Object.entries(nodes).flatMap(([id, { error }]) => (error === null ? [] : [`${id}: ${error}`]));
}
