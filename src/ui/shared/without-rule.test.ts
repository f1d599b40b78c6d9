import { expect, test } from 'vitest';
import raft from '#protocols/raft/index.ts';
import { violatesWithoutRule } from './without-rule.ts';

test('of the two scenarios of Figure 8 one is marked as being without a rule', () => {
  const marked = raft.scenarios
    .filter(({ id }) => id.startsWith('figure-8'))
    .map((preset) => [preset.id, violatesWithoutRule(preset)]);
  expect(marked).toEqual([
    ['figure-8', false],
    ['figure-8-broken', true],
  ]);
});
