/**
 * Checks that a violation found by model checking is confirmed by the normal checker, even if timers fired along the
 * way.
 * @module-tag slow
 */
import { searchViolation } from '#checks/explore/plugin/find.ts';
import { plugins } from '#protocols/index.ts';
import { expect, test } from 'vitest';

test.each([
  ['redis-lock', 'random-value', 'EndsRightly'],
  ['row-lock', 'conditional-take', 'OneHolder'],
  ['row-lock', 'token-rises', 'TokensRise'],
])('%s without %s violates %s', async (name, rule, property) => {
  const plugin = await plugins.find((one) => one.name === name)!.load();
  expect(searchViolation(plugin, rule, 20_000)?.verdict.property).toBe(property);
});
