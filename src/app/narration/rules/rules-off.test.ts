import { expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import type { Scenario } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { describeRulesOff, rulesOff } from './rules-off.ts';

const NO_OP = 'noop-at-start';

function sentenceOf(scenario: Scenario, ...failed: readonly string[]): string {
  const violated = failed.map((property) => ({ property, seq: 1, params: {} }));
  return describeRulesOff(rulesOff({ plugin: raft, scenario }, 'en', { violated }), 'en');
}

sweep(plugins)('$name names every rule that a scenario or a user switches off', async ({ load }) => {
  const plugin = await load();
  const kindsIn = (scenario: Scenario) =>
    Object.fromEntries(rulesOff({ plugin, scenario }, 'en').map(({ id, kind }) => [id, kind]));
  for (const { id, scenario } of plugin.scenarios) {
    const expected = scenario.off.map((rule) => [rule, rule === NO_OP ? 'omitted' : 'switched-off']);
    expect(kindsIn(scenario), id).toEqual(Object.fromEntries(expected));
  }
  for (const { id } of plugin.rules)
    expect(kindsIn(assemble(plugin, { off: [id] }).scenario)).toEqual({ [id]: 'switched-off' });
  expect(kindsIn(assemble(plugin, {}, 1).scenario)).toEqual({});
});

test('the omitted no-op is neutral, unless the user switched it off or its property fails', () => {
  const { scenario } = presetNamed(raft, 'figure-8')!;
  expect(sentenceOf(scenario)).toBe('As in the paper’s figures, a new leader appends no no-op entry.');
  const named = 'Rule off: A no-op entry at the start of a term.';
  expect(sentenceOf(scenario, 'OwnTermCommits')).toBe(named);
  for (const id of ['election-and-write', 'figure-7'])
    expect(sentenceOf({ ...presetNamed(raft, id)!.scenario, off: [NO_OP] })).toBe(named);
});

test('a fix that an old link lacks is named only if a property that it guards fails', () => {
  const { scenario } = assemble(raft, {}, 1);
  expect(sentenceOf(scenario, 'ElectionSafety')).toBe('');
  const { title } = raft.strings.en.rules['stickiness-across-terms']!;
  expect(sentenceOf(scenario, 'Lease')).toBe(`This run was saved before this fix: ${title}.`);
});
