import { expect, test } from 'vitest';
import { correctMembers, correctText, possibleEndings, possibleSums, type Write } from './final-values.ts';

/** A write from `from` to `to`, which never returned if `to` is null. A value that begins with + is appended. */
function write(text: string | null, from: number, to: number | null): Write<string | null> {
  const returned = to === null ? null : ({ seq: to, at: to, outcome: 'ok', result: null } as const);
  return {
    operation: { op: `c1.${from}`, client: 'c1', command: null, invoked: { seq: from, at: from }, returned },
    replaces: !text?.startsWith('+'),
    value: text?.replace('+', '') ?? null,
    isCertain: to !== null,
  };
}

const RESULTS = [null, 'a', 'b', 'ab', 'ac', 'abc', 'acb', 'bc', 'never-written'];

test.each<[string, readonly Write<string | null>[], readonly (string | null)[]]>([
  ['no write', [], [null]],
  ['a later put', [write('a', 1, 2), write('b', 3, 4)], ['b']],
  ['concurrent puts', [write('a', 1, 4), write('b', 2, 3)], ['a', 'b']],
  ['a put that never returned', [write('a', 1, null), write('b', 3, 4)], ['a', 'b']],
  ['a put that may be repeated', [{ ...write('a', 1, 2), mayRepeat: true }, write('b', 3, 4)], ['a', 'b']],
  ['an unprotected put', [write('a', 1, 2), { ...write('b', 3, 4), isCertain: false }], ['a', 'b']],
  ['a delete', [write('a', 1, 2), write(null, 3, 4)], [null]],
  ['appends', [write('a', 1, 2), write('+b', 3, 4), write('+c', 5, null)], ['ab', 'abc', 'acb']],
  ['an append before a put', [write('+c', 1, 2), write('a', 3, 4)], ['a']],
])('only the right results are accepted after %s', (_name, writes, allowed) => {
  const corrections = RESULTS.map((result) => correctText(possibleEndings(writes), result));
  expect(RESULTS.filter((_result, index) => corrections[index] === undefined)).toEqual(allowed);
  expect(allowed).toContain(corrections.at(-1));
});

test('within the margin, either of two writes may be the last', () => {
  const writes = [write('a', 1, 2), write('b', 5, 6)];
  expect([3, 4].map((margin) => correctText(possibleEndings(writes, margin), 'a'))).toEqual(['b', undefined]);
});

test('a sum has every certain amount and any of the others', () => {
  expect([...possibleSums(10, { certain: [5, -2], uncertain: [1, 100] })]).toEqual([13, 14, 113, 114]);
});

test('siblings must include the required values, and only written ones', () => {
  const correct = (...found: string[]) => correctMembers(found, ['a', 'b'], ['a']);
  expect([correct('a', 'b'), correct('b'), correct('a', 'z')]).toEqual([undefined, ['a', 'b'], ['a']]);
});
