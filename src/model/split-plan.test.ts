import { expect, test } from 'vitest';
import { splitPlan } from './split-plan.ts';

test('a semicolon before a time ends a line', () => {
  expect(splitPlan('0s fire n1 election; 1.5s crash n1\n2s heal')).toEqual([
    '0s fire n1 election',
    '1.5s crash n1',
    '2s heal',
  ]);
});

test.each(['1s request c1 put x 1; put y 2', '# 1s heal; 2s crash n1', '1s heal # or; 2s crash n1'])(
  '%s stays one line',
  (line) => {
    expect(splitPlan(line)).toEqual([line]);
  },
);
