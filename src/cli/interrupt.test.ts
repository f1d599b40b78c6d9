/**
 * At Ctrl-C, a search reports what it has covered, and never a pass.
 * @module-tag slow
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import paxos from '#protocols/paxos/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { LAB } from '#testing/command-line/lab-program.ts';
import { withThrowingCheck } from '#testing/checkers/planted-bug.ts';

/** Presses Ctrl-C soon after the search has started. */
const PRESS = `data:text/javascript,process.on('newListener', (name) => name === 'SIGINT' && setTimeout(() => process.kill(process.pid, name), 500))`;

test
  .skipIf(process.platform === 'win32')
  .each([
    'fuzz paxos --minutes 10 --workers 1',
    'fuzz paxos --minutes 10 --workers 2',
    'explore raft --terms 5 --crashes 3 --workers 1',
    'explore raft --terms 5 --crashes 3 --workers 2 --order random',
  ])('%s prints its report, and then ends by the signal (skipped on Windows)', { timeout: 120_000 }, async (line) => {
  const child = spawn(process.execPath, ['--import', PRESS, ...LAB, ...line.split(' '), '--json']);
  const [out, [, signal]] = await Promise.all([text(child.stdout), once(child, 'exit')]);
  const { outcome, properties, propertyDetails } = JSON.parse(out);
  expect([signal, outcome.state]).toEqual(['SIGINT', 'not-checked']);
  expect(Object.values(properties)).not.toContain('holds');
  expect(Object.keys(propertyDetails).toSorted()).toEqual(Object.keys(properties).toSorted());
});

/** Runs the line, and presses Ctrl-C when a run of this seed is checked. */
function interruptAtSeed(line: string, seed: number) {
  const controller = new AbortController();
  const plugin = withThrowingCheck(paxos, (current) => {
    if (current >= seed) controller.abort();
    return false;
  });
  return commandLine(line, { plugins: [{ name: 'paxos', load: async () => plugin }], interrupt: controller.signal });
}

test('fuzz counts its runs, and gives no verdict', async () => {
  const { code, out } = await interruptAtSeed('fuzz paxos --minutes 10 --workers 1', 100);
  expect(code).toBe(130);
  expect(out).toMatch(/^Paxos.*: [1-9]\d* runs?, [^]*\nthe tests were interrupted, so there is no verdict\n$/);
});

test('a merge with an interrupted shard is not a pass', async () => {
  const { out } = await interruptAtSeed('fuzz paxos --seeds 100000 --shard 1/1 --workers 1 --json', 2);
  const merged = await commandLine('fuzz --merge 1.json', { plugins, files: { '1.json': out } });
  expect(merged).toMatchObject({ code: 2, out: expect.stringContaining('a shard was interrupted') });
});
