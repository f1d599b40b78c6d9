import { expect, test } from 'vitest';
import type { Mark } from '#model/load/load.ts';
import { parse } from '#model/text.ts';
import { faultPeriods } from './fault-periods.ts';

/** The lines run at 1 ms, 2 ms and so on. */
function periodsOf(plan: string): readonly string[] {
  const marks = plan
    .split('; ')
    .map((line, index): Mark => ({ kind: 'plan', at: index + 1, choice: parse(line), skipped: false }));
  return faultPeriods(marks).map(({ from, to }) => `${from}-${to}`);
}

test.each([
  ['pause n1; crash n1; restart n1', ['1-2', '2-3']],
  ['cut n1-n2; hold n1-n3; lossy n1-n2 5%; heal', ['1-4', '2-4', '3-Infinity']],
  ['slow n1-n2 90ms; slow n1>n2 off; slow n2>n1 off', ['1-3']],
  ['lossy n1-n2 5%; lossy n1-n2 0%; clock n1 rate 2', ['1-2']],
  ['request n1 slowdown 5x; crash n1', ['1-2', '2-Infinity']],
  ['partition n1 | n2,n3; partition n2 | n1,n3; heal', ['1-2', '2-3']],
])('the faults of “%s” are in force during %j', (plan, periods) => {
  expect(periodsOf(plan)).toEqual(periods);
});
