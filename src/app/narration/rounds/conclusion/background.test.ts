/**
 * What the headlines and the conclusion say about a run with background requests.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { conclusionsOf, readingOf } from '#app/narration/rounds/stops.ts';
import { finaleAt } from '#app/play/stepping/experiments.ts';
import { isNews } from '#app/play/stepping/headlines.ts';
import { countWrites } from '#app/play/stepping/traffic.ts';
import { sum } from '#base/numbers.ts';
import { Rng } from '#base/rng.ts';
import { items } from '#base/sequence.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { alarmClaims } from '#testing/clicks/progress.ts';
import { ALL_ROUNDS, runExperiment, type Step } from '#testing/narration/experiment.ts';

const SUBJECTS = { raft, zab, twoPhase, ring, multiPaxos };
type Subject = keyof typeof SUBJECTS;

async function conclude(subject: Subject, ...steps: readonly Step[]) {
  const lab = await runExperiment(SUBJECTS[subject], [ALL_ROUNDS, ...steps]);
  const { branch, cursor } = lab.store.getState();
  lab.dispose();
  const reading = await readingOf(branch, 'en');
  const { conclusion, experiments } = finaleAt(
    await conclusionsOf(reading),
    branch,
    cursor,
    { name: '', text: '' },
    'en',
  );
  const news = reading
    .whole(branch)
    .filter((round) => round.to > branch.script[0]![0] && isNews(reading, branch, round));
  return {
    headline: conclusion.text,
    facts: conclusion.facts.map(({ text }) => text),
    news: news.map(({ text }) => text),
    counts: countWrites(branch.histories[cursor]!),
    experiments,
    end: { branch, cursor },
  };
}

const underTraffic = (subject: Subject, steps: string) => conclude(subject, 'Traffic', ...steps.split(', '), 'Traffic');

test.each<[Subject, string, string]>([
  [
    'raft',
    '100ms, Isolate n3, 1200ms, Heal, 600ms',
    'n2 leads term 2, and n1 and n3 follow it. Writes stopped for 496 ms.',
  ],
  [
    'raft',
    '400ms, pause n2, 400ms, Heal, 400ms',
    'n3 leads term 1, and n1 and n2 follow it. n2 has caught up on missed writes.',
  ],
  ['raft', '300ms, Isolate c1, 600ms', 'n3 leads term 1, and n1 and n2 follow it. c1’s writes stopped succeeding.'],
  [
    'twoPhase',
    '200ms, crash n3, 1500ms, Heal, 600ms',
    'Transactions began to abort, because n3 was down. Later ones committed.',
  ],
  [
    'twoPhase',
    '50ms, crash n1, 1500ms, Heal, 800ms',
    'n2, n3 and n4 were blocked while n1 was down. Later transactions committed.',
  ],
  [
    'twoPhase',
    'crash n1, 900ms',
    'New transactions got no response, because n1 was down. c1’s writes stopped succeeding.',
  ],
  [
    'twoPhase',
    '150ms, pause n2, 200ms, Heal, 600ms',
    'No write in the traffic was aborted. c1 waited 249 ms for a write.',
  ],
  ['ring', '300ms, Isolate n4, 1500ms', 'n4 is cut off, and 6 of 29 keys have only 2 live copies.'],
])('in %s after %s, the cluster leads, writes are counted and no probe is news', async (subject, steps, expected) => {
  const { headline, facts, news, counts, end } = await underTraffic(subject, steps);
  expect(alarmClaims(end, headline).filter(({ holds }) => !holds)).toEqual([]);
  expect(headline).toBe(expected);
  const counted = facts
    .find((text) => text.startsWith('Writes:'))!
    .match(/\d+/g)!
    .map(Number);
  expect(counted).toEqual(Object.values(counts).filter((count) => count > 0));
  // The story's own write is x = 1.
  expect(facts.filter((text) => /=|read|no value/.test(text) && !/x.=.1\b/.test(text))).toEqual([]);
  expect(news.filter((text) => /\bread|no value|for the lock/.test(text))).toEqual([]);
});

test.each<[Subject, readonly Step[]]>([
  ['ring', []],
  ['twoPhase', []],
  ['raft', ['Isolate n3', ALL_ROUNDS, 'client c2 at n3', 'request c2>n3 put x 2', ALL_ROUNDS, 'Heal', ALL_ROUNDS]],
])('in %s after %j, the writes of undisturbed traffic are the result', async (subject, steps) => {
  const { headline, counts } = await conclude(subject, ...steps, 'Traffic', '600ms', 'Traffic');
  // The story has a write of its own.
  expect(headline).toBe(`All ${Object.values(counts)[0]! - 1} writes in the traffic succeeded.`);
});

const STOPPED = 'c1’s writes stopped succeeding.';
const NO_COPY = '2 of 28 keys have no live copy.';

test.each<[Subject, string, RegExp, string]>([
  ['zab', '500ms, crash n3, 150ms', /^n2 leads/, STOPPED],
  ['raft', '500ms, crash n3, 150ms', /^n\d leads/, STOPPED],
  ['twoPhase', '200ms, crash n3, 900ms, Heal', /abort/, STOPPED],
  ['ring', 'partition n1,n2,c1 | n3,n4,n5,n6,n7,n8, 1200ms', /^n1 and n2 are cut off, and .* hints\.$/, NO_COPY],
  [
    'ring',
    'crash n5, partition n1,n2,c1 | n3,n4,n5,n6,n7,n8, 1200ms',
    /^The network is split, and .* hints\.$/,
    NO_COPY,
  ],
])('%s raises no false alarm after %s, and the probes catch a planted one', async (subject, steps, expected, alarm) => {
  const { headline, facts, end } = await underTraffic(subject, steps);
  expect(alarmClaims(end, [headline, ...facts].join(' ')).filter(({ holds }) => !holds)).toEqual([]);
  expect(headline).toMatch(expected);
  expect(alarmClaims(end, alarm)).toMatchObject([{ holds: false }]);
});

test('discarded writes are named below the cluster’s fate', async () => {
  const { headline, facts } = await underTraffic('zab', '400ms, pause n3, 1500ms, Heal, 600ms');
  expect(headline).toMatch(/^n2 leads epoch 2, and n1 and n3 follow it/);
  expect(facts[0]).toMatch(/^z.=.6.* are lost: n3 was paused, and epoch 2 began without them/);
  expect(facts.join()).not.toContain('never received');
});

test.each([
  ['n1', true],
  ['n3', false],
])('only a follower’s return forces an election: %s', async (node, isForced) => {
  const { facts } = await underTraffic('raft', `300ms, Isolate ${node}, 1500ms, Heal, 1200ms`);
  expect(facts[0]!.includes('raised its term while it was cut off')).toBe(isForced);
});

test('harm to a background write leads', async () => {
  const steps = '100ms, crash n1, 400ms, crash n2, crash n3, restart n1, restart n2 empty, 1500ms';
  expect((await underTraffic('raft', steps)).headline).toMatch(/^The committed writes y.=.2.* were lost/);
});

test('the user’s own write leads if it is the last action under traffic', async () => {
  const { headline } = await underTraffic('raft', '300ms, client c2 at n3, request c2>n3 put x 99, 600ms');
  expect(headline).toMatch(/^x.=.99 is committed/);
});

test('a repair asks about the cluster, and not about an open background write', async () => {
  const { experiments } = await underTraffic('raft', '400ms, crash n1, crash n2, 600ms');
  expect(experiments[0]!.question).toBe('Does the cluster recover?');
});

test('a workload that the user starts is counted too', async () => {
  const steps = ['request c1 workload 100ms', '400ms', 'crash n1', '2500ms', 'request c1 workload off'];
  const { headline, facts } = await conclude('multiPaxos', ...steps);
  expect(headline).toMatch(/^n2 leads/);
  expect(facts[0]).toMatch(/^Writes: \d+ succeeded, 1 unanswered/);
});

test('blocking after a lost decision leads, although every transaction commits', async () => {
  const { headline } = await conclude(
    'twoPhase',
    'Traffic',
    5,
    'crash n1',
    'Lose',
    '900ms',
    'Heal',
    '600ms',
    'Traffic',
  );
  expect(headline).toBe('n2, n3 and n4 were blocked while n1 was down. The transaction has since committed.');
});

test.each([1, 2, 3, 4, 5, 6])('with seed %i, several outages are counted and added up', async (seed) => {
  const rng = new Rng(seed);
  const faults = ['pause n1, pause n2, pause n3', 'crash n1, crash n2'];
  const durations = Array.from({ length: 2 + (seed % 2) }, () => 700 + rng.below(900));
  const steps = durations.map((ms) => `${rng.pick(faults)}, ${ms}ms, Heal, 1500ms`);
  const { headline, facts, end } = await underTraffic('raft', `400ms, ${steps.join(', ')}`);
  const successes = items(end.branch.histories[end.cursor]!.operations)
    .filter(({ command, returned }) => (command as { op: string }).op === 'put' && returned?.outcome === 'ok')
    .map(({ returned }) => returned!.at)
    .slice(1);
  const gaps = successes.flatMap((at, index) =>
    at - (successes[index - 1] ?? at) > 600 ? at - successes[index - 1]! : [],
  );
  expect(gaps).toHaveLength(durations.length);
  const [, count, seconds] = /Writes stopped (twice|3 times), for (\S+) s in total/.exec(
    [headline, ...facts].join(' '),
  )!;
  expect(count).toBe(durations.length === 2 ? 'twice' : '3 times');
  // An outage lasts at least as long as its fault, and ends before the client's next success.
  expect(1_000 * Number(seconds)).toBeGreaterThan(sum(durations) - 50);
  expect(1_000 * Number(seconds)).toBeLessThan(sum(gaps) + 50);
});

test('a client that is cut off waits, but writes do not stop', async () => {
  const { headline } = await underTraffic('raft', '400ms, Isolate c1, 1000ms, Heal, 1500ms');
  expect(headline).toMatch(/ c1 waited 1\.\d s for a write\.$/);
});
