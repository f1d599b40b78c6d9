/**
 * `fuzz --plan` names the lines that had no effect in any run.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { ownFile } from '#testing/own-protocols/own-files.ts';

const files = {
  'quiet.ts': ownFile(''),
  'sometimes.ts': ownFile(`start(node) { node.setTimer('lead', 1, 100); },
timers: { lead(node) { node.state.n = 1; } }, leads: ({ id, state }) => (id === 'n1' && state.n ? 1 : null),`),
  'broken.ts': ownFile(`start(node) { node.setTimer('fail', 50); },
timers: { fail(node) { node.state.n = 1; } }, properties: { Zero: ({ n1 }) => !n1?.n || 'not zero' },`),
};
const fuzz = (line: string) => commandLine(`fuzz ${line} --workers 1 --no-shrink`, { plugins, files });

test('only the lines without effect are named, with their reasons', async () => {
  const { code, err } = await fuzz('quiet.ts --seeds 2 --plan "1ms crash leader; 2ms crash n1,n2; 3ms crash n1"');
  expect(code).toBe(0);
  expect(err.trim().split('\n')).toEqual([
    expect.stringContaining('"1ms crash leader" had no effect in any run: there is no leader'),
    expect.stringContaining('"3ms crash n1" had no effect in any run: n1 is'),
  ]);
});

test('a line that has an effect in some runs is not named', async () => {
  const warns = async (seeds: string) => (await fuzz(`sometimes.ts ${seeds} --plan "50ms crash leader"`)).err !== '';
  const alone = await Promise.all([1, 2, 3, 4].map((seed) => warns(`--from ${seed} --seeds 1`)));
  expect(new Set(alone)).toEqual(new Set([true, false]));
  expect(await warns('--seeds 4')).toBe(false);
});

test('the lines after a violation are named as not reached', async () => {
  expect(await fuzz('broken.ts --seeds 1 --plan "1ms crash n2; 1s restart n2"')).toMatchObject({
    code: 1,
    err: expect.stringContaining('no run reached "1000ms restart n2"'),
  });
});

test('a request that waits for a leader counts once it is sent', async () => {
  const { err } = await fuzz(
    'raft --seeds 1 --set waitForLeader=true --plan "1ms request c1>leader get x; 1s crash n1"',
  );
  expect(err).toBe('');
});
