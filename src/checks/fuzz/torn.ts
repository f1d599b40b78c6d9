/** A random test's scheduler: the clock, but every so often a step is torn and its node goes down; the plan's restarts bring it back. */
import { Rng } from '#base/rng.ts';
import { clockScheduler, type Scheduler } from '#kernel/schedule.ts';
import type { RandomTest } from '#model/random-test.ts';
import type { Scripted } from '#model/trace.ts';
import { endsOf } from '#model/world.ts';

/** `script`: each torn step is added to it, so that the run can be had again without the dice. */
export function withTornSteps(
  { scenario, tears, tearsFrom = -1, tearsUntil = Infinity }: RandomTest,
  script: Scripted[] = [],
): Scheduler {
  const clock = clockScheduler(scenario);
  if (tears === 0) return clock;
  const rng = new Rng(scenario.seed ^ 0x7ea4);
  return (world) => {
    const next = clock(world);
    if (next === null || world.now <= tearsFrom || world.now >= tearsUntil || !rng.once(tears)) return next;
    const [at, choice] = next;
    if (choice.type !== 'deliver' && choice.type !== 'fire') return next;
    const node = choice.type === 'deliver' ? endsOf(choice.packet)[1] : choice.node;
    if (!scenario.servers.includes(node)) return next;
    const tear = { ...choice, cut: rng.below(5), lose: rng.below(3) };
    // What is overdue has a time that is past, and the times of a script never decrease.
    script.push([world.seq, Math.max(at, script.at(-1)?.[1] ?? 0), tear]);
    return [at, tear];
  };
}
