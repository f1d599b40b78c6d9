/**
 * Injects the faults in each subject's "Tolerates" list, leaves them in place, and checks that requests succeed in time.
 * The liveness properties cannot do that, because they apply only after all faults have ended.
 *
 * @module-tag slow
 */
import { describe, expect, inject, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { runExperiment, unmatchedLines } from '#testing/availability/experiment.ts';
import { EXPERIMENTS } from '#testing/availability/subjects.ts';
import { plugins } from './index.ts';

const seed = inject('propertySeed');
const load = (subject: string): Promise<ProtocolPlugin> => plugins.find(({ name }) => name === subject)!.load();

test('every subject has experiments', () => {
  expect(Object.keys(EXPERIMENTS).toSorted()).toEqual(plugins.map(({ name }) => name).toSorted());
});

describe.each(Object.entries(EXPERIMENTS))('%s', (subject, experiments) => {
  test('has faults for exactly the lines of its list', async () => {
    const { survives } = (await load(subject)).strings.en;
    expect(survives).not.toEqual([]);
    expect(unmatchedLines(survives, experiments)).toEqual([]);
  });

  for (const [index, experiment] of experiments.entries())
    for (const cluster of experiment.clusters)
      test(`serves requests in experiment ${index + 1} with ${JSON.stringify(cluster)}`, async ({ annotate }) => {
        const { singles, combinations, failures } = runExperiment(await load(subject), experiment, cluster, seed);
        await annotate(`${singles} single faults and ${combinations} combinations`);
        expect(failures).toEqual([]);
      });
});

describe('the test catches', () => {
  test('a line that is added to a list or removed from it', async () => {
    const [first, ...others] = (await load('raft')).strings.en.survives;
    expect(unmatchedLines([...others, 'a flood'], EXPERIMENTS['raft']!)).toEqual(['a flood', first]);
  });

  test.each([
    ['ring', 'forwards a write to a dead replica', /put x 2 did not succeed.*ms crash n\d\n/s],
    ['multi-paxos', 'keeps redirecting a client to a leader that is cut off', /did not succeed.*ms cut /s],
    ['redis-lock', 'loses a lock over one missed extension', /c1 did not keep its lock.*ms restart n1/s],
  ])('%s in format 5, which %s', async (subject, _, failure) => {
    const experiment = EXPERIMENTS[subject]![0]!;
    const { failures } = runExperiment(await load(subject), experiment, experiment.clusters[0]!, seed, 5);
    expect(failures).toContainEqual(expect.stringMatching(failure));
  });
});
