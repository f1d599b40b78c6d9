/**
 * Checks the Rules table: each link still opens, has only that rule off, and violates its property at the last
 * event.
 */
import { decodeLink } from '#app/share/codec.ts';
import { isDueToRules } from '#checks/fuzz/fuzzer.ts';
import { Run } from '#checks/fuzz/run.ts';
import { scriptScheduler, clockScheduler } from '#kernel/schedule.ts';
import { plugins } from '#protocols/index.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { expect, test } from 'vitest';
import { VIOLATIONS } from './violations.ts';

sweep(VIOLATIONS)(
  '$protocol without $rule violates $property',
  async ({ protocol, rule, property, fragment, events, choices }) => {
    const opened = await decodeLink(plugins, fragment);
    expect(opened.loadError).toBeNull();
    const {
      plugin,
      shared: { trace },
    } = opened as Extract<typeof opened, { readonly plugin: object }>;
    const { scenario, script, length } = trace;
    expect([scenario.protocol, scenario.off, length, scenario.plan.length + script.length]).toEqual([
      protocol,
      [rule],
      events,
      choices,
    ]);
    expect(plugin.rules.find(({ id }) => id === rule)!.guards).toContain(property);
    const { now, violation } = new Run(
      plugin,
      { scenario, until: Infinity },
      scriptScheduler(script, clockScheduler(scenario)),
      new Set(),
      { properties: [property], most: length },
    ).advance(Infinity)!;
    expect(violation?.seq).toBe(length);
    expect(isDueToRules(plugin, trace, property, now)).toBe(true);
  },
);

test('each rule has at most one row, ordered by plugin and rule', async () => {
  const loaded = await Promise.all(plugins.map(({ load }) => load()));
  const known = new Set(VIOLATIONS.map(({ protocol, rule }) => `${protocol}/${rule}`));
  expect(known.size).toBe(VIOLATIONS.length);
  const all = loaded.flatMap(({ protocol: { name }, rules }) => rules.map(({ id }) => `${name}/${id}`));
  expect(VIOLATIONS.map(({ protocol, rule }) => `${protocol}/${rule}`)).toEqual(all.filter((rule) => known.has(rule)));
});
