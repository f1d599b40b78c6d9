import { expect, test } from 'vitest';
import { firstBranch } from '#app/run/branch.ts';
import { checkGoal } from '#checks/goals/syntax/names.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { reachedUntouched } from './exercise.ts';
import { listOutcomes } from './outcomes.ts';
import { playOn } from '#app/run/simulate.ts';

test('the list has right and wrong results of a read, and nothing that is already true', { tags: 'slow' }, () => {
  const start = playOn(firstBranch(raft, presetNamed(raft, 'stale-read')!.scenario), 0);
  const outcomes = listOutcomes(start, start, 'en');
  const reads = outcomes.filter(({ text }) => /get x.* returns /.test(text));
  expect(new Set(reads.map(({ goal }) => reachedUntouched(goal, start) === null))).toEqual(new Set([true, false]));
  expect(outcomes).toContainEqual({ group: 'leaders', goal: 'leads n2', text: 'n2 becomes the leader' });
  expect(outcomes.map(({ goal }) => goal)).not.toContain('up n1');
});

sweep(plugins)('every outcome listed for $name is a valid goal, and some occur', async ({ load }) => {
  const plugin = await load();
  const start = playOn(firstBranch(plugin, plugin.scenarios[0]!.scenario), 0);
  const outcomes = listOutcomes(start, start, 'en');
  for (const { goal } of outcomes) expect(() => checkGoal(goal, start), goal).not.toThrow();
  expect(outcomes.some(({ goal }) => reachedUntouched(goal, start) !== null)).toBe(true);
});

test('a write is lost only if its value leaves every disk', { tags: 'slow' }, () => {
  const start = playOn(firstBranch(raft, presetNamed(raft, 'minority-leader')!.scenario), 0);
  const losses = listOutcomes(start, start, 'en').filter(({ text }) => text.includes('is lost'));
  expect(losses.map(({ text, goal }) => [text.split(':')[0], reachedUntouched(goal, start) !== null])).toEqual([
    ['x = 1 is lost', false],
    ['x = 2 is lost', true],
    ['x = 3 is lost', false],
  ]);
});
