/** @module-tag slow */
import { expect, test } from 'vitest';
import { endingOf, playComparison, printEnding } from '#testing/narration/compared-runs.ts';
import { comparisonOf } from './comparison-status.ts';
import { concludePair } from './ending.ts';
import { mapPair } from './pair.ts';

const CASES = [
  'zab: Compare raft, all, crash leader, all, Card n2 read',
  'raft: Compare zab, all, crash n3, Card n2 write',
  'raft: Compare two-phase, all, crash n2, all, Card n3 write',
  'raft: Compare zab, all, Isolate n1, Card n1 read',
  'raft: Compare multi-paxos, all, pause n3, Card n1 write',
  'raft/new-leader: Compare electionTimeout=600',
  'raft/figure-8: Compare off=current-term-commit',
  'zab/stale-read: Compare raft',
  'zab: all, pause n2, all, Card n1 write, all, Compare raft',
  'ring: all, Isolate n2, Card n2 write, all, Heal, all, Compare raft',
  'ring/replicas-down: Compare sloppy=false',
  'paxos/proposer-crashes: Compare off=adopt-reported-value',
  'two-phase/blocked-participants: Compare three-phase',
  'two-phase: 2, pause n4, all, Compare three-phase',
  'two-phase: 3, crash n1, all, Compare three-phase',
  'row holder-crashes zookeeper-lock consul-lock: all',
  'row tokens zookeeper-lock redlock: all',
  'row order chubby row-lock: all',
  'row primary-crashes postgres-async postgres-sync: all',
  'row no-operator redis raft: all',
];

test.each(CASES)('%s', async (line) => {
  const [start, actions] = line.split(': ');
  const lab = await playComparison(start!, actions!.split(', '));
  const ending = endingOf(lab)!;
  expect(printEnding(ending)).toMatchSnapshot();
  const [a, b] = mapPair(comparisonOf(lab).getState()!.labs, ({ store }) => store.getState());
  const swapped = (await concludePair([b, a], 'en'))!;
  for (const part of ['conclusions', 'steps', 'expandedSteps'] as const)
    expect(swapped[part], 'swapping the runs swaps the columns').toEqual(ending[part].toReversed());
  lab.dispose();
});

test.each([
  ['two-phase/guess-told', '“Agreement”'],
  ['raft/double-vote', '“At most one leader per term”'],
])('both runs of %s do harm, but only B names %s', async (pair, property) => {
  const { conclusions } = endingOf(await playComparison(`pair ${pair}`, []))!;
  expect(conclusions.map(({ rank }) => rank)).toEqual(['harm', 'harm']);
  expect(conclusions.map(({ facts }) => facts.slice(0, 2).some(({ text }) => text.includes(property)))).toEqual([
    false,
    true,
  ]);
});

const FAULTS = ['Compare three-phase', 'all', 'crash n2', 'all', 'restart n2', 'all', 'pause n3', 'all'];

test('a pair with four steps shows them all, even if three are faults or repairs', async () => {
  const { steps, expandedSteps } = endingOf(await playComparison('two-phase', FAULTS))!;
  expect(mapPair(steps, ({ length }) => length)).toEqual([4, 4]);
  expect(expandedSteps).toEqual(steps);
});

test('a long run shows four steps, and Why? adds twenty', async () => {
  const requests = Array.from({ length: 25 }, (_, index) => `request c1 put x ${index}`);
  const { steps, expandedSteps } = endingOf(await playComparison('raft', ['all', ...requests, 'Compare batch=8']))!;
  expect([...steps, ...expandedSteps].map(({ length }) => length)).toEqual([4, 4, 24, 24]);
  expect(steps[0].at(-1)!.title).toBe('c1’s write x = 24');
});
