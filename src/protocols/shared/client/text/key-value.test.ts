import { EMPTY_TABLE, tableOf, toObject } from '#base/key-table.ts';
import * as fc from 'fast-check';
import { keyValueCommands as language } from './key-value.ts';
import { describe, expect, test } from 'vitest';
import {
  execute,
  executeOnObject,
  isKeyValue,
  mutates,
  readMode,
  spec,
  type KeyValueCommand,
} from '#protocols/shared/client/node/key-value.ts';

const word = fc.stringMatching(/^[a-z0-9._-]{1,5}$/);
const command: fc.Arbitrary<KeyValueCommand> = fc.oneof(
  fc.record({ op: fc.constant('get' as const), key: word }),
  fc.record({
    op: fc.constant('get' as const),
    key: word,
    read: fc.constantFrom('log' as const, 'read-index' as const, 'lease' as const, 'local' as const),
  }),
  fc.record({ op: fc.constantFrom('put' as const, 'append' as const), key: word, value: word }),
  fc.record({ op: fc.constant('cas' as const), key: word, old: word, new: word }),
  fc.record({ op: fc.constant('delete' as const), key: word }),
);

test('parse is the inverse of print', async () => {
  await fc.assert(
    fc.property(command, (one) => {
      expect(language.parse(language.print(one))).toEqual(one);
    }),
  );
});

test('every example parses', () => {
  for (const text of language.examples) expect(language.print(language.parse(text))).toBe(text);
});

test.each([
  ['', 'missing command; expected one of: get, put, append, cas, delete'],
  ['set x 1', "'set' is not a command; use one of: get, put, append, cas, delete"],
  ['toString x', "'toString' is not a command; use one of: get, put, append, cas, delete"],
  ['put x', "'put' is missing its value; usage: put key value"],
  ['put', "'put' is missing its key; usage: put key value"],
  ['put x 1 2', "unexpected '2' after 'put'; usage: put key value"],
  ['cas x 1', "'cas' is missing its new value; usage: cas key old new"],
  ['get x quickly', "'quickly' is not a read mode; use one of: log, read-index, lease, local"],
])('%j is rejected with a reason', (text, why) => {
  expect(() => language.parse(text)).toThrow(why);
});

describe('the store', () => {
  const run = (texts: readonly string[]) =>
    texts.reduce<{ store: Parameters<typeof execute>[0]; results: unknown[] }>(
      ({ store, results }, text) => {
        const [next, result] = execute(store, language.parse(text) as KeyValueCommand);
        return { store: next, results: [...results, result] };
      },
      { store: EMPTY_TABLE, results: [] },
    );

  test('returns the specified result for each command', () => {
    const { store, results } = run([
      'get x',
      'put x 1',
      'append x 2',
      'get x',
      'cas x 1 9',
      'cas x 12 9',
      'get x',
      'delete x',
      'delete x',
      'append y 3',
    ]);
    expect(results).toEqual([null, null, null, '12', false, true, '9', true, false, null]);
    expect(toObject(store)).toEqual({ y: '3' });
  });

  test('cas fails on a missing key, and Object.prototype keys count as missing', () => {
    expect(run(['cas x null 1', 'get constructor', 'delete toString']).results).toEqual([false, null, false]);
  });

  test('has the same effect on an object and on a table, and mutates neither', async () => {
    await fc.assert(
      fc.property(fc.dictionary(word, word), command, (store, one) => {
        const before = { ...store };
        const [next, result] = execute(tableOf(store), one);
        expect(executeOnObject(store, one)).toEqual([toObject(next), result]);
        expect(store).toEqual(before);
      }),
    );
  });
});

test('the specification ignores admin commands', () => {
  expect(spec.apply({ x: '1' }, { op: 'add', node: 'n4' })).toEqual([{ x: '1' }, null]);
  expect(isKeyValue({ op: 'add', node: 'n4' })).toBe(false);
});

test('a read uses its own mode, or else the scenario’s', () => {
  expect(readMode({ op: 'get', key: 'x' }, { reads: 'lease' })).toBe('lease');
  expect(readMode({ op: 'get', key: 'x', read: 'local' }, { reads: 'lease' })).toBe('local');
  expect(readMode({ op: 'get', key: 'x' }, {})).toBe('log');
  expect(readMode({ op: 'put', key: 'x', value: '1' }, { reads: 'lease' })).toBe(null);
  expect(mutates({ op: 'get', key: 'x' })).toBe(false);
  expect(mutates({ op: 'cas', key: 'x', old: '1', new: '2' })).toBe(true);
});
