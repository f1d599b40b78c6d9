/** Tests how the page shows each of the five property states, and a fault outside a protocol's assumptions. */
import { expect, test } from 'vitest';
import { items } from '#base/sequence.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Assumption } from '#model/property.ts';
import raft from '#protocols/raft/index.ts';
import consulLock from '#protocols/consul-lock/index.ts';
import redisLock from '#protocols/redis-lock/index.ts';
import ring from '#protocols/ring/index.ts';
import rowLock from '#protocols/row-lock/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { violatedAt, type Branch } from '#app/run/branch.ts';
import { resultStateAt } from './client-result.ts';
import { outcomeAt } from './outcome-at.ts';

const lastOf = (branch: Branch) => branch.moments.length - 1;

function shown(branch: Branch, seq = lastOf(branch)) {
  const { state, text, results } = outcomeAt(branch, seq, 'en');
  return { state, text, states: Object.fromEntries(results.map((result) => [result.name, result.state])) };
}

test('two holders of a Redis lock are a failure without a guarantee, from the event in which they appear', () => {
  const branch = playedBranch(redisLock, 'failover-hole');
  const { seq } = branch.checkStates.at(-1)!.excused.find(({ property }) => property === 'OneHolder')!.failure;
  expect(shown(branch, seq - 1).states['OneHolder']).toBe('holds');
  expect(shown(branch, seq)).toMatchObject({
    state: 'failed-not-guaranteed',
    text: 'c1 and c2 both held x. Redis does not guarantee a single holder after a failover.',
  });
  const results = items(branch.histories.at(-1)!.operations).map(({ op, returned }) =>
    resultStateAt(branch, lastOf(branch), op, returned!.seq),
  );
  expect(results).toEqual(['holds', 'failed-not-guaranteed']);
  expect(violatedAt(branch, lastOf(branch))).toBe(false);
});

test('no property holds before it has had something to check', () => {
  const branch = playedBranch(raft, 'first-election');
  expect(shown(branch, 0)).toMatchObject({ state: 'not-checked', text: 'Nothing has been checked yet.' });
  expect(shown(branch)).toMatchObject({
    state: 'holds',
    states: { ElectionSafety: 'holds', Lease: 'not-checked', TransferInTime: 'not-checked' },
  });
});

test('quorums that do not overlap make a property not applicable, until a read is stale', () => {
  const branch = playedBranch(ring, 'stale-read');
  expect(shown(branch, 0).states['Fresh']).toBe('not-applicable');
  expect(shown(branch)).toMatchObject({
    text: 'A stale read. Dynamo does not guarantee the latest value with R + W ≤ N.',
    states: { Fresh: 'failed-not-guaranteed', linearizability: 'failed-not-guaranteed' },
  });
});

test('a blocked participant is reported although two-phase commit has no property against it', () => {
  expect(shown(playedBranch(twoPhase, 'coordinator-crash'))).toMatchObject({
    state: 'failed-not-guaranteed',
    states: { 'non-blocking': 'failed-not-guaranteed', AC1: 'holds' },
  });
});

test.each([
  ['HandedOn', 'no-expiry', rowLock, 'no-lease'],
  ['DelayHeld', 'delay-forgotten', consulLock, 'leader-change'],
])('%s fails without a guarantee in the scenario %s', (property, id, plugin, kind) => {
  const branch = playedBranch(plugin, id);
  const result = outcomeAt(branch, lastOf(branch), 'en').results.find(({ name }) => name === property);
  expect(result).toMatchObject({ state: 'failed-not-guaranteed', exemption: { kind } });
});

test.each([
  [raft, 'violated'],
  [ring, 'failed-not-guaranteed'],
])('a stale read is not shown as a good result (%#)', (plugin, expected) => {
  const branch = playedBranch(plugin, 'stale-read');
  const { op, seq } = branch.monitors.at(-1)!.wrong!;
  const [first] = items(branch.histories.at(-1)!.operations);
  expect(resultStateAt(branch, lastOf(branch), op, seq)).toBe(expected);
  expect(resultStateAt(branch, lastOf(branch), first!.op, first!.returned!.seq)).toBe('holds');
  expect(resultStateAt(branch, lastOf(branch), 'a later one', seq + 1)).toBe('not-checked');
});

function raftAssuming(changes: Partial<Assumption>): ProtocolPlugin {
  const assumption: Assumption = { kind: 'settings', isBrokenBy: ({ choice }) => choice?.type === 'partition' };
  return { ...raft, assumptions: [{ ...assumption, ...changes }] };
}

test('after a broken assumption no failure is a violation, not even of linearizability', () => {
  const branch = playedBranch(raftAssuming({}), 'stale-read');
  expect(shown(branch)).toMatchObject({
    state: 'failed-not-guaranteed',
    states: { ReadSafety: 'failed-not-guaranteed', linearizability: 'failed-not-guaranteed', ElectionSafety: 'holds' },
  });
  expect(violatedAt(branch, lastOf(branch))).toBe(false);
});

test(
  'an assumption does not excuse the properties that it excepts, or failures while it is intact',
  { tags: 'slow' },
  () => {
    const statesWith = (changes: Partial<Assumption>) =>
      shown(playedBranch(raftAssuming(changes), 'stale-read')).states;
    expect(statesWith({ except: ['ReadSafety'] })['ReadSafety']).toBe('violated');
    expect(statesWith({ isBrokenBy: () => false })).toMatchObject({
      ReadSafety: 'violated',
      linearizability: 'violated',
    });
    expect(statesWith({ isBrokenBy: () => false, isBrokenAtStart: () => true })['ReadSafety']).toBe(
      'failed-not-guaranteed',
    );
  },
);
