/**
 * A switch without effect is no safety rule: for each there is a scenario in which only this rule is off, and a property
 * that is broken (see lessons.test.ts).
 */
import { expect, test } from 'vitest';
import sharded from '#protocols/sharded/index.ts';
import { SHARDED_RULES } from './rules.ts';

const RULES = SHARDED_RULES.map(({ id }) => id);

test.each(RULES)('%s has its story', (rule) => {
  const [preset, ...more] = sharded.scenarios.filter(({ scenario: { off } }) => off.includes(rule));
  expect([preset?.scenario.off, more]).toEqual([[rule], []]);
  expect(sharded.rules.find(({ id }) => id === rule)!.guards).toContain(preset!.violates);
});

test('every other story has all rules on', () => {
  expect(
    sharded.scenarios.filter(({ violates, scenario: { off } }) => (violates === null) !== (off.length === 0)),
  ).toEqual([]);
});

test('a note that speaks of a rule speaks of one that there is', () => {
  const named = Object.values(sharded.notes).flatMap(({ rule }) => rule ?? []);
  expect(named.filter((rule) => !(RULES as readonly string[]).includes(rule))).toEqual([]);
});
