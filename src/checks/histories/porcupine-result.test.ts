/** The lab reads the common styles of description, and never contradicts the result in a Porcupine page on a guess. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { assumed, checkText, pagePartition, porcupinePage, suggested } from '#testing/histories/histories.ts';
import type { Question } from './question.ts';

const verdictOf = (text: string, question?: Question) => checkText(text, question).checkResult.verdict;
const pageOf = (descriptions: readonly string[], ordered?: number) =>
  porcupinePage(pagePartition(descriptions, ordered));

test.each([
  ['get(k) -> "" found=false', 'put(k, "1")', 'get(k) -> "1" found=true'],
  ['get("k") -> <absent>', 'put("k", "1")', 'get("k") -> "1"'],
  ['Get("k") → (missing)', 'Put("k", "a (b) = c") → OK', 'Get("k") → "a (b) = c"'],
  ['get()=nil', 'put(1)', 'get()=1'],
  ['get(k) => NOT_FOUND', 'put(k) <- 1', 'get(k) => 1'],
  ['get(key=k) -> value=0, ok=false', 'put(key=k, value=1) -> err=<nil>', 'get(key=k) -> value=1, ok=true'],
  ['get(k) = ErrNotFound', 'set(k=1) ok', 'get(k) = 1'],
  ['read(r1) -> ∅', 'cas(r1, nil->1) true', 'read(r1) -> 1'],
  ['Get → not found', 'Put(1) → ok=true', 'Get → 1 (found)'],
  ['GET k -> nil', 'PUT k "a b" -> OK', 'GET k -> "a b"'],
  ['read k = nil', 'write k=-1', 'read k = -1'],
  ['k == nil', 'k := 1', 'k == 1'],
  ['{0 k } -> {}', '{2 k x 0 y} -> {}', '{0 k } -> {x 0 y}'],
  ['{get k } -> { false}', '{put k a} -> { false}', '{get k } -> {a true}'],
])('%s, %s and %s are read', (missing, put, get) => {
  const answer = checkText(pageOf([missing, put, get]));
  expect([answer.checkResult.verdict, answer.coverage.unchecked, answer.choice.initial]).toEqual([true, 0, undefined]);
  expect(checkText(pageOf([put, get, missing], 2)).checkResult).toMatchObject({
    verdict: false,
    firstBad: { operation: 2 },
  });
});

test.each([
  ["put('100')", "get() -> '100'", "get() -> '0'"],
  ['{false 100} -> 0', '{true 0} -> 100', '{true 0} -> 0'],
])('a register with %s starts with the value that Porcupine accepted', (...descriptions) => {
  const History = descriptions.map((Description, at) => ({ ClientId: at, Start: at, End: 5 - at, Description }));
  const answer = checkText(porcupinePage({ History, PartialLinearizations: [[2, 0, 1].map((Index) => ({ Index }))] }));
  expect([answer.checkResult.verdict, String(answer.choice.initial)]).toEqual([true, '0']);
  expect(assumed(answer)).toContain('that Porcupine accepted');
});

describe('the verdict is unknown unless the model is named', () => {
  const appends = ["append('k', 'a')", "append('k', 'b')", "get('k') -> 'ab'"];
  const misread = ['put(x, 1)', 'get(x) -> #1'];
  const stale = ['put(y, 1)', 'put(y, 2)', 'get(y) -> 1'];

  test.each([
    ['a description omits a wrong result', pageOf(appends, 1), true],
    ['Porcupine found no order at all', pageOf(appends, 0), true],
    ['the check of MIT 6.5840 timed out', pageOf(["put('k', 'a', '0') -> ('OK')"], 0), true],
    ['a result is misread', pageOf(misread), false],
    ['Porcupine failed at a later operation', pageOf([...misread, ...stale], 4), false],
    [
      'Porcupine failed in another partition',
      porcupinePage(pagePartition(stale, 2), pagePartition([...stale.map(() => 'put(x, 0)'), ...misread])),
      false,
    ],
  ])('if %s', (_, page, own) => {
    const answer = checkText(page);
    const model = answer.choice.model!.name;
    expect(answer.checkResult).toMatchObject({ verdict: 'unknown', firstBad: null, order: null });
    expect(answer.porcupine!.disagreement!.en).toContain(own ? 'found a valid order' : 'found a violation');
    expect(suggested(answer)).toContain(`model ${model}`);
    expect(checkText(page, { model })).toMatchObject({
      checkResult: { verdict: own },
      porcupine: { disagreement: null },
    });
  });
});

test('a page that failed may satisfy a weaker model, but one that passed cannot violate it', () => {
  const question = { consistency: 'sequential' } as const;
  expect(verdictOf(pageOf(['put(1)', 'get() -> 1'], 1), question)).toBe(true);
  expect(verdictOf(pageOf(['put(1)', 'get() -> #1']), question)).toBe('unknown');
});

test('an empty partition has passed', () => {
  expect(verdictOf(porcupinePage(pagePartition([]), pagePartition(['put(k, 1)', 'get(k) -> 1'])))).toBe(true);
});

test.each(['{2 1 3} -> {true false 0 false}', 'rotate(3)'])(
  'a page with %s is refused with Porcupine’s result',
  (text) => {
    expect(() => checkText(pageOf([text]))).toThrow('Porcupine found the history linearizable');
    expect(() => checkText(pageOf([text], 0))).toThrow('its check failed or timed out');
  },
);

test('an order with an operation that does not exist is refused', () => {
  expect(() => checkText(pageOf(['put(1)'], 2))).toThrow('of partition 1 do not fit its History');
});

interface Call {
  readonly f: 'get' | 'put' | 'append';
  readonly value: string;
  readonly start: number;
  readonly duration: number;
}

/** All valid orders that cannot be extended, by exhaustive search. */
function findOrders(
  calls: readonly Call[],
  state: string,
  order: readonly number[] = [],
): readonly (readonly number[])[] {
  const left = [...calls.entries()].filter(([index]) => !order.includes(index));
  const longer = left.flatMap(([index, { f, value, start }]) => {
    if (left.some(([, other]) => other.start + other.duration < start) || (f === 'get' && value !== state)) return [];
    return findOrders(calls, f === 'append' ? state + value : value, [...order, index]);
  });
  return longer.length > 0 ? longer : [order];
}

test(
  'the verdict is that of an exhaustive search, or unknown if the test has another initial value',
  { tags: 'slow' },
  async () => {
    const call = fc.record<Call>({
      f: fc.constantFrom('get', 'put', 'append'),
      value: fc.constantFrom('', 'a', 'b', 'ab'),
      start: fc.nat(8),
      duration: fc.nat(4),
    });
    const keys = fc.array(fc.array(call, { minLength: 1, maxLength: 5 }), { minLength: 1, maxLength: 2 });
    const property = fc.property(keys, fc.constantFrom('', 'a'), (all, initial) => {
      const partitions = all.map((calls, key) => ({
        History: calls.map(({ f, value, start, duration }, ClientId) => ({
          ClientId,
          Start: start,
          End: start + duration,
          Description: f === 'get' ? `get(${key}) -> '${value}'` : `${f}(${key}, '${value}')`,
        })),
        PartialLinearizations: findOrders(calls, initial).map((order) => order.map((Index) => ({ Index }))),
      }));
      const passed = partitions.every((one) =>
        one.PartialLinearizations.some(({ length }) => length === one.History.length),
      );
      const verdict = all.flat().some(({ f }) => f === 'get') ? passed : 'unknown';
      expect(initial === '' ? [verdict] : [verdict, 'unknown']).toContain(verdictOf(porcupinePage(...partitions)));
    });
    await fc.assert(property, { numRuns: 1_000 });
  },
);
