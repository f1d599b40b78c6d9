/**
 * Checks that all properties hold under random faults in every variant, and that the runs make useful progress.
 * @module-tag slow
 */
import {
  consecutiveSeeds,
  expectCompleteNotes,
  expectDeterministic,
  expectReached,
  expectSafe,
  sampleSeeds,
  testSpecialisedRuns,
} from '#testing/checkers/random-checks.ts';
import type { CheckResult } from '#testing/runs/run-and-check.ts';
import { expect, test } from 'vitest';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import { VARIANTS } from '#protocols/multi-paxos/node/settings.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { randomPaxos } from './random-tests.ts';

const SEEDS = await sampleSeeds(45);
const results = new Map<number, Pick<CheckResult, 'sighted'>>();

/** Checks the random test of a seed, once, and returns the `sometimes` properties that it reached. */
function checkSeed(seed: number): Pick<CheckResult, 'sighted'> {
  if (!results.has(seed)) results.set(seed, { sighted: expectSafe(multiPaxos, randomPaxos(seed), seed).sighted });
  return results.get(seed)!;
}

sweep(SEEDS)('seed %i violates no property and no node throws', (seed) => {
  checkSeed(seed);
});

test('most random tests make progress', () => {
  // The `basic` variant has no elections.
  expectReached(SEEDS.map(checkSeed), { Elected: 0.7, Decided: 0.8, Answered: 0.8 });
});

test.each(VARIANTS)('the same scenario leads to the same world: %s', (variant) => {
  expectDeterministic(multiPaxos, [randomPaxos(3, [], [variant]), randomPaxos(6, [], [variant])], 400);
});

test('every note in a random test has a complete text', () => {
  const tests = consecutiveSeeds(10).map((seed) => randomPaxos(seed));
  const { all, names } = expectCompleteNotes(multiPaxos, tests, 3_000);
  expect(all.find(({ text }) => text.includes('  '))).toBeUndefined();
  expect(names.size).toBeGreaterThan(50);
});

testSpecialisedRuns(multiPaxos, randomPaxos, [['resend-proposals', 'DecidedInTime', 3]]);
