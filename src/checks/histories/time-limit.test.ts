import { runToEnd } from '#base/run-to-end.ts';
import { afterEach, expect, test, vi } from 'vitest';
import { Part } from '#checks/linearizability/part.ts';
import { Search } from '#checks/linearizability/search.ts';
import { checkText, serial } from '#testing/histories/histories.ts';
import { answering } from './answer.ts';
import type { Question } from './question.ts';
import { readHistory } from './read.ts';

afterEach(() => vi.restoreAllMocks());

const times = (count: number, line: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => line(index)).join('');

/** A write that overlaps a read, which sees `seen`. */
const overlap = (value: number, seen = value): string =>
  `0 :invoke :write ${value}\n1 :invoke :read nil\n0 :ok :write ${value}\n1 :ok :read ${seen}\n`;
const wrongRead = (pairs: number): string => times(pairs, (i) => overlap(i)) + overlap(pairs, -5) + overlap(0);

const onKey = (key: number, f: string, asked: number | null, answered = asked): string =>
  `{"process":0,"type":"invoke","f":"${f}","key":${key},"value":${asked}}\n` +
  `{"process":0,"type":"ok","f":"${f}","key":${key},"value":${answered}}\n`;
const manyKeys = (write: string, wrongKey: number): string =>
  times(130, (key) => onKey(key, write, 1) + onKey(key, 'read', null, key === wrongKey ? 5 : 1));
const appends = times(600, (key) => serial(`txn [[:append ${key} 1]]`, `txn [[:r ${key} nil]] -> [[:r ${key} [1]]]`));

/** Checks with a clock that runs out after `allowed` pauses. */
function checkFor(allowed: number, text: string, question: Question = {}) {
  let pauses = 0;
  const work = answering(readHistory(text), question, { mustStop: () => pauses >= allowed });
  let next = work.next();
  for (; next.done !== true; next = work.next()) pauses += 1;
  return { pauses, ...next.value.checkResult };
}

test.for<readonly [title: string, text: string, verdict: boolean, question?: Question]>([
  ['the search, the first wrong operation, its states and other options', wrongRead(150), false],
  ['the keys after a wrong one', manyKeys('write', 0), false],
  ['an invariant', manyKeys('add', -1), true, { consistency: 'read-bounds' }],
  ['a weaker consistency model', manyKeys('write', 129), false, { consistency: 'sequential' }],
  ['transactions', appends, true],
])('the time limit stops the check of %s', { tags: 'slow' }, ([, text, verdict, question]) => {
  const whole = checkFor(Infinity, text, question);
  expect(whole.verdict).toBe(verdict);
  const stops = Array.from({ length: 10 }, (_, tenth) => Math.floor((whole.pauses * tenth) / 10));
  const results = stops.map((allowed) => checkFor(allowed, text, question));
  // Reading the operations and summing up each pause once or twice more.
  expect(results.map(({ pauses }, at) => pauses - stops[at]!).filter((late) => late > 3)).toEqual([]);
  expect(results[0]!.verdict).toBe('unknown');
  expect(results.map((result) => result.verdict)).not.toContain(!verdict);
});

test('a violation that was found before the time limit is reported', () => {
  expect(checkFor(20, manyKeys('write', 0))).toMatchObject({
    verdict: false,
    firstBad: { operation: 1, mayNotBeFirst: true },
  });
});

test('a wrong read does not make the check list the returns again and again, or explain its trials', () => {
  const returns = vi.spyOn(Part.prototype, 'returns');
  const exhaust = vi.spyOn(Search.prototype, 'exhaust');
  expect(checkText(wrongRead(200)).checkResult.firstBad).toEqual({ operation: 401, states: [200] });
  expect(returns).toHaveBeenCalledOnce();
  expect(new Set(exhaust.mock.contexts).size).toBe(1);
});

test('the time limit stops the list of a counter’s possible sums', () => {
  const text = serial(...Array.from({ length: 20 }, () => 'info add 2'), 'read nil -> 3');
  const check = (allowed: number) => {
    const mustStop = (): boolean => allowed-- <= 0;
    return runToEnd(answering(readHistory(text), { consistency: 'convergent' }, { mustStop })).checkResult.verdict;
  };
  expect([check(Infinity), check(10)]).toEqual([false, 'unknown']);
});
