import { expect, test } from 'vitest';
import type { Effect } from '#model/protocol.ts';
import { initialMoment } from '#kernel/kernel.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { toy, toyScenario } from '#testing/toy-protocols/toy.ts';
import { NO_COSTS, addCosts } from './tally.ts';

const blank = initialMoment(initialWorld(toy, toyScenario()));

function costs(...effects: readonly Effect<unknown, unknown>[]) {
  return effects.reduce((total, effect) => addCosts(total, { ...blank, effects: [effect] }), NO_COSTS);
}

const decides = (slot: number): Effect<unknown, unknown> => ({
  type: 'fact',
  fact: { type: 'decides', slot, value: null, epoch: 1 },
});

test('counts every slot once, regardless of order and repeats', () => {
  expect(costs(decides(1), decides(3), decides(2), decides(3), decides(1), decides(0)).decided).toBe(3);
});

test('learning of an old decision does not count it again', () => {
  const many = Array.from({ length: 100 }, (_, n) => decides(n + 1));
  expect(costs(...many, decides(5), decides(101)).decided).toBe(101);
});

test('counts messages and synced writes', () => {
  const { sent, forcedWrites } = costs(
    { type: 'send', to: 'n2', message: { type: 'hello' } },
    { type: 'persist', durable: 1 },
    { type: 'write', durable: 2 },
  );
  expect([sent, forcedWrites]).toEqual([1, 1]);
});
