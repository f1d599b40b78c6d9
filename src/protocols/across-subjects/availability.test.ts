/**
 * Injects the faults in each subject's "Tolerates" list, leaves them in place, and checks that requests succeed in time.
 * Then does the same with whatever a user can do in the page. The liveness properties do not look at the clients.
 *
 * @module-tag slow
 */
import { describe, expect, inject, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { runExperiment, unmatchedLines } from '#testing/availability/experiment.ts';
import { GAPS, LastingFaults } from '#testing/availability/lasting/cases.ts';
import { CLUSTERS } from '#testing/availability/lasting/clusters.ts';
import { LIMITS, SENDS_ONCE } from '#testing/availability/lasting/limits.ts';
import { EXPERIMENTS } from '#testing/availability/subjects.ts';
import { plugins } from '#protocols/index.ts';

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

describe.each(Object.entries(CLUSTERS))('lasting faults in %s', (_, cluster) => {
  type Row = readonly [title: string, tryCases: (faults: LastingFaults) => void];
  test.for<Row>([
    ['one action', (faults) => faults.trySingles()],
    ...GAPS.flatMap((gap) =>
      [1, 2].map((half): Row => [`two actions (${gap}, half ${half})`, (faults) => faults.tryPairs(gap, half, seed)]),
    ),
    ['several actions', (faults) => faults.trySequences(seed)],
  ])('a healthy quorum serves after %s', async ([, tryCases], { annotate }) => {
    const faults = new LastingFaults(await load(cluster.subject), cluster);
    tryCases(faults);
    await annotate(`${faults.served} of ${faults.cases} cases required service`);
    expect(faults.failures).toEqual([]);
    expect(faults.served).toBeGreaterThan(0);
  });
});

test.each([...LIMITS, SENDS_ONCE])(
  'the reference states the exception for lasting faults: $words',
  async ({ words, subjects }) => {
    for (const subject of subjects)
      expect((await load(subject)).strings.en.fails).toContainEqual(expect.stringContaining(words));
  },
);

describe('the test catches', () => {
  test.each([
    ['zab', 'resend-missed-votes', 'wait 2500ms; cut n2-n3; wait 2500ms; crash n3', 'did not succeed'],
    ['zab', 'votes-need-both-directions', 'wait 25ms; cut n1>n3; wait 25ms; cut n3>n2', 'did not succeed'],
    [
      'raft with 3 servers',
      'probe-only-after-progress',
      'wait 2500ms; crash n1; restart n1 empty',
      'too many messages',
    ],
    [
      'multi-paxos',
      'former-members-only-inform',
      'wait 2500ms; clock n1 rate 4; wait 2500ms; request c2 remove n1',
      'did not succeed',
    ],
    ['two-phase with Paxos Commit', 'takeovers-wait-longer', 'wait 60ms; latency 200ms; crash n1', 'no locks'],
    ['primary-backup', 'driver-waits-longer', 'wait 25ms; latency 200ms', 'get x did not succeed'],
  ])('lasting faults in %s without the correction %s', async (name, correction, actions, failure) => {
    const cluster = CLUSTERS[name]!;
    const plugin = await load(cluster.subject);
    const [fixed, old] = [new LastingFaults(plugin, cluster), new LastingFaults(plugin, cluster, [correction])];
    for (const faults of [fixed, old]) faults.tryActions(actions.split('; '));
    expect([fixed.failures, old.failures]).toEqual([[], [expect.stringContaining(failure)]]);
  });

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
