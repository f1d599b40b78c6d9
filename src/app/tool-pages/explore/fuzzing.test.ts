import { afterEach, expect, test, vi } from 'vitest';
import { fuzzerInPlace } from '#hosts/fuzz/in-place.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import { withThrowingCheck } from '#testing/checkers/planted-bug.ts';
import { startFuzzing } from './fuzzing.ts';
import { jobResults } from './job-results.ts';
import type { Finding, Job } from './job.ts';

afterEach(() => void vi.unstubAllGlobals());

test('a seed that throws fails the search, and no property is said to hold', { tags: 'slow' }, async () => {
  vi.stubGlobal('Worker', function () {
    return fuzzerInPlace(async () => withThrowingCheck(paxos, (seed) => seed === 3));
  });
  const request = { kind: 'fuzz', protocol: 'paxos', off: [], seed: 1, workers: 2, shape: null } as const;
  const seen: Partial<Job> = { request, finding: null };
  const job = await new Promise<Job>((resolve) => {
    startFuzzing(request, (change) => {
      if (Object.assign(seen, change).status !== undefined) resolve(seen as Job);
    });
  });
  expect([job.status, job.why]).toEqual(['failed', 'seed 3 could not be tested, because a worker failed: planted']);
  const statesOf = (one: Job) => jobResults(paxos, one).map(({ state }) => state);
  expect(statesOf(job)).not.toContain('holds');
  expect(statesOf({ ...job, status: 'stopped' })).toContain('holds');
});

test('a finding has its seed, and says whether shrinking was stopped', { tags: 'slow' }, async () => {
  vi.stubGlobal('Worker', function () {
    return fuzzerInPlace(async () => raft);
  });
  const find = (seed: number, stops: boolean) =>
    new Promise<Finding>((resolve) => {
      const off = ['vote-once'];
      const search = startFuzzing({ kind: 'fuzz', protocol: 'raft', off, seed, workers: 1, shape: null }, (change) => {
        if (stops && change.finding?.shrinking) search.stop();
        if (change.status === 'done') resolve(change.finding!);
      });
    });
  const stopped = await find(100, true);
  const shrunk = await find(stopped.seed!, false);
  expect(stopped.seed).toBeGreaterThanOrEqual(100);
  expect([stopped.isUnshrunk, shrunk.isUnshrunk, shrunk.seed]).toEqual([true, undefined, stopped.seed]);
  expect(shrunk.events).toBeLessThan(stopped.events);
});
