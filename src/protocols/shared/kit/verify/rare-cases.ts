/** Gives some seeds to the settings and situations that a subject's usual random tests rarely or never reach. */
import { Rng } from '#base/rng.ts';
import type { Plain } from '#model/protocol.ts';
import type { RandomTest, RandomTests } from '#model/random-test.ts';

/** It shares no factor with the periods that choose torn steps and the stages of an audit. */
const PERIOD = 7;

export type RareSettings = { readonly [key: string]: readonly Plain[] };

/** With all rules on, a seed gets the test for its remainder modulo 7, if there is one. */
export function withRareCases(
  usual: RandomTests,
  byRemainder: { readonly [remainder: number]: (seed: number) => RandomTest },
): RandomTests {
  return (seed, off) => (off.length === 0 ? byRemainder[seed % PERIOD]?.(seed) : undefined) ?? usual(seed, off);
}

/** Gives about half of these settings one of their listed values. */
export function withRareSettings({ scenario, ...test }: RandomTest, settings: RareSettings): RandomTest {
  const rng = new Rng(scenario.seed * 7919 + 43);
  const config = { ...scenario.config };
  for (const [key, values] of Object.entries(settings)) if (rng.once(2)) config[key] = rng.pick(values);
  return { ...test, scenario: { ...scenario, config } };
}
