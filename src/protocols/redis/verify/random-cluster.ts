/** Settings for the random tests of both locks on Redis. */
import type { Dice } from '#base/rng.ts';

export function randomTimes(dice: Dice) {
  const ttl = dice.pick([1_000, 2_000, 3_000]);
  const extendEvery = dice.once(5) ? 0 : Math.round(ttl / (2 + dice.below(3)));
  return { ttl, extendEvery, retryDelay: ttl / 5 + dice.below(ttl / 4), answerTimeout: dice.pick([100, 100, 400]) };
}
