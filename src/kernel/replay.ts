/** Replays traces. The same trace produces the same moments on every machine and in every host. */
import { canonical } from '#base/fingerprint.ts';
import { fmix32 } from '#base/prng.ts';
import type { Protocol } from '#model/protocol.ts';
import type { Scenario, Trace } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';
import { initialWorld } from './initial-world.ts';
import { apply, initialMoment } from './kernel.ts';
import { scriptScheduler, clockScheduler, type Scheduler } from './schedule.ts';

/** Yields the moments in order, starting with the initial one. Stops at `length`, or when nothing more can happen. */
export function* play<S, M, D>(
  protocol: Protocol<S, M, D>,
  scenario: Scenario,
  scheduler: Scheduler,
  length: number,
  start?: World<S, M, D>,
): Generator<Moment<S, M, D>> {
  let moment = initialMoment(start ?? initialWorld(protocol, scenario));
  yield moment;
  while (moment.world.seq < length) {
    const next = scheduler(moment.world);
    if (next === null) return;
    moment = apply(protocol, scenario, moment.world, next[1], next[0]);
    yield moment;
  }
}

/** Returns all moments of a trace. Throws if the script contains a choice that the world does not permit. */
export function replay<S, M, D>(protocol: Protocol<S, M, D>, trace: Trace): readonly Moment<S, M, D>[] {
  const { scenario, script, length } = trace;
  return [...play(protocol, scenario, scriptScheduler(script, clockScheduler(scenario)), length)];
}

/**
 * Eight hex digits that almost certainly differ between different runs. A saved run stores its checksum to detect a
 * replay that diverges.
 */
export function checksum(world: World): string {
  const text = canonical(world);
  let hash = text.length;
  for (let i = 0; i < text.length; i++) hash = fmix32(hash ^ text.charCodeAt(i) ^ (i << 16));
  return hash.toString(16).padStart(8, '0');
}
