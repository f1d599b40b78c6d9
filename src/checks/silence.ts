/** Lets deadlines expire after the last event of a run. This adds no event, so the run itself stays the same. */
import { countWhile } from '#base/binary-search.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { checkDeadlines, type CheckState, type Verdict } from './properties.ts';

/** Stands in for a silence that never ends. No setting makes a deadline this long. */
const LONGEST_SILENCE_MS: Millis = 1_000_000_000;

/**
 * Lets time pass from `world` to `until`, or to the next scheduled event if that comes first. Each failure that this adds
 * belongs to the last event, and describes the first millisecond after its deadline.
 */
export function checkSilence(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  checkState: CheckState,
  world: World,
  until: Millis = Infinity,
): CheckState {
  if (until <= world.now || plugin.properties.every((property) => property.meetsDeadline === undefined))
    return checkState;
  const end = Math.min(until, clockScheduler(scenario)(world)?.[0] ?? world.now + LONGEST_SILENCE_MS);
  const checkAt = (state: CheckState, now: Millis): CheckState => checkDeadlines(plugin, state, { ...world, now });
  const failures = ({ violated, excused }: CheckState): number => violated.length + excused.length;
  let state = checkState;
  while (end > world.now && failures(checkAt(state, end)) > failures(state)) {
    const known = state;
    const isInTime = (passed: Millis): boolean => failures(checkAt(known, world.now + passed)) === failures(known);
    const expiredAt = world.now + countWhile(Math.ceil(end - world.now), isInTime);
    const next = checkAt(known, expiredAt);
    const dated = (verdict: Verdict): Verdict => ({ ...verdict, expiredAt });
    state = {
      ...next,
      violated: next.violated.map((one) => (known.violated.includes(one) ? one : dated(one))),
      excused: next.excused.map((one) => (known.excused.includes(one) ? one : { ...one, failure: dated(one.failure) })),
    };
  }
  return state;
}
