/**
 * The speed of a guided run: fast while idle, and slow while messages are in flight. The upcoming events set the speed,
 * rather than the guide's author, so that any scenario, seed or user action is easy to follow.
 */
import { countWords } from '#base/prose.ts';
import type { Stop } from '#model/guide.ts';
import type { Millis } from '#model/protocol.ts';
import type { Arrival } from './look-ahead.ts';

/** In virtual ms per real ms. At this speed, a 15 ms message is in flight for about a second. */
export const MESSAGE_SPEED = 0.0145;
/** How long to wait for a task's stops, in virtual ms. */
export const STOP_TIMEOUT_MS = 6_000;
/** The delay for a caption that would otherwise appear too early, in real ms. */
export const LATE_DELAY_MS = 2_500;
/** The maximum time spent showing messages between two stops, in real ms. */
const LONGEST_WALK_MS = 6_000;
/** The default idle time before a stop, in real seconds. */
const SILENCE = 1.5;
/** If there are more events than this, the first are computed without being drawn. */
const MANY = 200;
/** The maximum time at a stop, in real ms. Slower readers can pause. */
const LONGEST_STAND_MS = 10_000;
/** When events are skipped, only the last real second before the stop is drawn. */
export const LAST = MESSAGE_SPEED * 1_000;
/** The number of events that can be drawn within a few seconds. */
const DRAWN = 100;

/** Speeds are in virtual ms per real ms. Events before virtual time `from` are not drawn. */
export interface Pace {
  readonly from: Millis;
  readonly busy: number;
  readonly quiet: number;
  /** From this virtual time on, the run plays at message speed regardless of the other speeds. */
  readonly slow: Millis;
}

/** `first` is true if the stop ends the set-up, so the run starts there. */
export function paceTo({ at, way }: Arrival, { wait, within }: Stop, first: boolean): Pace {
  if (first) return { from: at, busy: MESSAGE_SPEED, quiet: MESSAGE_SPEED, slow: Infinity };
  if (within !== undefined) return paceWithin(at, way, within);
  const skips = way.events > MANY;
  const drawn = skips ? Math.min(LAST, way.busy + way.quiet) : Infinity;
  const [busy, quiet] = [Math.min(way.busy, drawn), Math.min(way.quiet, drawn)];
  return {
    slow: Infinity,
    from: skips ? at - drawn : -Infinity,
    busy: Math.max(MESSAGE_SPEED, busy / LONGEST_WALK_MS),
    quiet: Math.max(MESSAGE_SPEED, quiet / ((wait ?? SILENCE) * 1_000)),
  };
}

/** Uses a single speed that fits the time limit. If there are too many events, only the last ones are drawn. */
function paceWithin(at: Millis, { events, busy, quiet }: Arrival['way'], within: number): Pace {
  const drawn = (busy + quiet) * Math.min(1, DRAWN / events);
  const speed = Math.max(MESSAGE_SPEED, (drawn - LAST) / ((within - 1) * 1_000));
  return { from: events > DRAWN ? at - drawn : -Infinity, busy: speed, quiet: speed, slow: at - LAST };
}

/** Returns how long it takes to reach a stop, in real ms. */
export function durationOf({ at, way }: Arrival, pace: Pace): number {
  if (pace.slow < Infinity) {
    const whole = Math.min(way.busy + way.quiet, at - pace.from);
    return Math.max(0, whole - LAST) / pace.busy + Math.min(whole, LAST) / MESSAGE_SPEED;
  }
  const drawn = pace.from === -Infinity ? Infinity : LAST;
  return Math.min(way.busy / pace.busy + way.quiet / pace.quiet, drawn / MESSAGE_SPEED);
}

/**
 * Returns the reading time in real ms. The `last` caption gets longer, because the others stay visible while the run
 * continues.
 */
export function readingTime(text: string, last = false): number {
  return 1_000 + (last ? 400 : 240) * countWords(text); // "x = 1" counts as one word, because its spaces are non-breaking.
}

/**
 * Returns how long the run pauses at a stop. If there is a `next` stop, the second line can be read on the way there,
 * so it needs less time.
 */
export function pauseTime(say: string, more: string, next: Stop | null): Millis {
  const aWord = next === null || next.here === true ? 240 : 100;
  const whole = readingTime(say, next === null) + (more === '' ? 0 : aWord * countWords(more));
  return Math.min(whole, LONGEST_STAND_MS);
}
