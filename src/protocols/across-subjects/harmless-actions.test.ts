/**
 * A harmless action leaves every violating run red: the scenarios of all subjects, and the runs of the Rules page.
 * `testRules` does the same for the rules' proofs.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { decodeLink } from '#app/share/codec.ts';
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { clockScheduler, scriptScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { silencingActions, violatingRun } from '#testing/checkers/harmless-actions.ts';
import { sample } from '#testing/vitest/sample.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { plugins } from '#protocols/index.ts';
import ring from '#protocols/ring/index.ts';

function silencingInScenario(plugin: ProtocolPlugin, id: string): readonly string[] {
  const { scenario, until } = presetOf(plugin, id);
  return silencingActions(violatingRun(plugin, scenario, clockScheduler(scenario), { until })!);
}

const loaded = await Promise.all(plugins.map(({ load }) => load()));
const scenarios = loaded.flatMap((plugin) =>
  plugin.scenarios
    .filter(({ violates }) => violates !== null)
    .map(({ id }) => ({ name: `${plugin.protocol.name}/${id}`, plugin, id })),
);

test.each(sample('harmless actions', scenarios, { oneIn: 8, groups: ({ plugin }) => [plugin.protocol.name] }))(
  'the scenario $name stays violated',
  ({ plugin, id }) => {
    expect(silencingInScenario(plugin, id)).toEqual([]);
  },
);

test.each(
  sample('harmless actions without rules', VIOLATIONS, {
    oneIn: 10,
    name: ({ protocol, rule }) => `${protocol}/${rule}`,
    groups: ({ protocol }) => [protocol],
  }),
)('$protocol without $rule stays violated', async ({ fragment, property }) => {
  const opened = await decodeLink(plugins, fragment);
  const { plugin, shared } = opened as Extract<typeof opened, { readonly plugin: object }>;
  const { scenario, script, length } = shared.trace;
  const scheduler = scriptScheduler(script, clockScheduler(scenario));
  expect(silencingActions(violatingRun(plugin, scenario, scheduler, { length, property })!)).toEqual([]);
});

test('the test catches a checker that excuses everything once the plan mentions duplication', () => {
  const assumption = {
    kind: 'settings',
    isBrokenBy: () => false,
    isBrokenAtStart: ({ plan }: Scenario) => plan.some(([, { type }]) => type === 'duplication'),
  };
  expect(silencingInScenario({ ...ring, assumptions: [assumption] }, 'read-quorum-off')).toEqual([
    'Fresh: no-ops halfway',
    'Fresh: no-ops just before',
    'Fresh: faults afterwards',
  ]);
});
