import { expect, test } from 'vitest';
import { firstBranch } from '#app/run/branch.ts';
import { assemble } from '#app/share/scenario.ts';
import { followingTimeouts } from '#model/typed-settings.ts';
import redlock from '#protocols/redlock/index.ts';
import type { Exercise } from './exercise.ts';
import { scenarioChange } from './start-change.ts';

const { settings } = redlock.protocol;

test('a timeout follows the lease up and down, until it is set', () => {
  expect(followingTimeouts(settings, {}, { ttl: 30_000 })).toEqual({ giveUpAfter: 73_000 });
  expect(followingTimeouts(settings, { ttl: 30_000, giveUpAfter: 73_000 }, { ttl: 500 })).toEqual({
    giveUpAfter: 15_000,
  });
  expect(followingTimeouts(settings, { giveUpAfter: 2_000 }, { ttl: 30_000 })).toEqual({});
});

test('a student who may change the lease may also have the timeout that follows it, but no other', () => {
  const { scenario } = assemble(redlock, {});
  const exercise = { start: firstBranch(redlock, scenario), goal: 'set ttl 30000', challenge: null } as Exercise;
  const changeWith = (giveUpAfter: number) =>
    scenarioChange(exercise, { ...scenario, config: { ...scenario.config, ttl: 30_000, giveUpAfter } });
  expect([15_000, 73_000, 99_000].map(changeWith)).toEqual([null, null, 'settings']);
});
