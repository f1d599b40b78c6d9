import { tableOf } from '#base/key-table.ts';
import { withWorkload } from '#protocols/shared/client/text/workload.ts';
import { expect, test } from 'vitest';
import { parseTransaction, transactionCommands } from '#protocols/shared/transactions/text/commands.ts';
import { execute, readsOnly, transactionSpec, type Store } from './operations.ts';
import { nameOf, numberIn, numberOf, ownerOf, participantsOf, shareOf } from './placement.ts';
import { workloadTransaction } from './service.ts';

const language = withWorkload(transactionCommands);
const run = (store: Store, text: string) => execute(tableOf(store), parseTransaction(text).ops);

test('transactions round-trip through parse and print', () => {
  for (const text of language.examples) expect(language.print(language.parse(text))).toBe(text);
  expect(language.parse('  put x 1 ;get y; ')).toEqual({
    op: 'txn',
    ops: [
      { op: 'put', key: 'x', value: '1' },
      { op: 'get', key: 'y' },
    ],
  });
  expect(language.print(language.parse('add x -5; add y 4'))).toBe('add x -5; add y 4');
});

test.each([
  ['', 'an operation is missing'],
  ['dance x', "'dance' is not an operation"],
  ['put x', "'put' is missing its value"],
  ['get x y', "'y' is not expected after 'get'"],
  ['put x 1;; get y', 'an operation is missing'],
  ['add x five', "'five' is not an amount"],
  ['transfer x y -1', "'-1' is not an amount"],
  [Array.from({ length: 13 }, () => 'get x').join(';'), 'at most 12'],
])('%j is rejected', (text, why) => {
  expect(() => language.parse(text)).toThrow(why);
});

test('operations see earlier writes and do not mutate the store', () => {
  const store = { x: '7' };
  expect(run(store, 'add x 5; get x; put y a; get y; get z')).toEqual({
    how: 'executed',
    writes: { x: '12', y: 'a' },
    reads: { x: '12', y: 'a', z: null },
  });
  expect(store).toEqual({ x: '7' });
});

test.each([
  ['add x -8', '7'],
  ['put x a; add x 1', 'a'],
  ['check x 8', '7'],
  ['check y 1', null],
])('%s is refused', (text, found) => {
  expect(run({ x: '7' }, text)).toMatchObject({ how: 'refused', refusal: { found } });
});

test('the specification applies a transaction atomically', () => {
  const transfer = parseTransaction('transfer x y 5');
  const [poor, refused] = transactionSpec.apply({ x: '4' }, transfer);
  expect([poor, refused]).toEqual([{ x: '4' }, null]);
  expect(transactionSpec.apply({ x: '9' }, transfer)).toEqual([{ x: '4', y: '5' }, {}]);
  expect(transactionSpec.apply({}, { op: 'heuristic' })).toEqual([{}, null]);
});

test('keys are assigned to participants round-robin, starting at x', () => {
  const three = ['n2', 'n3', 'n4'];
  expect(['w', 'x', 'y', 'z', 'xx', 'u'].map((key) => ownerOf(key, three))).toEqual([
    'n4',
    'n2',
    'n3',
    'n4',
    'n2',
    'n2',
  ]);
  const { ops } = parseTransaction('put z 1; get x; put x 2');
  expect(participantsOf(ops, three)).toEqual(['n2', 'n4']);
  expect(shareOf(ops, 'n2', three)).toEqual([
    { op: 'get', key: 'x' },
    { op: 'put', key: 'x', value: '2' },
  ]);
});

test('transactions get small, distinct numbers', () => {
  const clients = ['c1', 'c2'];
  expect(['c1.1', 'c2.1', 'c1.2', 'c2.2', 'c1.2/3', 'n1.1'].map((tid) => numberOf(tid, clients))).toEqual([
    1, 2, 3, 4, 3, 0,
  ]);
  expect(['c1.1', 'c2.1', 'c5.1', 'c1.2', 'c3.7'].map((tid) => nameOf(numberIn(tid)))).toEqual([
    'c1.1',
    'c2.1',
    'c5.1',
    'c1.2',
    'c3.7',
  ]);
  expect([numberIn('c1.2/3'), numberIn('n1'), numberIn('c6.1')]).toEqual([6, 0, 0]);
});

test('the workload is varied and round-trips through parse and print', () => {
  const load = Array.from({ length: 42 }, (_, n) => workloadTransaction('c2', n));
  for (const transaction of load) expect(language.parse(language.print(transaction))).toEqual(transaction);
  expect(load.some(({ ops }) => readsOnly(ops))).toBe(true);
  expect(new Set(load.flatMap(({ ops }) => ops.map(({ key }) => key[0])))).toEqual(new Set(['x', 'y', 'z']));
});
