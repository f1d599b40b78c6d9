/**
 * The premise that the deadlines of Raft, Paxos, Multi-Paxos and ZAB share: when they run, and when they do not.
 * @module-tag slow
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ScenarioParts } from '#app/share/scenario.ts';
import { leaderOf } from '#kernel/plan.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import type { Message, State } from '#protocols/paxos/node/state.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { withBug } from '#testing/checkers/planted-bug.ts';
import { withStep } from '#testing/checkers/planted-effects.ts';

/** A backup changes nothing, but keeps the run going. */
const run = (plugin: ProtocolPlugin, plan: string, seconds: number, parts: ScenarioParts = {}) =>
  planOutcome(plugin, `${plan}; ${seconds}s backup n1`, { servers: 3, clients: 2, ...parts });

const violatedBy = (...args: Parameters<typeof run>) =>
  run(...args)
    .record.verdicts()
    .violated.map(({ property }) => property);

/** The property's state, or the reason why it was not checked. */
function verdictOn(property: string, ...args: Parameters<typeof run>): string {
  const { properties, propertyDetails } = run(...args);
  return propertyDetails[property]?.cause?.kind ?? properties[property]!;
}

const ignoring = (plugin: ProtocolPlugin, type: string) =>
  withStep<unknown, { readonly type: string }, unknown>(
    plugin,
    (step) => (state, input) => ('message' in input && input.message.type === type ? [state, []] : step(state, input)),
  );

const server = fc.constantFrom('n1', 'n2', 'n3');
const link = fc.constantFrom('n1-n2', 'n1-n3', 'n2-n3', 'n1>n2', 'n2>n1', 'n1>n3', 'n3>n1', 'n2>n3', 'n3>n2');
const latency = fc.constantFrom('1ms', '8-20ms', '24ms', '45ms', '200ms', '1-900ms', '5s', '60s');
const share = fc.constantFrom('0%', '30%', '100%');
const words = (...parts: readonly (string | fc.Arbitrary<string>)[]) =>
  fc.tuple(...parts.map((part) => (typeof part === 'string' ? fc.constant(part) : part))).map((all) => all.join(' '));

/** The page's actions, with values from both ends of its dialogs' ranges. */
const action = fc.oneof(
  words(fc.constantFrom('crash', 'restart', 'pause', 'resume', 'isolate'), server),
  words('clock', server, 'rate', fc.constantFrom('0.01', '0.25', '0.91', '1', '1.1', '3', '100')),
  words('clock', server, 'jump', fc.constantFrom('-60s', '-5s', '-1ms', '1ms', '60s')),
  words(fc.constantFrom('cut', 'mend', 'reset'), link),
  words('slow', link, fc.oneof(latency, fc.constant('off'))),
  words('latency', latency),
  words(fc.constantFrom('loss', 'duplication'), share),
  fc.constantFrom('heal', 'reorder on', 'reorder off', 'latency 8-20ms'),
);

describe.each([
  { name: 'raft', plugin: raft, property: 'LeaderInTime', vote: 'RequestVote', write: 'put x', seconds: 7 },
  { name: 'multi-paxos', plugin: multiPaxos, property: 'LeaderInTime', vote: 'Prepare', write: 'put x', seconds: 7 },
  { name: 'paxos', plugin: paxos, property: 'DecidedInTime', vote: 'Prepare', write: 'propose', seconds: 7 },
  { name: 'zab', plugin: zab, property: 'LeaderInTime', vote: 'Notification', write: 'put x', seconds: 17 },
])('$name', ({ plugin, property, vote, write, seconds }) => {
  const withRequest = (faults: string) => `${faults}; 1s request c1>n2 ${write} 1`;

  test.each([
    '0s crash n1',
    '0s pause n1',
    '0s isolate n1',
    '0s cut n1-n2; 0s crash n1',
    '0s clock n1 rate 100; 0s pause n1',
    '0s clock n2 jump 1ms; 0s crash n1',
    '0s clock n2 jump -1ms; 0s crash n1',
    '0s clock n2 rate 1.04; 0s crash n1',
    '0s slow n2-n3 10ms; 0s crash n1',
    '0s cut c2-n1; 2s pause c2; 4s resume c2',
  ])('meets its deadline after `%s`, and misses it if servers do not vote', (faults) => {
    const plan = withRequest(faults).split('; ').toSorted().join('; ');
    expect(verdictOn(property, plugin, plan, 4)).toBe('holds');
    expect(violatedBy(ignoring(plugin, vote), plan, seconds)).toEqual([property]);
  });

  test.each([
    ['0s crash n1; 0s pause n3', 'no-connected-quorum'],
    ['0s crash n1; 0s cut n2>n3', 'no-connected-quorum'],
    ['0s crash n1; 0s clock n2 rate 2', 'lasting-fault'],
    ['0s crash n1; 0s slow n2-n3 60ms', 'lasting-fault'],
    ['0s loss 1%', 'lasting-fault'],
    ['0s latency 60ms', 'slow-network'],
  ])('has no deadline after `%s`, for the reason %s', (faults, reason) => {
    expect(verdictOn(property, ignoring(plugin, vote), withRequest(faults), seconds)).toBe(reason);
  });

  test('waits for messages that queue behind slow ones, but no longer', () => {
    const plan = `0s reorder off; 0s latency ${seconds}s; 500ms request c1>n2 ${write} 1; ${seconds + 1}s latency 8-20ms`;
    expect(violatedBy(plugin, plan, 3 * seconds)).toEqual([]);
    expect(violatedBy(ignoring(plugin, vote), plan, 3 * seconds)).toEqual([property]);
  });

  test('violates nothing after any actions of the page', async () => {
    const steps = fc.array(fc.tuple(fc.integer({ min: 0, max: 3_000 }), action), { minLength: 2, maxLength: 7 });
    const holds = fc.property(steps, fc.nat(999), (faults, seed) => {
      const requests = [[1_500, `request c1 ${write} 1`] as const, [3_000, `request c2>n2 ${write} 2`] as const];
      const lines = [...faults, ...requests].toSorted(([a], [b]) => a - b).map(([at, line]) => `${at}ms ${line}`);
      expect(violatedBy(plugin, lines.join('; '), seconds + 2, { seed })).toEqual([]);
    });
    await fc.assert(holds, { numRuns: 12 });
  });
});

describe.each([
  { name: 'raft', plugin: raft, leader: 'n2', others: 'n1,n3', rule: 'check-quorum' },
  { name: 'zab', plugin: zab, leader: 'n3', others: 'n1,n2', rule: 'leader-gives-up-without-quorum' },
])('a leader of $name', ({ plugin, leader, others, rule }) => {
  test.each([
    `1s clock ${leader} rate 0.25; 1010ms isolate ${leader}`,
    `1s clock ${leader} rate 0.01; 1010ms isolate ${leader}; 9s clock ${leader} rate 0.5`,
    `1s slow ${leader}-n1 500ms; 3s crash ${others}`,
    `1s pause ${others}`,
    `1s isolate ${leader}; 1010ms pause ${leader}; 9s resume ${leader}`,
  ])('steps down in time after `%s`, unless that rule is off', (plan) => {
    expect(verdictOn('LeaderInReach', plugin, plan, 16)).toBe('holds');
    expect(violatedBy(plugin, plan, 16, { off: [rule] })).toContain('LeaderInReach');
  });
});

test.each([
  ['raft', raft],
  ['multi-paxos', multiPaxos],
  ['zab', zab],
] as const)('%s must replace a leader that is paused', (_, plugin) => {
  const withoutElections = withStep<unknown, { readonly type: string }, unknown>(plugin, (step) => (state, input) => {
    const isVote = 'message' in input && ['RequestVote', 'Prepare', 'Notification'].includes(input.message.type);
    return isVote && input.clock > 1_000 ? [state, []] : step(state, input);
  });
  expect(violatedBy(withoutElections, '1s pause leader', 17)).toEqual(['LeaderInTime']);
});

test('a Raft leader may need longer to commit if its disk is slow', () => {
  expect(verdictOn('OwnTermCommits', raft, '0s crash n1', 2, { settings: { diskLatency: 600 } })).toBe('holds');
});

test('a Raft server whose clock is far too fast may spoil every election', () => {
  const { record } = run(raft, '1s request c1 put x 1; 1025ms clock n2 rate 25', 6);
  expect(record.world.now).toBeGreaterThan(6_000);
  expect(leaderOf(raft.protocol, record.world)).toBeNull();
  expect(record.verdicts().violated).toEqual([]);
});

test('a Raft learner’s fast clock does not excuse a missing leader', () => {
  const parts = { settings: { learners: 'n3' } };
  expect(violatedBy(ignoring(raft, 'RequestVote'), '0s clock n3 rate 100', 17, parts)).toEqual(['LeaderInTime']);
});

describe('a lone Paxos proposer', () => {
  const reads = (client: string, count: number) => Array(count).fill(`100ms request ${client}>n2 read`).join('; ');
  const plan = `50ms crash n1; ${reads('c1', 30)}; 4s restart n1; 4s cut c2-n2,c2-n3; 4s request c2>n1 propose v`;

  test('must exceed the ballot of a rejection', () => {
    const forgetful = withBug<State, Message>(paxos, ([state, effects], before, input) =>
      'message' in input && input.message.type === 'Nack' && state.kind === 'server' && before.kind === 'server'
        ? [{ ...state, seen: before.seen }, effects]
        : [state, effects],
    );
    expect(verdictOn('DecidedInTime', paxos, plan, 6)).toBe('holds');
    expect(violatedBy(forgetful, plan, 6)).toEqual(['DecidedInTime']);
  });

  test('may catch up one round at a time if there are no rejections', () => {
    expect(verdictOn('DecidedInTime', paxos, plan, 120, { settings: { nack: false } })).toBe('holds');
  });

  test('may be kept busy by reads', () => {
    const { record } = run(paxos, `${reads('c1', 50)}; ${reads('c2', 50)}`, 6);
    expect(record.report().operations.filter(({ outcome }) => outcome === 'ok')).toHaveLength(100);
    expect(record.verdicts().violated).toEqual([]);
  });
});
