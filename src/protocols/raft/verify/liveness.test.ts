/** Tests when the liveness properties expect progress and when they do not. */
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { runAndCheck } from '#testing/runs/run-and-check.ts';
import { expect, test } from 'vitest';
import raft from '#protocols/raft/index.ts';
import { FIXED_LATENCY, servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';

/** Returns the properties that are violated within forty election timeouts. */
function violatedBy(
  plan: string,
  { config, disks = {}, off = [] }: Pick<Scenario, 'config'> & Partial<Scenario>,
): readonly string[] {
  const scenario: Scenario = {
    protocol: 'raft',
    servers: servers(5),
    clients: ['c1', 'c2'],
    config: { ...config, sessions: false },
    off,
    seed: 1,
    network: FIXED_LATENCY,
    plan: parsePlan(plan),
    disks,
  };
  return runAndCheck(raft, scenario, 6_000).violated.map(({ property }) => property);
}

test('LeaderInTime expects no leader if only a learner knows the configuration that would allow one', () => {
  // Two of n1 to n4 are left. They would be a majority without n1, but only n5 knows that n1 is being removed.
  const plan = `
    20ms  fire n1 election
    200ms crash n4
    300ms cut n1-n2,n1-n3
    310ms request c1>n1 remove n1
    330ms crash n1`;
  expect(violatedBy(plan, { config: { voters: 'n1,n2,n3,n4', learners: 'n5' } })).toEqual([]);
});

test('OwnTermCommits allows time for lagging followers to catch up', () => {
  const disks = { n1: { currentTerm: 1, log: Array(60).fill(1) } };
  const config = { batch: 1, window: 1, snapshotEvery: 0 };
  expect(violatedBy('20ms fire n1 election', { config, disks })).toEqual([]);
});

test.each([
  ['is back in the quorum', '1020ms slow n1>n2 off'],
  ['is still outside the quorum', ''],
])('NoNeedlessElection allows the election that a late TimeoutNow starts if its target %s', (_, repair) => {
  const plan = `
    20ms   fire n1 election
    900ms  latency 10ms
    980ms  request c1>n1 transfer n2
    1s     slow n1>n2 1s
    ${repair}`;
  expect(violatedBy(plan, { config: {} })).toEqual([]);
});

test.each(['cut n1-n2,n1-n3,n1-n4,n1-n5', 'hold n1-n2,n1-n3,n1-n4,n1-n5'])(
  'TransferInTime expects no transfer if "%s" stops TimeoutNow on its way',
  (fault) => {
    // At this latency, an ordinary election ends after the deadline of the transfer.
    const plan = `
      20ms   fire n1 election
      100ms  latency 48ms
      1s     request c1>n1 transfer n2
      1160ms ${fault}`;
    expect(violatedBy(plan, { config: {} })).toEqual([]);
  },
);

test.each(['cut', 'hold'])('TransferInTime still expects the transfer after a %s that follows TimeoutNow', (fault) => {
  // Without the rule, the other followers refuse the target's pre-vote, because they have just heard from the leader.
  const plan = `
    20ms   fire n1 election
    100ms  latency 48ms
    1s     request c1>n1 transfer n2
    1200ms ${fault} n1-n2,n1-n3,n1-n4,n1-n5`;
  expect(violatedBy(plan, { config: {}, off: ['transfer-skips-pre-vote'] })).toEqual(['TransferInTime']);
  expect(violatedBy(plan, { config: {} })).toEqual([]);
});

test.each(['cut', 'hold'])('TransferInTime ignores a %s that only stops a duplicate of TimeoutNow', (fault) => {
  const plan = `
    20ms   fire n1 election
    100ms  latency 48ms
    900ms  duplication 100%
    1s     request c1>n1 transfer n2
    1210ms ${fault} n1>n2`;
  expect(violatedBy(plan, { config: {}, off: ['transfer-skips-pre-vote'] })).toEqual(['TransferInTime']);
});

test('TransferInTime ignores the loss of a TimeoutNow from an earlier term', () => {
  const plan = `
    20ms   fire n1 election
    100ms  latency 48ms
    1s     request c1>n1 transfer n2
    1150ms hold n1>n2#107
    1400ms latency 10ms
    1500ms crash n1,n2,n3,n4,n5
    1600ms restart n1,n2,n3,n4,n5
    1750ms fire n1 election
    1900ms latency 48ms
    3s     request c2>n1 transfer n2
    3210ms cut n1>n2`;
  expect(violatedBy(plan, { config: {}, off: ['transfer-skips-pre-vote'] })).toEqual(['TransferInTime']);
});

test('TransferInTime expects no transfer if a fast clock makes the leader give up and accept a write', () => {
  const plan = `
    20ms   fire n1 election
    100ms  latency 48ms
    1s     request c1>n1 transfer n2
    1115ms request c2>n1 put x 1
    1145ms clock n1 rate 10
    1200ms crash n1`;
  expect(violatedBy(plan, { config: {} })).toEqual([]);
});
