/**
 * Each planted fault leaves the groups' logs and claims correct.
 *
 * @module-tag slow
 */
import { EMPTY_TABLE } from '#base/key-table.ts';
import { expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import sharded from '#protocols/sharded/index.ts';
import type { GroupMachine, Message, Reply, State } from '#protocols/sharded/node/state.ts';
import { withStep } from '#testing/checkers/audits.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { withBug, withWrongResults } from '#testing/checkers/planted-bug.ts';

const PLAN = '600ms request c1 put x 1; 600ms request c1 get x';
const PARTS = { servers: 3, settings: { groups: 1, joined: 1 } };

function violationsOf(plugin: ProtocolPlugin, plan = PLAN) {
  const { violated } = planOutcome(plugin, plan, PARTS).record.verdicts();
  return Object.fromEntries(violated.map(({ property, params }) => [property, params]));
}

const replacingReplies = (status: Reply['status'], reply: Reply): ProtocolPlugin =>
  withStep<State, Message>(sharded, (state, input, step) =>
    input.type === 'message' && input.message.type === 'ClientReply' && input.message.status === status
      ? step(state, { ...input, message: { ...input.message, ...reply } })
      : step(state, input),
  );

test('the correct store violates nothing', () => {
  expect(violationsOf(sharded)).toEqual({});
});

test.each([
  ['result', withWrongResults(sharded, () => null), PLAN],
  ['executed', replacingReplies('ok', { status: 'refused', why: 'refused' }), PLAN],
  ['unexecuted', replacingReplies('refused', { status: 'ok', result: {} }), '600ms request c1 transfer a b 1'],
])('ExactlyOnce catches a wrong response of the kind “%s”', (reply, plugin, plan) => {
  expect(violationsOf(plugin, plan)['ExactlyOnce']).toMatchObject({ reply });
});

test('ShardKept catches a server that drops its data', () => {
  const planted = withBug<State>(sharded, ([state, effects]) => {
    if (state.kind !== 'server') return [state, effects];
    const replica = state.groups['g1']!;
    const machine = replica.machine as GroupMachine;
    const shards = Object.fromEntries(
      Object.entries(machine.shards).map(([id, shard]) => [id, { ...shard, data: EMPTY_TABLE }]),
    );
    return [{ ...state, groups: { ...state.groups, g1: { ...replica, machine: { ...machine, shards } } } }, effects];
  });
  expect(violationsOf(planted)['ShardKept']).toMatchObject({ group: 'g1', key: 'x' });
});

test('ShardKept catches servers that do not sync their logs', () => {
  const planted = withBug<State>(sharded, ([state, effects]) => [
    state,
    effects.map((effect) => (effect.type === 'persist' ? { ...effect, type: 'write' } : effect)),
  ]);
  expect(violationsOf(planted)['ShardKept']).toMatchObject({ group: 'g1', index: 2 });
});

test('an erased disk does not excuse a client that returns to an older configuration', () => {
  const planted = withBug<State>(sharded, ([state, effects], _before, { type }) =>
    state.kind === 'client' && state.map !== null && type === 'request'
      ? [{ ...state, map: { ...state.map, num: -1 } }, effects]
      : [state, effects],
  );
  const plan = `${PLAN}; 1s crash n3; 1s restart n3 empty; 1s crash n3; 1100ms request c1 get x`;
  expect(violationsOf(planted, plan)).toHaveProperty('MapForward');
});

test('Balanced is not checked with ring placement, which does not guarantee it', () => {
  const stateWith = (placement: string) => {
    const settings = { groups: 2, joined: 1, placement };
    return planOutcome(sharded, '600ms request c1 join g2', { servers: 3, settings }).properties['Balanced'];
  };
  expect(['slots', 'ring'].map(stateWith)).toEqual(['holds', 'not-checked']);
});
