/**
 * The scheduler of random tests. It follows the clock, but occasionally crashes a node in the middle of a step. The
 * plan's restarts bring the node back.
 */
import { Rng } from '#base/rng.ts';
import { clockScheduler, type Scheduler } from '#kernel/schedule.ts';
import type { RandomTest } from '#model/random-test.ts';
import { serversIn } from '#model/servers.ts';
import type { Scripted } from '#model/trace.ts';
import { endsOf } from '#model/world.ts';

/** Each interrupted step is appended to `script`, so that the run replays without the random number generator. */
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
    if (!serversIn(world, scenario).includes(node)) return next;
    const tear = { ...choice, cut: rng.below(5), lose: rng.below(3) };
    // An overdue step has a time in the past, but the times in a script must never decrease.
    script.push([world.seq, Math.max(at, script.at(-1)?.[1] ?? 0), tear]);
    return [at, tear];
  };
}
