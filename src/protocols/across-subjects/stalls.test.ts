/**
 * Planted bugs that appear only after a first success: a later commit, another learner, or the write after a guess.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { Fuzzer } from '#checks/fuzz/fuzzer.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { auditPlan, withStep } from '#testing/checkers/audits.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { withBug } from '#testing/checkers/planted-bug.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import type * as Paxos from '#protocols/paxos/node/state.ts';
import raft from '#protocols/raft/index.ts';
import type * as Raft from '#protocols/raft/node/state.ts';
import { applyWrites } from '#protocols/shared/transactions/node/operations.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import type * as TwoPhase from '#protocols/two-phase/node/state.ts';

const violatedBy = (...args: Parameters<typeof planOutcome>) => planOutcome(...args).record.verdicts().violated;

const ignoring = (plugin: ProtocolPlugin, type: string, from = 0): ProtocolPlugin =>
  withStep<unknown, { readonly type: string }>(plugin, (state, input, step) =>
    input.type === 'message' && input.message.type === type && input.clock >= from ? [state, []] : step(state, input),
  );

const refusesCompactedPrefix = withStep<Raft.State, Raft.Message>(raft, (state, input, step) => {
  if (state.kind !== 'server' || input.type !== 'message' || input.message.type !== 'AppendEntries')
    return step(state, input);
  const { prevLogIndex } = input.message;
  if (prevLogIndex >= state.log.base) return step(state, input);
  const [next, effects] = step(state, { ...input, message: { ...input.message, entries: [], leaderCommit: 0 } });
  const refusal = { success: false, matchIndex: 0, rejectedIndex: prevLogIndex, hintIndex: prevLogIndex };
  return [
    next,
    effects.map((effect) =>
      effect.type === 'send' && effect.message.type === 'AppendEntriesResponse'
        ? { ...effect, message: { ...effect.message, ...refusal } }
        : effect,
    ),
  ];
});

const forgetsVotes = withBug<Paxos.State>(paxos, ([state, effects]) => [
  state.kind === 'server' ? { ...state, accepted: [] } : state,
  effects,
]);

const appliesGuessTwice = withStep<TwoPhase.State, TwoPhase.Message>(twoPhase, (state, input, step) => {
  const [next, effects] = step(state, input);
  if (state.kind !== 'server' || next.kind !== 'server') return [next, effects];
  const confirmed = Object.values(state.participating).find(
    ({ tid, phase }) => phase === 'committed' && next.participating[tid] === undefined,
  );
  return [confirmed ? { ...next, store: applyWrites(next.store, confirmed.writes) } : next, effects];
});

describe('Raft', () => {
  const writesAt = (...times: number[]) => times.map((at) => `${at}ms request c1>n2 put x ${at}`).join('; ');

  test('a follower that refuses a compacted prefix violates OwnTermCommits', () => {
    const plan = `${writesAt(1_000)}; 1300ms crash n1; ${writesAt(1_400, 1_500, 1_600)}; 1800ms restart n1;
      ${writesAt(2_200)}; 2400ms cut n1>n2; ${writesAt(2_500, 2_600, 2_700)}; 3200ms heal; 3500ms crash n3; ${writesAt(4_000)}`;
    const parts = { servers: 3, settings: { snapshotEvery: 4 } };
    expect(violatedBy(raft, plan, parts)).toEqual([]);
    expect(violatedBy(refusesCompactedPrefix, plan, parts)).toMatchObject([
      { property: 'OwnTermCommits', params: { leader: 'n2', index: 11 } },
    ]);
  });

  test('a write may wait for a follower that has a long way to catch up', () => {
    const plan = `500ms crash n1; 500ms request c1 workload 20ms; 5s restart n1; 5s crash n3; 7s heal`;
    const settings = { batch: 1, window: 1, snapshotEvery: 0 };
    expect(planOutcome(raft, plan, { servers: 3, settings }).properties['OwnTermCommits']).toBe('holds');
  });

  test('a follower that has lost its disk does not count towards the deadline', () => {
    const plan = `${writesAt(1_000)}; 1500ms crash n1; 1600ms restart n1 empty; 1700ms crash n3; ${writesAt(2_000)}`;
    expect(planOutcome(raft, plan, { servers: 3 }).properties['OwnTermCommits']).toBe('holds');
  });
});

describe('a Paxos learner', () => {
  const settings = { proposers: 'n1', acceptors: 'n1,n2,n3', learners: 'n4' };
  const parts = { servers: 4, settings };
  const plan = (fault: string) =>
    `0s isolate n4; 10ms request c1>n1 propose tea; 500ms heal; 500ms ${fault}; 3s backup n2`;

  test.each([
    ['count the votes if no server knows the value', 'crash n1', forgetsVotes],
    ['believe an acceptor that knows the value', 'crash n3', ignoring(paxos, 'Chosen')],
  ])('must %s', (_, fault, faulty) => {
    expect(planOutcome(paxos, plan(fault), parts).properties['LearnedInTime']).toBe('holds');
    expect(violatedBy(faulty, plan(fault), parts)).toMatchObject([
      { property: 'LearnedInTime', params: { node: 'n4' } },
    ]);
  });

  test.each(['crash n1,n2', 'isolate n4', 'pause n4', 'clock n4 rate 0.01', 'loss 100%', 'latency 5s'])(
    'has no deadline after `%s`',
    (fault) => {
      expect(planOutcome(paxos, plan(fault), parts).properties['LearnedInTime']).toBe('not-checked');
    },
  );

  test('has no deadline if it does not poll', () => {
    expect(violatedBy(paxos, plan('heal'), { ...parts, settings: { ...settings, queryEvery: 0 } })).toEqual([]);
  });
});

describe('Multi-Paxos', () => {
  test('a later slot that is never decided violates DecidedInTime', () => {
    const plan = '1s request c1 put x 1; 2s request c1 put x 2; 9s backup n1';
    expect(violatedBy(ignoring(multiPaxos, 'AcceptReply', 2_000), plan, { servers: 3 })).toMatchObject([
      { property: 'DecidedInTime' },
    ]);
  });

  test('a replica that never learns a missed slot fails the audit', async () => {
    const plan = '0s crash n3; 1s request c1>n1 put x 1; 2s restart n3';
    const failureOf = async (plugin: ProtocolPlugin) => (await auditPlan(plugin, plan, { servers: 3 })).failure;
    expect(await failureOf(multiPaxos)).toBeNull();
    expect(await failureOf(ignoring(multiPaxos, 'Entries'))).toMatchObject({ server: 'n3' });
  });
});

test.each([
  ['a refused compacted prefix', 199, 'OwnTermCommits', raft, refusesCompactedPrefix],
  ['a learner that forgets votes', 352, 'LearnedInTime', paxos, forgetsVotes],
  ['a learner that ignores Chosen', 14, 'LearnedInTime', paxos, ignoring(paxos, 'Chosen')],
  ['a heuristic commit that is applied twice', 7, 'audit', twoPhase, appliesGuessTwice],
])('random tests find %s', async (_, seed, property, correct, faulty) => {
  const violationOf = async (plugin: ProtocolPlugin) => {
    const fuzzer = new Fuzzer(plugin, await plugin.randomTests(), { off: [], from: seed, step: 1 });
    fuzzer.last = seed;
    return fuzzer.advance(Infinity)?.verdict.property;
  };
  expect([await violationOf(correct), await violationOf(faulty)]).toEqual([undefined, property]);
});
