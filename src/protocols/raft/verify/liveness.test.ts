/** Whom properties of liveness expect a leader of, and of whom they do not. */
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { runAndCheck } from '#testing/run-and-check.ts';
import { expect, test } from 'vitest';
import raft from '#protocols/raft/index.ts';
import { FIXED_LATENCY, servers } from '#protocols/kit/scenarios/scenario-spec.ts';

/** What breaks within forty election timeouts. */
function violatedBy(
  plan: string,
  { config, disks = {} }: Pick<Scenario, 'config'> & Partial<Scenario>,
): readonly string[] {
  const scenario: Scenario = {
    protocol: 'raft',
    servers: servers(5),
    clients: ['c1'],
    config: { ...config, sessions: false },
    off: [],
    seed: 1,
    network: FIXED_LATENCY,
    plan: parsePlan(plan),
    disks,
  };
  return runAndCheck(raft, scenario, 6_000).violated.map(({ property }) => property);
}

test('LeaderInTime expects nothing of voters who lack the members that would do, though a learner knows of them', () => {
  // Of n1 to n4 two are left. They would be enough without n1, but only n5 knows that it leaves.
  const plan = `
    20ms  fire n1 election
    200ms crash n4
    300ms cut n1-n2,n1-n3
    310ms request c1>n1 remove n1
    330ms crash n1`;
  expect(violatedBy(plan, { config: { voters: 'n1,n2,n3,n4', learners: 'n5' } })).toEqual([]);
});

test('OwnTermCommits waits for followers that have much to catch up with', () => {
  const disks = { n1: { currentTerm: 1, log: Array(60).fill(1) } };
  const config = { batch: 1, window: 1, snapshotEvery: 0 };
  expect(violatedBy('20ms fire n1 election', { config, disks })).toEqual([]);
});
