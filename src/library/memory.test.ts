/** @module-tag slow */
import v8 from 'node:v8';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { setMemoryGuard } from '#base/memory-guard.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { serial } from '#testing/histories/histories.ts';
import { BadInput, judge, link, place, replay, rounds, run } from './index.ts';
import { beginWork, requireMemory } from './memory.ts';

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

/** The heap is empty when the work begins, and then has these sizes. */
function growHeap(...usedMb: number[]): void {
  fillHeap(0, ...usedMb);
}

beforeEach(() => {
  vi.spyOn(Date, 'now').mockImplementation(() => (nowMs += 1_000));
  onTestFinished(() => {
    vi.restoreAllMocks();
    beginWork();
  });
});

test('a history that does not fit is refused while it is read', () => {
  growHeap(1_400);
  expect(() => judge(HISTORY)).toThrow(BadInput);
  growHeap(1_400);
  expect(() => judge(HISTORY)).toThrow(MESSAGE);
});

test('garbage does not count', () => {
  growHeap(1_400, 100);
  expect(judge(HISTORY).reason).toBe('passed');
});

test('a search that fills the heap ends with the verdict unknown', async () => {
  setMemoryGuard(() => {});
  onTestFinished(() => setMemoryGuard(requireMemory));
  growHeap(1_400);
  expect(judge(HISTORY).reason).toBe('limit');
  const { code, out } = await commandLine('check history --json', { files: { history: HISTORY } });
  expect([code, JSON.parse(out).undecided]).toEqual([4, 'memory']);
});

test('a run whose events do not fit is refused, but still replays without them', async () => {
  const result = run('paxos', { until: 100 });
  const files = {};
  await commandLine('run paxos --until 100ms --save run', { plugins, files });
  growHeap(1_400);
  await expect(rounds(result)).rejects.toThrow(MESSAGE);
  expect(await commandLine('trace run', { plugins, files })).toMatchObject({
    code: 2,
    err: expect.stringContaining(MESSAGE),
  });
  expect((await commandLine('replay run --json', { plugins, files })).code).toBe(0);
});

test('a caller whose own data nearly fills the heap can still make small calls', async () => {
  for (const usedMb of [1_300, 1_450]) {
    fillHeap(usedMb);
    expect(judge(HISTORY).reason).toBe('passed');
    const result = run('raft', { plan: '1s write x = 1' });
    expect((await replay(await link(result.trace))).ok).toBe(true);
    expect((await rounds(result)).rounds).not.toEqual([]);
    expect(place('ring', { nodes: ['a'], keys: ['k'] }).owners).toEqual({ k: 'a' });
  }
});

test('a call may use only the room that its caller has left', () => {
  fillHeap(1_000, 1_200);
  expect(judge(HISTORY).reason).toBe('passed');
  fillHeap(1_000, 1_400);
  expect(() => judge(HISTORY)).toThrow(MESSAGE);
});

test('a run that fills the heap is stopped', () => {
  fillHeap(0, 0, 0, 0, 0, 0, 1_400);
  expect(() => run('raft', { until: 1_000 })).toThrow(MESSAGE);
});

const scenario = (field: string): string => `{"consensusLab":15,"protocol":"raft",${field}}`;

test.for<readonly [what: string, line: string, text: string]>([
  ['a plan with many lines', 'run raft --plan a.txt', '1s heal\n'.repeat(40_000)],
  ['a plan with a long value', 'run raft --plan a.txt', `1s write x = ${'a'.repeat(2e6)}`],
  ['a scenario with many values', 'replay a.txt', scenario(`"disks":{"n1":[${'{},'.repeat(300_000)}{}]}`)],
  ['a run with a long action', 'replay a.txt', scenario(`"script":["0 0ms request c1 put x ${'a'.repeat(2e6)}"]`)],
  ['a log with many lines', 'trace a.txt', '\n'.repeat(1e6)],
  ['many keys', 'place ring --nodes 3 --keys a.txt', 'k\n'.repeat(200_000)],
  ['many nodes', 'place ring --nodes a.txt --keys a.txt', 'n,'.repeat(20_000)],
  ['many submissions', 'grade a.txt --challenge first-leader', 'a\n'.repeat(40_000)],
])('%s is refused before it fills the heap', async ([, line, text]) => {
  fillHeap(1_450);
  beginWork();
  const { code, err } = await commandLine(line, { plugins, files: { 'a.txt': text } });
  expect([code, err.slice(0, 200)]).toEqual([2, expect.stringContaining(MESSAGE)]);
});
