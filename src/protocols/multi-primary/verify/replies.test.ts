import { expect, test } from 'vitest';
import plugin from '#protocols/multi-primary/index.ts';
import type { Durable, Message, State } from '#protocols/multi-primary/node/state.ts';
import { planResults } from '#testing/runs/correction-pair.ts';
import { withStep, withWrongResult } from '#testing/checkers/planted-effects.ts';

const PLAN = '100ms request c1>n1 put x 1; 300ms request c1>n1 get x';

test('a read that does not return the server’s value violates NoLostUpdate', () => {
  expect(planResults(plugin, PLAN).violated).toEqual([]);
  expect(planResults(withWrongResult(plugin, '1', 'never-written'), PLAN).violated).toEqual(['NoLostUpdate']);
});

test('a write that is acknowledged but not stored violates NoLostUpdate', () => {
  const forgetful = withStep<State, Message, Durable>(plugin, (step) => (state, input) => {
    const [next, effects] = step(state, input);
    if (state.kind !== 'server' || input.type !== 'message') return [next, effects];
    return [state, effects.filter((effect) => effect.type === 'send' && effect.to === 'c1')];
  });
  expect(planResults(forgetful, PLAN).violated).toEqual(['NoLostUpdate']);
});
