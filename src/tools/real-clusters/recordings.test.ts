/**
 * Checks the lab against what real clusters did. Only the last test starts servers.
 * @module-tag slow
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, test } from 'vitest';
import { withUncorrected } from '#model/corrections.ts';
import { root } from '#setup/dependencies.mjs';
import { runsAllCases } from '#testing/vitest/sample.ts';
import { findDifferences, runInLab, SEEDS } from './lab-run.ts';
import { prepareJob, withSettings } from './prepare.ts';
import { findMissingRequirement, runOnRealCluster } from './real-run.ts';
import { agrees, countAgreement, listExperiments, readRecordings, REPEATS, type Recording } from './recordings.ts';
import type { Job } from './sandbox/job.ts';
import { ETCD, SYSTEMS, ZOOKEEPER, type System } from './systems.ts';

/** Whether some seed gives the real outcome, apart from exactly the recorded differences. */
function matches(system: System, job: Job, { seed, facts, differences }: Recording): boolean {
  return [seed, ...SEEDS].some((one) =>
    isDeepStrictEqual(findDifferences(runInLab(system, job, one), facts), differences),
  );
}

describe.each(SYSTEMS)('$title', (system) => {
  const experiments = listExperiments(system);
  const recordings = readRecordings(system);
  const runsOf = (name: string) => recordings.filter(({ experiment }) => experiment === name);

  for (const [name, options] of experiments) {
    test(`the lab matches the recording of ${name}`, () => {
      const job = prepareJob(system, options);
      const runs = runsOf(name);
      expect(runs).toHaveLength(runs.every(agrees) ? 1 : 1 + REPEATS);
      const run = runs.find(agrees) ?? runs[0]!;
      const differences = matches(system, job, run)
        ? run.differences
        : findDifferences(runInLab(system, job, run.seed), run.facts);
      expect(differences).toEqual(run.differences);
    });
  }

  test('exactly the experiments that disagreed have an explanation', () => {
    const disagreeing = recordings.filter((run) => !agrees(run)).map(({ experiment }) => experiment);
    expect(new Set(system.differences.flatMap((row) => row.experiments ?? []))).toEqual(new Set(disagreeing));
  });

  test.each(system.differences.filter(({ remedy }) => remedy))('$remedy removes its difference', (row) => {
    for (const name of row.experiments!) {
      const job = prepareJob(system, withSettings(experiments.get(name)!, row.remedy));
      expect(
        runsOf(name)
          .toReversed()
          .some((run) => matches(system, job, { ...run, differences: {} })),
      ).toBe(true);
    }
  });

  test('the manual gives the recorded totals', () => {
    const { product, total, always, sometimes, never } = countAgreement(system);
    const row = readFileSync(join(root, 'docs/trust.md'), 'utf8')
      .split('\n')
      .find((line) => line.startsWith(`| [${product}]`));
    expect(row).toContain(`| ${total} | ${always} | ${sometimes} | ${never} |`);
  });
});

test.each([
  ['resend-missed-votes', 'best-waits-for-two', ZOOKEEPER, {}],
  // With a wait shorter than the lab's default, the election can end before the best vote is relayed.
  ['hold-vote-after-one-follower', 'relay-misses-follower', ZOOKEEPER, { finalizeWait: 200 }],
  ['leader-sync-waits-for-own-writes', 'sync-at-deposed-leader', ZOOKEEPER, {}],
  ['reply-through-forwarder', 'forwarded-write', ETCD, {}],
])('without the correction %s, no seed matches %s', (correction, name, system, settings) => {
  const job = prepareJob(system, withSettings(listExperiments(system).get(name)!, settings));
  const recording = readRecordings(system).find(({ experiment }) => experiment === name)!;
  expect(matches(system, job, recording)).toBe(true);
  expect(matches(system, { ...job, scenario: withUncorrected(job.scenario, [correction]) }, recording)).toBe(false);
});

// These plans leave only one possible leader at each step.
test.for([
  ['best-waits-for-one', ZOOKEEPER],
  ['longest-log-wins', ETCD],
] as const)('a real cluster repeats the recording of %s', { timeout: 300_000 }, async ([name, system], context) => {
  const obstacle = runsAllCases() ? findMissingRequirement(system) : 'Only test:full starts real servers.';
  context.skip(obstacle !== null, obstacle ?? '');
  const { facts } = await runOnRealCluster(prepareJob(system, listExperiments(system).get(name)!));
  expect(facts).toEqual(readRecordings(system).find(({ experiment }) => experiment === name)!.facts);
});
