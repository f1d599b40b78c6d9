/**
 * The speed of the introduction: fast while idle, and slow while messages are in flight. The upcoming events set the speed,
 * rather than the guide's author, so that it is easy to follow whatever the user does.
 */
import { countWords } from '#base/prose.ts';
import type { Stop } from '#model/guide.ts';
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

/** The speeds with and without messages in flight, in virtual ms per real ms. */
export interface Pace {
  readonly busy: number;
  readonly quiet: number;
}

export function paceTo({ way }: Arrival, { wait = SILENCE }: Stop): Pace {
  return {
    busy: Math.max(MESSAGE_SPEED, way.busy / LONGEST_WALK_MS),
    quiet: Math.max(MESSAGE_SPEED, way.quiet / (wait * 1_000)),
  };
}

/**
 * Returns the reading time in real ms. The `last` caption gets longer, because the others stay visible while the run
 * continues.
 */
export function readingTime(text: string, last = false): number {
  return 1_000 + (last ? 400 : 240) * countWords(text); // "x = 1" counts as one word, because its spaces are non-breaking.
}
