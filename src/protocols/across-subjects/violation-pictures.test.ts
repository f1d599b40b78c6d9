/**
 * Tests that no picture approves of a run that has violated a property, and that the grid of shards marks the violation.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { panelsOf } from '#app/plugins/plugin-view.ts';
import { extend, firstBranch, firstViolation, type Branch } from '#app/run/branch.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { LockPanel } from '#model/panels/panels.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { plugins } from '#protocols/index.ts';
import { sample } from '#testing/vitest/sample.ts';

const LOADED = await Promise.all(plugins.map(({ load }) => load()));

function playToEnd(plugin: ProtocolPlugin, { scenario, until }: ScenarioPreset): Branch {
  const branch = firstBranch(plugin, scenario);
  for (const moment of play(branch.plugin.protocol, scenario, clockSchedulerUntil(scenario, until), 20_000))
    if (moment.world.seq > 0) extend(branch, moment);
  return branch;
}

/** The first violation, the end, and a few events between them. */
function eventsSinceViolation(branch: Branch): readonly number[] {
  const last = branch.moments.length - 1;
  const first = firstViolation(branch, 0, last)!;
  return [0, 0.25, 0.5, 0.75, 1].map((share) => Math.round(first + share * (last - first)));
}

const BROKEN = LOADED.map((plugin) => ({
  name: plugin.protocol.name,
  plugin,
  presets: plugin.scenarios.filter(({ violates }) => violates !== null),
})).filter(({ presets }) => presets.length > 0);

describe.each(BROKEN)('$name', ({ name, plugin, presets }) => {
  test.each(sample(`violation pictures of ${name}`, presets, { oneIn: 5 }))(
    'nothing is green after the violation in $id, and a grid of shards marks it',
    (preset) => {
      const branch = playToEnd(plugin, preset);
      expect(firstViolation(branch, 0, branch.moments.length - 1)).not.toBeNull();
      for (const seq of eventsSinceViolation(branch)) {
        const panels = panelsOf(branch, seq, 'en');
        expect(JSON.stringify(panels).match(/.{0,80}"(mood":"good"|allowed":true).{0,80}/), `event ${seq}`).toBeNull();
        for (const grid of panels.filter(({ type }) => type === 'shards')) {
          expect(JSON.stringify(grid), `event ${seq}`).toContain('"mood":"bad"');
          expect(JSON.stringify(grid), `event ${seq}`).not.toContain('✓');
        }
      }
    },
  );
});

test.each([
  ['chubby', 'lease-moves-back', 'bad'],
  ['redlock', 'clock-jump', 'bad'],
  ['redlock', 'default-restart', 'warn'],
])('the summary of %s/%s turns from good to %s when a property fails', (service, id, mood) => {
  const plugin = LOADED.find(({ protocol }) => protocol.name === service)!;
  const branch = playToEnd(plugin, presetOf(plugin, id));
  const failedAt = branch.checkStates.findIndex(({ violated, excused }) => violated.length + excused.length > 0);
  const moodAt = (seq: number) => (panelsOf(branch, seq, 'en')[0] as LockPanel).summary.mood;
  expect([moodAt(failedAt - 1), moodAt(failedAt)]).toEqual(['good', mood]);
});

test.each([
  ['redlock', 'two-of-five', 'c1 holds x, but only 2 of 5 masters would refuse it to another client.'],
  ['redlock', 'default-restart', 'but only 2 of 5 masters would refuse it to another client.'],
])('the summary of %s/%s says what has failed, and not that the lock is granted', (service, id, failure) => {
  const plugin = LOADED.find(({ protocol }) => protocol.name === service)!;
  const branch = playToEnd(plugin, presetOf(plugin, id));
  const failedAt = branch.checkStates.findIndex(({ violated, excused }) => violated.length + excused.length > 0);
  const { text } = (panelsOf(branch, failedAt, 'en')[0] as LockPanel).summary;
  expect(text).toContain(failure);
  expect(text).not.toContain('granted');
});
