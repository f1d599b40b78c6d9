/** The operations of a branch that a timeout has ended. */
import { TimeoutLog, type Timeout } from '#checks/timeouts.ts';
import type { Moment } from '#model/world.ts';
import type { Branch } from './branch.ts';

const known = new WeakMap<readonly Moment[], { length: number; readonly log: TimeoutLog }>();

/** Returns a branch's timeouts up to a moment. */
export function timeoutsAt({ moments, plugin, scenario }: Branch, seq: number): readonly Timeout[] {
  const found = known.get(moments) ?? { length: 0, log: new TimeoutLog(plugin.protocol, scenario) };
  known.set(moments, found);
  for (; found.length <= seq; found.length += 1) found.log.add(moments[found.length]!);
  return found.log.timeouts.filter((timeout) => timeout.seq <= seq);
}
