/** Decides whether a search will last long enough for more workers to pay off. */
import type { Stopwatch } from '#hosts/stopwatch.ts';
import type { Subject } from './wire.ts';

/**
 * How much work must remain. A worker that searches a plugin must first fill its cache of protocol steps, whereas a
 * reference model has no such cache.
 */
const WORTH_SHARING_SECONDS: Record<Subject['type'], number> = { plugin: 6, model: 2 };
/** Until then, a search may be slow only because the JIT compiler has not finished. */
const WARM_UP_MS = 2_000;

export function isWorthSharing(
  subject: Subject['type'],
  statesAhead: number,
  { milliseconds, speed, topSpeed }: Pick<Stopwatch, 'milliseconds' | 'speed' | 'topSpeed'>,
): boolean {
  // A long search never regains its top speed, because its tables grow and more of its steps lead to known states.
  const expectedSpeed = milliseconds < WARM_UP_MS ? topSpeed : speed;
  return statesAhead > WORTH_SHARING_SECONDS[subject] * expectedSpeed;
}
