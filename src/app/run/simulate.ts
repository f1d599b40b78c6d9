/**
 * Computes a run's events on the current thread, without its workers or a screen. The other folders of `app` simulate
 * through this file, and the linter keeps them from calling the kernel's `apply`.
 */
import { apply } from '#kernel/kernel.ts';
import { clockScheduler, clockSchedulerUntil, type Next, type Scheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { LIMITS, type Moment, type World } from '#model/world.ts';
import { extend, type Branch } from './branch.ts';

interface Simulated {
  readonly plugin: Pick<ProtocolPlugin, 'protocol'>;
  readonly scenario: Scenario;
}

/** The number of events after which `momentsAfter` stops. */
export const MAX_EVENTS_AHEAD = 3_000;

export function nextMoment({ plugin, scenario }: Simulated, world: World, [at, choice]: Next): Moment {
  return apply(plugin.protocol, scenario, world, choice, at);
}

/** Yields the events that follow `start`, until the scheduler has no more. No properties are checked. */
export function* simulate(
  run: Simulated,
  start: World,
  scheduler: Scheduler = clockScheduler(run.scenario),
): Generator<Moment, void> {
  for (let world = start, next = scheduler(world); next !== null; next = scheduler(world)) {
    const moment = nextMoment(run, world, next);
    yield moment;
    world = moment.world;
  }
}

/** Yields the branch's events after `seq`, and then those that follow if the user does nothing. The branch does not grow. */
export function* momentsAfter(branch: Branch, seq: number): Generator<Moment, void> {
  const clock = clockScheduler(branch.scenario);
  const last = Math.min(seq + MAX_EVENTS_AHEAD, LIMITS.moments - 1);
  for (let { world } = branch.moments[seq]!; world.seq < last;) {
    let moment = branch.moments[world.seq + 1];
    if (moment === undefined) {
      const next = clock(world);
      if (next === null) return;
      moment = nextMoment(branch, world, next);
    }
    yield moment;
    world = moment.world;
  }
}

/** Appends one event to the branch and checks it. */
export function playEvent(branch: Branch, next: Next): void {
  extend(branch, nextMoment(branch, branch.moments.at(-1)!.world, next));
}

/** Appends a manual choice to the branch and to its script. */
export function playAction(branch: Branch, [at, choice]: Next): void {
  branch.script.push([branch.moments.length - 1, at, choice]);
  playEvent(branch, [at, choice]);
}

/** Extends the branch in place up to a virtual time, or to event `last` if that comes first. */
export function playOn(branch: Branch, until: Millis, last = Infinity): Branch {
  const scheduler = clockSchedulerUntil(branch.scenario, until);
  while (branch.moments.length <= last) {
    const next = scheduler(branch.moments.at(-1)!.world);
    if (next === null) break;
    playEvent(branch, next);
  }
  return branch;
}
