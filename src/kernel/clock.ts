/**
 * A node's local clock, which can run fast or slow and can jump. Timers are set in local time and stored in virtual
 * time, so changing the rate reschedules running timers.
 */
import type { Millis } from '#model/protocol.ts';
import { localTime, type Clock, type NodeRecord, type Timer } from '#model/world.ts';

export const TRUE_CLOCK: Clock = { rate: 1, at: 0, reading: 0 };

/** What the node's clock shows at virtual time `now`. */
export function clockReading(clock: Clock, now: Millis): Millis {
  return clock === TRUE_CLOCK ? now : localTime(clock, now);
}

/** The virtual milliseconds that pass while the clock advances by `interval`, and at least 1. */
export function virtualInterval(clock: Clock, interval: Millis): Millis {
  return clock.rate === 1 ? interval : Math.max(1, Math.round(interval / clock.rate));
}

/**
 * Returns the record with a new clock rate or reading. A jump does not affect timers, because they use a monotonic
 * clock.
 */
export function withClock<R extends NodeRecord>(
  record: R,
  now: Millis,
  { rate = record.clock.rate, jump = 0 }: { readonly rate?: number; readonly jump?: Millis },
): R {
  const clock: Clock = { rate, at: now, reading: clockReading(record.clock, now) + jump };
  const stretch = record.clock.rate / rate;
  const timers = Object.fromEntries(
    Object.entries(record.timers).map(([name, { set, due }]): [string, Timer] => [
      name,
      { set, due: Math.max(now, Math.round(now + (due - now) * stretch)) },
    ]),
  );
  return { ...record, clock, timers };
}
