/**
 * Uses every control that changes a run, in the first scenario of each subject. Without LAB_CASES=all, it changes a sample
 * of the settings after a crash.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { openingScenario } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import { runsAllCases, sample } from '#testing/vitest/sample.ts';
import { findProblems, type Situation } from '#testing/controls/checks.ts';
import { listControls, type Control } from '#testing/controls/controls.ts';
import { changeSetting } from './rerun.ts';
import { switchRule } from './switch-rule.ts';

/** A comparison has no menu of sizes, and only a rule or a setting replaces the conclusion. */
const SITUATIONS: Record<Control['kind'], readonly Situation[]> = {
  setting: ['untouched', 'after a crash', 'at the conclusion', 'in run B'],
  rule: ['untouched', 'after a crash', 'at the conclusion', 'in run B'],
  size: ['untouched', 'after a crash'],
  network: ['untouched', 'after a crash', 'in run B'],
};

const isLong = runsAllCases();

describe.each(await Promise.all(plugins.map((source) => source.load())))('$protocol.name', (plugin) => {
  const preset = openingScenario(plugin);
  const all = listControls(plugin, preset.scenario, { changeSetting, switchRule }).filter(
    ({ kind }) => isLong || kind === 'setting',
  );
  const cases = sample(`controls of ${plugin.protocol.name}`, all, { oneIn: 3 }).flatMap((control) =>
    (isLong ? SITUATIONS[control.kind] : (['after a crash'] as const)).map(
      (situation) => [control.name, situation, control] as const,
    ),
  );

  test.each(cases)('%s takes effect (%s)', async (_, situation, control) => {
    expect(await findProblems({ plugin, preset, situation, control, concludes: isLong })).toEqual([]);
  });
});
