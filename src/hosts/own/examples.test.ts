/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { Run } from '#checks/fuzz/run.ts';
import { withTornSteps } from '#checks/fuzz/torn.ts';
import { NODE_THREW } from '#checks/properties.ts';
import { verify } from '#checks/verify/verify.ts';
import type { OwnPlugin, Tests } from '#model/own-tests.ts';
import { sample } from '#testing/vitest/sample.ts';
import { EXAMPLE_IDS, exampleSource } from './examples.ts';
import { loadOwnPlugin } from './load.ts';

/** `verify` plays this many random runs. The tests of correct code play only the first few, because all must finish. */
const RANDOM_RUNS = 100;
const PASSING_RUNS = 10;

function failuresOf(plugin: OwnPlugin, tests: Tests) {
  return [...verify(plugin, tests)].flatMap(({ title, failure }) =>
    failure === null ? [] : [{ title, kind: failure.kind, property: failure.property, params: failure.params }],
  );
}

/** The scenarios that switch a rule off, with all rules on and nothing expected of them. */
function trapsOf({ description }: OwnPlugin): Tests {
  const traps = Object.entries(description.scenarios).filter(([, { off }]) => off !== undefined);
  return Object.fromEntries(traps.map(([title, trap]) => [title, { ...trap, off: [], violates: undefined }]));
}

/** Returns the first property that the random runs of `verify` violate, without shrinking the run. */
function firstViolation(plugin: OwnPlugin): string | null {
  const randomRuns = plugin.randomRuns({ random: RANDOM_RUNS }, false);
  for (let seed = 1; seed <= RANDOM_RUNS; seed++) {
    const run = randomRuns(seed, []);
    const { violation } = new Run(plugin, run, withTornSteps(run, []), new Set(), {}).advance(Infinity)!;
    if (violation !== null) return violation.property;
  }
  return null;
}

const examples = await Promise.all(EXAMPLE_IDS.map(async (id) => ({ id, source: await exampleSource(id) })));

describe.each(examples)('the example $id', ({ source }) => {
  const rules = [...new Set([...source.matchAll(/node\.enabled\('([\w-]+)'\)/g)].map(([, rule]) => rule!))];

  test('has two or three scenarios, which pass', async () => {
    const plugin = await loadOwnPlugin(source);
    const { scenarios } = plugin.description;
    expect(Object.values(scenarios).filter(({ about }) => about !== undefined).length).toBeOneOf([2, 3]);
    expect(failuresOf(plugin, scenarios)).toEqual([]);
  });

  test('uses every rule that it declares', async () => {
    const plugin = await loadOwnPlugin(source);
    expect(rules).not.toEqual([]);
    expect(plugin.rules.map(({ id }) => id).toSorted()).toEqual(rules.toSorted());
  });

  test('violates nothing with all rules on', async () => {
    const plugin = await loadOwnPlugin(source);
    expect(failuresOf(plugin, { ...trapsOf(plugin), random: { random: PASSING_RUNS } })).toEqual([]);
  });

  test.each(sample('rules of examples', rules, { oneIn: 5 }))(
    'violates a property without the rule %s',
    async (rule) => {
      const plugin = await loadOwnPlugin(source.replaceAll(`node.enabled('${rule}')`, 'false'));
      const property = failuresOf(plugin, trapsOf(plugin))[0]?.property ?? firstViolation(plugin);
      expect(property).toBeOneOf(['linearizability', ...plugin.properties.map(({ name }) => name)]);
      expect(property).not.toBeOneOf([NODE_THREW, 'NoFlood']);
    },
  );
});
