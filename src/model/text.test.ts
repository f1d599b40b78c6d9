import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { anyChoice } from '#testing/generators/any-choice.ts';
import type { Choice } from './choice.ts';
import { parse, parseMillis, parsePlan, print, printPlan } from './text.ts';

/** Links are printed in pairs where they can be, so their order may change. */
function sorted(value: Choice): Choice {
  return 'links' in value ? { ...value, links: [...value.links].sort() } : value;
}

test('parsing a printed choice returns the same choice', async () => {
  await fc.assert(
    fc.property(anyChoice, (value) => {
      expect(sorted(parse(print(value)))).toEqual(sorted(value));
    }),
    { numRuns: 500 },
  );
});

test('a plan is read line by line, sorted, and written back', () => {
  const plan = parsePlan('# a partition\n2s crash n3\n\n1200ms partition n1,n2 | n3\n1.5s request c1 put x 1\n');
  expect(printPlan(plan)).toBe('1200ms partition n1,n2 | n3\n1500ms request c1 put x 1\n2000ms crash n3');
});

test.each([
  ['1s constructor n1', "line 1: 'constructor' is not an action; use one of: deliver, "],
  ['1s explode n1', "line 1: 'explode' is not an action; use one of: deliver, "],
  ['soon crash n1', "line 1: 'soon' is not a time; write 1200ms or 2s"],
  ['\n2s', 'line 2: an action must follow the time, for example 2s crash n3'],
  ['1s partition n1,n2', 'line 1: a partition needs at least two groups'],
  ['1s cut n1', "line 1: 'n1' is not a link; write n1>n2 (one way) or n1-n2 (both ways)"],
  ['1s drop n1', "line 1: 'n1' is not a packet; write n1>n2#3"],
  ['1s loss 120%', "line 1: '120%' is not a percentage; write 10%"],
  ['1s latency 40-5ms', 'line 1: the range 40-5ms is backwards; write 5-40ms'],
  ['1s clock n1', 'line 1: a clock needs a rate or a jump'],
  ['1s clock n1 rate 0', "line 1: '0' is not a rate"],
  ['1s request c1', 'line 1: a request needs a client and a command'],
  ['1s crash', 'line 1: a node is missing'],
  ['1s crash n3 lose many', "line 1: 'many' is not a whole number"],
])('%s is refused with a reason', (text, message) => {
  expect(() => parsePlan(text)).toThrow(message);
});

test('times are milliseconds or seconds', () => {
  expect([parseMillis('40'), parseMillis('1200ms'), parseMillis('2s'), parseMillis('0.25s')]).toEqual([
    40, 1200, 2000, 250,
  ]);
});
