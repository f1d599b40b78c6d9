import { expect, test } from 'vitest';
import plugin from '#protocols/store/index.ts';
import type { Durable, State } from '#protocols/store/node/state.ts';
import type { Message } from '#protocols/store/node/wire.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { withStep } from '#testing/checkers/planted-effects.ts';

const settings = { replication: 'primary-async', shards: 1, routers: 1, rate: 30, keys: 4 };

test('a transfer does not excuse the writes that it loses', { tags: 'slow' }, () => {
  const forgetful = withStep<State, Message, Durable>(plugin, (step) => (state, input) => {
    const [next, effects] = step(state, input);
    return [
      next,
      effects.map((effect) =>
        effect.type === 'fact' && effect.fact.type === 'claims' && effect.fact.claim === 'takes-over'
          ? { ...effect, fact: { ...effect.fact, with: { ...effect.fact.with, history: {} } } }
          : effect,
      ),
    ];
  });
  const durability = (tested: typeof forgetful, plan: string) =>
    planOutcome(tested, plan, { settings }).propertyDetails['AcknowledgedWritesSurvive'];
  expect(durability(plugin, '800ms request leader:s1 transfer')?.failure ?? null).toBeNull();
  expect(durability(forgetful, '800ms request leader:s1 transfer')).toMatchObject({
    failure: expect.any(String),
    cause: null,
  });
  expect(durability(forgetful, '800ms crash leader:s1; 2s heal')).toMatchObject({
    cause: { kind: 'asynchronous-replication' },
  });
});
