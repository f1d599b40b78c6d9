/** Porcupine has no pending operations, so tests give a call that timed out the largest possible return time. */
import { expect, test } from 'vitest';
import { checkText } from '#testing/histories/histories.ts';

const INFINITY = '9223372036854775807';
const GET = '{"Op":"get","Key":"k"}';
const afterPut = (input: string, output: string, end: string): string => `[
  {"ClientId":0,"Input":{"Op":"put","Key":"k","Value":"a"},"Call":0,"Output":{},"Return":10},
  {"ClientId":1,"Input":${input},"Call":20,"Output":${output},"Return":${end}},
  {"ClientId":0,"Input":${GET},"Call":30,"Output":{"Value":"a"},"Return":40}]`;

function outcomeOf(text: string): readonly unknown[] {
  const { checkResult, coverage } = checkText(text);
  return [checkResult.verdict, ...coverage.causes.map(({ kind }) => kind)];
}

test.each([
  INFINITY,
  '18446744073709551615',
  '4611686018427387903',
  '9223372036854776000',
  '9007199254740991',
  '2147483647',
])('a get that returns nothing at %s never returned', (end) => {
  expect(outcomeOf(afterPut(GET, 'null', end))).toEqual([true, 'indeterminate']);
});

test.each([
  [GET, '{"Value":""}'],
  [GET, '{"Key":"k","Value":""}'],
  ['{"Op":"cas","Key":"k","Old":"b","New":"c"}', 'null'],
  ['{"Op":"cas","Key":"k","Old":"a","New":"c"}', '{"Ok":false}'],
])('%s with the empty output %s at infinity never returned', (input, output) => {
  expect(outcomeOf(afterPut(input, output, INFINITY))).toEqual([true, 'indeterminate']);
});

test('a result is checked if it is not empty, or if its time is an ordinary one', () => {
  expect(outcomeOf(afterPut(GET, '{"Value":"b"}', INFINITY))).toEqual([false]);
  expect(outcomeOf(afterPut(GET, 'null', '1709283600000000000'))).toEqual([false]);
});

test.each([`"End":${INFINITY}`, `"End":3,"OriginalEnd":"${INFINITY}"`])(
  'a page’s empty get with %s never returned',
  (end) => {
    const page = `[{"History":[
    {"ClientId":0,"Start":0,"End":1,"Description":"put('k', 'a')"},
    {"ClientId":1,"Start":2,${end},"Description":"get('k') -> ''"},
    {"ClientId":0,"Start":2,"End":3,"Description":"get('k') -> 'a'"}]}]`;
    expect(outcomeOf(page)).toEqual([true, 'indeterminate']);
  },
);
