import { expect, test } from 'vitest';
import { cutAfter, extend, firstBranch } from '#app/run/branch.ts';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { assemble } from '#app/share/scenario.ts';
import { reachedAt } from '#checks/goals/evaluate.ts';
import { checkGoal } from '#checks/goals/syntax/names.ts';
import { apply } from '#kernel/kernel.ts';
import { replay } from '#kernel/replay.ts';
import { parsePlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { randomTest } from '#testing/generators/random-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { watchAttempt } from './attempt.ts';
import { CHALLENGES } from './challenges.ts';
import { lastSeq } from './exercise.ts';
import { challengeNamed } from './link.ts';
import { playOn } from '#app/run/simulate.ts';
import { playManually } from '#testing/runs/play-manually.ts';

async function attempt(id: string, lines: readonly string[], until = 4_000) {
  const exercise = await challengeNamed(plugins, id, 'en');
  const { start, goal } = exercise;
  checkGoal(goal, start);
  const branch = playManually(cutAfter(start, lastSeq(start)), parsePlan(lines.join('\n')));
  const standing = watchAttempt(exercise, branch);
  for (let time = 0; time <= until && standing().reached === null; time += 200) playOn(branch, time);
  return standing();
}

test('there are 20 challenges, and only the last has no solution', () => {
  expect(CHALLENGES.map(({ solution }) => solution === null)).toEqual([...Array<boolean>(19).fill(false), true]);
});

sweep(CHALLENGES)('$id is solved by its solution, but not by doing nothing', async ({ id, solution }) => {
  expect((await attempt(id, [])).reached).toBeNull();
  if (solution !== null)
    expect(await attempt(id, solution)).toEqual({
      changed: null,
      obstacle: null,
      reached: expect.any(Number),
      actions: solution.length,
    });
});

test.each([
  ['figure-8', ['0 cut n1-n5', '0 fire n1 election', '330 fire n5 election', '370 fire n5 election']],
  ['truncated-entry', ['200 partition n1 | n2,n3,n4,n5', '200 request c1>n1 put x 1', '900 heal']],
  ['disruptive-server', ['200 partition n5 | n1,n2,n3,n4', '1200 heal']],
  ['no-leader', ['200 partition n1,n2 | n3,n4 | n5']],
])('%s can also be solved in another way', async (id, lines) => {
  expect((await attempt(id, lines)).reached).not.toBeNull();
});

test.each([
  ['hand-over', ['300 crash n1', '300 fire n3 election'], 'forbiddenAction'],
  ['hand-over', ['200 fire n1 heartbeat cut 0'], 'forbiddenAction'],
  ['first-leader', ['0 fire n2 election'], 'forbiddenEvent'],
  ['coordinator-crashes', ['145 crash n1'], 'tooLate'],
])('%s can no longer be solved after %j', async (id, lines, obstacle) => {
  expect(await attempt(id, lines, 800)).toMatchObject({ reached: null, obstacle });
});

test('a new attempt has the current code, in which a write at a follower succeeds', async () => {
  const { start } = await challengeNamed(plugins, 'break-raft', 'en');
  const branch = playManually(cutAfter(start, lastSeq(start)), parsePlan('200 request c1>n2 put x 1'));
  expect(start.scenario).not.toHaveProperty('uncorrected');
  expect(reachedAt('c1.1 = ok', playOn(branch, 500))).not.toBeNull();
});

test.each([2, 8, NEWEST_FORMAT])(
  'an attempt of format %i may act from its own start, but no earlier',
  async (format) => {
    const exercise = await challengeNamed(plugins, 'stale-read', 'en');
    const { plugin } = exercise.start;
    const { scenario: parts, begins } = exercise.challenge!;
    const start = playOn(firstBranch(plugin, assemble(plugin, parts, format).scenario), begins);
    const crashAfter = (seq: number) => {
      const branch = cutAfter(start, seq);
      const { world } = branch.moments.at(-1)!;
      const crash = { type: 'crash', node: 'n1' } as const;
      branch.script.push([seq, world.now, crash]);
      extend(branch, apply(plugin.protocol, branch.scenario, world, crash, world.now));
      return watchAttempt(exercise, branch)();
    };
    expect(crashAfter(lastSeq(start))).toMatchObject({ changed: null, actions: 1 });
    expect(crashAfter(lastSeq(start) - 1)).toMatchObject({ changed: 'past' });
  },
);

test.each([
  [{ sessions: false }, { changed: null, reached: expect.any(Number), actions: 1 }],
  [{ sessions: false, preVote: false }, { changed: 'settings' }],
])('only the former settings of two-leaders count besides its own: %j', async (settings, standing) => {
  const exercise = await challengeNamed(plugins, 'two-leaders', 'en');
  const { plugin } = exercise.start;
  const { scenario } = assemble(plugin, { ...exercise.challenge!.scenario, settings }, 11);
  const branch = playManually(firstBranch(plugin, scenario), parsePlan('200 pause n1'));
  expect(watchAttempt(exercise, playOn(branch, 700))()).toMatchObject(standing);
});

test('random faults do not solve the last challenge', { tags: 'slow' }, async () => {
  const {
    start: { plugin, scenario },
    goal,
  } = await challengeNamed(plugins, '20', 'en');
  expect(scenario.off).toEqual([]);
  for (let seed = 1; seed <= 5; seed += 1) {
    const trace = randomTest(plugin.protocol, { ...scenario, seed }, 500, 10);
    const branch = firstBranch(plugin, trace.scenario);
    for (const moment of replay(plugin.protocol, trace).slice(1)) extend(branch, moment);
    expect(trace.script.length).toBeGreaterThan(10);
    expect(reachedAt(goal, branch)).toBeNull();
  }
});
