import { expect, test } from 'vitest';
import type { LogRow } from '#model/panels.ts';
import { emphasise } from './emphasis.ts';

function row(node: string, labels: readonly string[], committed: number): LogRow {
  const cells = labels.map((label, i) => ({
    index: i + 1,
    epoch: 1,
    label,
    text: `${node} ${label}`,
    state: i < committed ? ('committed' as const) : ('local' as const),
  }));
  return { node, tone: 'following', epoch: 1, marks: [], incoming: [], snapshot: null, cells };
}

test.each([
  [['n3'], ['n3 x = 1 appended']],
  [['n1'], ['n1 no-op committed']],
  [['n2'], ['n2 x = 1 appended']],
  [['c1'], []],
])('a round about %j emphasises %j', (actors, expected) => {
  const before = [row('n1', ['no-op'], 0), row('n2', ['no-op'], 0), row('n3', ['no-op'], 1)];
  const rows = [row('n1', ['no-op'], 1), row('n2', ['no-op', 'x = 1'], 1), row('n3', ['no-op', 'x = 1'], 1)];
  expect([...emphasise(rows, before, [1, 2, 3], actors)].map(([{ text }, how]) => `${text} ${how}`)).toEqual(expected);
});
