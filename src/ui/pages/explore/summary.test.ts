import { expect, test } from 'vitest';
import { exploration, plannedJob } from '#app/tool-pages/explore/explore.ts';
import { jobResults } from '#app/tool-pages/explore/job-results.ts';
import { foundShortest, type ExploreFigures, type Job } from '#app/tool-pages/explore/job.ts';
import raft from '#protocols/raft/index.ts';
import redlock from '#protocols/redlock/index.ts';
import sharded from '#protocols/sharded/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { summariseSearch } from './summary.ts';

const { draft } = exploration.store.getState();
const planned = plannedJob(raft, draft)!;
const complete = { status: 'done', figures: { ...(planned.figures as ExploreFigures), complete: true } } as const;
const fuzz: Job = { ...plannedJob(raft, { ...draft, kind: 'fuzz' })!, status: 'stopped' };
const LIMITS = 'With 3 servers, terms up to 2 and at most 2 timeouts';

test.each<[string, Partial<Job>]>([
  [
    `${LIMITS}, no schedule violates the 2 properties that were checked.`,
    { ...complete, cases: { ElectionSafety: 1, VoteOnce: 1 } },
  ],
  [`${LIMITS}, no property had anything to check.`, complete],
  [
    `${LIMITS}, no guarantee is violated, but some schedules show a failure.`,
    { ...complete, unguaranteed: [{ property: 'VoteOnce', cause: 'crash' }] },
  ],
  ['No violation has been found so far.', { status: 'paused' }],
  ['The search stopped before it had tried every schedule.', { status: 'stopped' }],
  ['The search ran out of memory before it had tried every schedule.', { status: 'done', full: true }],
  ['The search failed: a worker failed.', { status: 'failed', why: 'a worker failed' }],
  ['The search stopped before any test had finished.', fuzz],
  [
    'In 7 random tests, no guarantee was violated.',
    { ...fuzz, figures: { kind: 'fuzz', runs: 7, events: 9, simulated: 9 } },
  ],
])('a search claims only what it has covered: %s', (text, job) => {
  expect(summariseSearch({ job: { ...planned, ...job }, plugin: raft }, 'en').text).toBe(text);
});

test('only a breadth-first search that was not cut short has found the shortest schedule', () => {
  const deep = plannedJob(raft, { ...draft, order: 'depth' })!;
  const jobs = [planned, { ...planned, full: true }, deep, fuzz];
  expect(jobs.map((job) => foundShortest({ ...job, status: 'done' }))).toEqual([true, false, false, false]);
});

test.each([
  ['servers, terms up to', sharded],
  ['servers, ballots up to', twoPhase],
  ['servers and at most', redlock],
])('the limits name what the search really bounds: %s', (words, plugin) => {
  const job = { ...plannedJob(plugin, draft)!, ...complete };
  expect(summariseSearch({ job, plugin }, 'en').text).toContain(words);
});

test.each([
  ['check-quorum', 'LeaderInReach'],
  ['pre-vote', 'NoNeedlessElection'],
])('without %s, the advice is to test %s at random, and not to lower the limits', (rule, property) => {
  const job: Job = { ...plannedJob(raft, { ...draft, off: [rule] })!, status: 'stopped' };
  const { title } = raft.strings.en.properties[property]!;
  expect(jobResults(raft, job).find(({ name }) => name === property)?.unchecked).toBe('timed');
  expect(summariseSearch({ job, plugin: raft }, 'en').facts.slice(1)).toEqual([
    [`This search cannot check “${title}”. Use random tests to see what happens with these rules.`, 'warn'],
  ]);
});

test('without a rule whose properties are checked, the advice is to lower the limits', () => {
  const job: Job = { ...plannedJob(raft, { ...draft, off: ['vote-once'] })!, status: 'stopped' };
  expect(summariseSearch({ job, plugin: raft }, 'en').facts[1]![0]).toContain('Lower the limits');
});

test('a rule whose feature the search leaves out is left to random tests', () => {
  const job = { ...plannedJob(zab, { ...draft, protocol: 'zab', off: ['session-table'] })!, ...complete };
  expect(summariseSearch({ job, plugin: zab }, 'en').facts[0]![0]).toMatch(/^This search cannot check “/);
});
