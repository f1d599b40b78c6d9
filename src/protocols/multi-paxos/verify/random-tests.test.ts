/** All properties hold under random faults on every rung of the ladder; and runs in it do what clusters are for. */
import { canonical } from '#base/fingerprint.ts';
import { withTornSteps } from '#checks/fuzz/torn.ts';
import { play } from '#kernel/replay.ts';
import { errorsIn, runAndCheck } from '#testing/run-and-check.ts';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import { VARIANTS } from '#protocols/multi-paxos/node/settings.ts';
import { sweep } from '#testing/sweep.ts';
import { randomPaxos } from './random-tests.ts';

const RUNS = 45;

const SEEDS = fc.sample(fc.integer({ min: 1, max: 1_000_000 }), { numRuns: RUNS, seed: 1 });
const sightingsBySeed = new Map<number, readonly string[]>();

/** Checks the random test of a seed, once, and returns the `sometimes` properties that it reached. */
function checkSeed(seed: number): readonly string[] {
  if (!sightingsBySeed.has(seed)) {
    const randomTest = randomPaxos(seed);
    const { violated, sighted, world } = runAndCheck(
      multiPaxos,
      randomTest.scenario,
      randomTest.until,
      withTornSteps(randomTest),
    );
    expect([...violated, ...errorsIn(world)], `seed ${seed}`).toEqual([]);
    sightingsBySeed.set(
      seed,
      sighted.map(({ property }) => property),
    );
  }
  return sightingsBySeed.get(seed)!;
}

sweep(SEEDS)('seed %i violates no property and no node throws', (seed) => {
  checkSeed(seed);
});

test('most random tests make progress', { tags: 'slow' }, () => {
  const seen = new Map<string, number>();
  for (const property of SEEDS.flatMap(checkSeed)) seen.set(property, (seen.get(property) ?? 0) + 1);
  // Where nobody leads nobody is elected.
  expect(seen.get('Elected')).toBeGreaterThan(RUNS * 0.7);
  expect(seen.get('Decided')).toBeGreaterThan(RUNS * 0.8);
  expect(seen.get('Answered')).toBeGreaterThan(RUNS * 0.8);
});

test.each(VARIANTS)('the same scenario leads to the same world: %s', (variant) => {
  for (const seed of [3, 6]) {
    const randomTest = randomPaxos(seed, [], [variant]);
    const [first, second] = [0, 1].map(
      () => [...play(multiPaxos.protocol, randomTest.scenario, withTornSteps(randomTest), 400)].at(-1)!.world,
    );
    expect(canonical(first)).toBe(canonical(second));
  }
});

test('every note of a random test has words that say something', { tags: 'slow' }, () => {
  const said = new Set<string>();
  const notes = multiPaxos.strings.en.notes;
  for (let seed = 1; seed <= 10; seed++) {
    const randomTest = randomPaxos(seed);
    for (const { effects, node } of play(multiPaxos.protocol, randomTest.scenario, withTornSteps(randomTest), 3_000)) {
      for (const effect of effects) {
        if (effect.type !== 'note') continue;
        const { title, text, then = '' } = notes[effect.note]!(effect.with, node!);
        expect(`${title} ${text} ${then}`, effect.note).not.toMatch(/undefined|null|NaN|\[object|  /);
        said.add(effect.note);
      }
    }
  }
  expect(said.size).toBeGreaterThan(50);
});

/** The first seed whose random test shows that the rule is gone. */
const OWN_TESTS = [['resend-proposals', 'DecidedInTime', 3]] as const;

test.each(OWN_TESTS)(
  'without %s its own test breaks %s, and with it none',
  { tags: 'slow' },
  (rule, property, seed) => {
    const randomTest = randomPaxos(seed, [rule]);
    const violated = runAndCheck(
      multiPaxos,
      randomTest.scenario,
      randomTest.until,
      withTornSteps(randomTest),
      (now) => now.violated.length > 0,
    ).violated;
    expect(violated.map((verdict) => verdict.property)).toContain(property);
    for (let other = seed; other < seed + 8; other += 1) {
      const { scenario, ...rest } = randomPaxos(other, [rule]);
      const calm = { ...rest, scenario: { ...scenario, off: [] } };
      const checked = runAndCheck(multiPaxos, calm.scenario, calm.until, withTornSteps(calm));
      expect([...checked.violated, ...errorsIn(checked.world)], `seed ${other}`).toEqual([]);
    }
  },
);
