/**
 * All properties hold under the faults that each variant tolerates, and the runs make progress.
 * @module-tag slow
 */
import {
  consecutiveSeeds,
  expectCompleteNotes,
  expectDeterministic,
  expectReached,
  expectSafe,
  sampleSeeds,
} from '#testing/checkers/random-checks.ts';
import { parsePlan } from '#model/text.ts';
import { runAndCheck } from '#testing/runs/run-and-check.ts';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ThreePhaseObserved } from './observer.ts';
import threePhase from '#protocols/three-phase/index.ts';
import { VARIANTS } from '#protocols/three-phase/node/settings.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { randomThreePhase } from './random-tests.ts';

sweep(VARIANTS)('%s: no property is violated, nothing throws, and most runs make progress', async (variant) => {
  const results = (await sampleSeeds(16)).map((seed) =>
    expectSafe(threePhase, randomThreePhase(seed, [], [variant]), seed),
  );
  // With only crashes and a timely network, no running site is assumed to have crashed.
  if (variant === 'termination')
    for (const { observed } of results)
      expect((observed as ThreePhaseObserved).seen.flatMap(({ misjudged }) => misjudged)).toEqual([]);
  expectReached(results, { Committed: 0.9, Aborted: 0.9, Answered: 0.9 });
  if (variant !== 'naive') expectReached(results, { Terminated: 0.6 });
});

test('every transaction is decided after the faults end', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 1_000_000 }),
      fc.constantFrom('termination', 'quorum', 'e3pc'),
      (seed, variant) => {
        const { scenario, until } = randomThreePhase(seed, [], [variant as 'termination']);
        const { world } = runAndCheck(threePhase, scenario, until + 4_000);
        for (const site of scenario.servers)
          expect(threePhase.report(world.nodes[site]!, site)['undecided'], `seed ${seed}`).toEqual([]);
      },
    ),
    { numRuns: 12 },
  );
});

test('the same scenario leads to the same world', async () => {
  expectDeterministic(
    threePhase,
    (await sampleSeeds(8)).map((seed) => randomThreePhase(seed)),
    300,
  );
});

test('every note has a complete text', () => {
  const plan = parsePlan('5ms request n1 vote no\n5ms request n2 vote no\n10ms request c1>n1 put x 1; put y 2');
  const tests = [
    { scenario: { ...threePhase.scenarios[0]!.scenario, plan }, until: 500, tears: 0 },
    ...consecutiveSeeds(12).map((seed) => randomThreePhase(seed)),
    randomThreePhase(5, ['yes-durable']),
    randomThreePhase(5, ['unanimous']),
    ...threePhase.scenarios.map(({ scenario, until }) => ({ scenario, until, tears: 0 })),
  ];
  const { missing } = expectCompleteNotes(threePhase, tests, 3_000, /^(?:BHG|Skeen|E3PC)/);
  // These notes are covered by testdata/steps.
  expect(missing).toEqual(['never-voted', 'cannot-move']);
});

test.each([365_037_564, 365_038_884])(
  'a site may commit a transaction that the observer dropped while the site was down (seed %i)',
  async (seed) => {
    const { observed } = expectSafe(threePhase, (await threePhase.randomTests())(seed, []), seed);
    const reappeared = (observed as ThreePhaseObserved).seen.filter(({ whole }) => !whole);
    expect(reappeared.map(({ letters }) => Object.values(letters).join(''))).toContain('ccc');
  },
);
