/** @module-tag slow */
import v8 from 'node:v8';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { setMemoryGuard } from '#base/memory-guard.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { serial } from '#testing/histories/histories.ts';
import { BadInput, judge, rounds, run } from './index.ts';
import { requireMemory } from './memory.ts';

const HISTORY = serial('write 1', 'read nil -> 1');
const MESSAGE = 'this input needs more memory than Node allows';

let nowMs = Date.now();

/** Sets the used heap, in MB, for each of the next measurements. The last value stays. */
function fillHeap(...usedMb: number[]): void {
  const statistics = { ...v8.getHeapStatistics(), heap_size_limit: 1_500e6 };
  vi.spyOn(v8, 'getHeapStatistics').mockImplementation(() => ({
    ...statistics,
    used_heap_size: 1e6 * (usedMb.length > 1 ? usedMb.shift()! : usedMb[0]!),
  }));
}

beforeEach(() => {
  vi.spyOn(Date, 'now').mockImplementation(() => (nowMs += 1_000));
  onTestFinished(() => void vi.restoreAllMocks());
});

test('a history that does not fit is refused while it is read', () => {
  fillHeap(1_400);
  expect(() => judge(HISTORY)).toThrow(BadInput);
  expect(() => judge(HISTORY)).toThrow(MESSAGE);
});

test('garbage does not count', () => {
  fillHeap(1_400, 100);
  expect(judge(HISTORY).reason).toBe('passed');
});

test('a search that fills the heap ends with the verdict unknown', async () => {
  setMemoryGuard(() => {});
  onTestFinished(() => setMemoryGuard(requireMemory));
  fillHeap(1_400);
  expect(judge(HISTORY).reason).toBe('limit');
  const { code, out } = await commandLine('check history --json', { files: { history: HISTORY } });
  expect([code, JSON.parse(out).undecided]).toEqual([4, 'memory']);
});

test('a run whose events do not fit is refused, but still replays without them', async () => {
  const result = run('paxos', { until: 100 });
  const files = {};
  await commandLine('run paxos --until 100ms --save run', { plugins, files });
  fillHeap(1_400);
  await expect(rounds(result)).rejects.toThrow(MESSAGE);
  expect(await commandLine('trace run', { plugins, files })).toMatchObject({
    code: 2,
    err: expect.stringContaining(MESSAGE),
  });
  expect((await commandLine('replay run --json', { plugins, files })).code).toBe(0);
});
