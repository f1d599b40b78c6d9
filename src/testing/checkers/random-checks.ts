/** The checks that the random tests of every protocol must pass. Each protocol's own test file adds its assertions. */
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { canonical } from '#base/fingerprint.ts';
import { withTornSteps } from '#checks/fuzz/torn.ts';
import type { CheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Params, RuleId } from '#model/protocol.ts';
import type { RandomTest, RandomTests } from '#model/random-test.ts';
import { errorsIn, runAndCheck, type CheckResult } from '#testing/runs/run-and-check.ts';
import { sweep } from '#testing/vitest/sweep.ts';

/** Seeds that follow from the seed of the property tests. */
export function sampleSeeds(count: number): Promise<readonly number[]> {
  return fc.sample(fc.integer({ min: 1, max: 1_000_000 }), { numRuns: count });
}

export function consecutiveSeeds(count: number, first = 1): readonly number[] {
  return Array.from({ length: count }, (_, index) => first + index);
}

/** By default it stops at the first violation. */
export function checkRandomTest(
  plugin: ProtocolPlugin,
  test: RandomTest,
  stop?: (checkState: CheckState) => boolean,
): CheckResult {
  return runAndCheck(plugin, test.scenario, test.until, withTornSteps(test), stop);
}

/** Expects that no property is violated and no node throws. */
export function expectSafe(plugin: ProtocolPlugin, test: RandomTest, seed: number): CheckResult {
  const result = checkRandomTest(plugin, test);
  expect([...result.violated, ...errorsIn(result.world)], `seed ${seed}`).toEqual([]);
  return result;
}

/** For each `sometimes` property, the share of the runs that reach it must exceed the given one. 1 means all runs. */
export function expectReached(
  results: readonly Pick<CheckResult, 'sighted'>[],
  shares: { readonly [property: string]: number },
): void {
  for (const [name, share] of Object.entries(shares)) {
    const count = results.filter(({ sighted }) => sighted.some(({ property }) => property === name)).length;
    if (share === 1) expect(count, name).toBe(results.length);
    else expect(count, name).toBeGreaterThan(share * results.length);
  }
}

/** Plays the first `events` of each test twice, and expects the same world. */
export function expectDeterministic(plugin: ProtocolPlugin, tests: readonly RandomTest[], events: number): void {
  for (const test of tests) {
    const lastWorld = () => [...play(plugin.protocol, test.scenario, withTornSteps(test), events)].at(-1)!.world;
    expect(canonical(lastWorld())).toBe(canonical(lastWorld()));
  }
}

interface SeenNotes {
  readonly all: readonly { readonly name: string; readonly params: Params; readonly text: string }[];
  readonly names: ReadonlySet<string>;
  /** The servers' notes that did not occur. */
  readonly missing: readonly string[];
}

/** Expects every note in the first `events` of each test to have a complete text and a source that matches. */
export function expectCompleteNotes(
  plugin: ProtocolPlugin,
  tests: readonly RandomTest[],
  events: number,
  source = /\S/,
): SeenNotes {
  const all: SeenNotes['all'][number][] = [];
  for (const test of tests)
    for (const { effects, node, world } of play(plugin.protocol, test.scenario, withTornSteps(test), events)) {
      if (world.now > test.until) break;
      for (const effect of effects) {
        if (effect.type !== 'note') continue;
        const { title, text, then = '' } = plugin.strings.en.notes[effect.note]!(effect.with, node!);
        all.push({ name: effect.note, params: effect.with, text: `${title} ${text} ${then}` });
      }
    }
  expect(all.find(({ text }) => /undefined|NaN|\[object|null/.test(text))).toBeUndefined();
  const names = new Set(all.map(({ name }) => name));
  for (const name of names) expect(plugin.notes[name]?.source, name).toMatch(source);
  const missing = Object.keys(plugin.notes).filter((name) => !names.has(name) && !name.startsWith('client-'));
  return { all, names, missing };
}

/**
 * Some rules have random tests of their own, which a generator returns when the rule is off. Each case gives the first
 * seed that detects the missing rule.
 */
export function testSpecialisedRuns(
  plugin: ProtocolPlugin,
  generate: RandomTests,
  cases: readonly (readonly [rule: RuleId, property: string, seed: number])[],
): void {
  sweep(cases)(
    'the specialised test for %s violates %s without the rule, and nothing with it',
    (rule, property, first) => {
      const { violated } = checkRandomTest(plugin, generate(first, [rule]));
      expect(violated.map((verdict) => verdict.property)).toContain(property);
      for (const seed of consecutiveSeeds(8, first)) {
        const test = generate(seed, [rule]);
        expectSafe(plugin, { ...test, scenario: { ...test.scenario, off: [] } }, seed);
      }
    },
  );
}
