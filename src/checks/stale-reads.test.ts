import { expect, test } from 'vitest';
import { append, sequence } from '#base/sequence.ts';
import { keyValueAccesses } from '#model/story/accesses.ts';
import type { Outcome, Plain } from '#model/protocol.ts';
import { NO_HISTORY, type Operation } from './history.ts';
import { StaleReads } from './stale-reads.ts';

type Call = readonly [start: number, end: number, command: Plain, result?: Plain, outcome?: Outcome];

const put = (value: string, key = 'x'): Plain => ({ op: 'put', key, value });
const GET: Plain = { op: 'get', key: 'x' };
const CAS: Plain = { op: 'cas', key: 'x', old: '1', new: '2' };
const APPEND: Plain = { op: 'append', key: 'x', value: 'a' };
const ONE: Call = [1, 2, put('1')];
const TWO: Call = [3, 4, put('2')];
const OPEN_TWO: Call = [3, 4, put('2'), null, 'unknown'];
const read = (result: Plain, start = 9): Call => [start, start + 1, GET, result];

/** Returns the position of the call which proves that the last one is stale. */
function proofIn(calls: readonly Call[], startsEmpty = true): number | null {
  const all = calls.map(([start, end, command, result = null, outcome = 'ok'], index): Operation => ({
    op: `c${index}.1`,
    client: `c${index}`,
    command,
    invoked: { seq: start, at: start },
    returned: { seq: end, at: end, outcome, result },
  }));
  const operations = all.reduce((list, one) => append(list, one), sequence<Operation>());
  const stale = new StaleReads(keyValueAccesses, startsEmpty).find({ ...NO_HISTORY, operations }, all.at(-1)!.op);
  return stale && all.indexOf(stale.newer);
}

test.each<readonly [string, readonly Call[], number]>([
  ['misses the first write', [ONE, read(null)], 0],
  ['returns an overwritten value', [ONE, TWO, read('1')], 1],
  ['returns a deleted value', [ONE, [3, 4, { op: 'delete', key: 'x' }], read('1')], 1],
  ['misses an append', [ONE, [3, 4, APPEND], read('1')], 1],
  ['misses a swap', [ONE, [3, 4, CAS, true], read('1')], 1],
  ['goes back behind an earlier read', [ONE, OPEN_TWO, read('2', 5), read('1')], 2],
  [
    'returns an unacknowledged value that was read and replaced',
    [OPEN_TWO, read('2', 5), [7, 8, put('3')], read('2')],
    2,
  ],
  ['is part of a transaction', [ONE, TWO, [9, 10, { op: 'txn', ops: [GET] }, { x: '1' }]], 1],
])('finds a stale read that %s', (_, calls, proof) => {
  expect(proofIn(calls)).toBe(proof);
});

test.each<readonly [string, readonly Call[]]>([
  ['it returns the latest value', [ONE, [3, 4, APPEND], read('1a')]],
  ['the newer write overlaps it', [ONE, [3, 10, put('2')], read('1')]],
  ['the two writes overlap', [[1, 5, put('1')], TWO, read('1')]],
  ['the newer write may not have happened', [ONE, OPEN_TWO, read('1')]],
  ['the older write may have taken effect late', [OPEN_TWO, [5, 6, put('3')], read('2')]],
  ['the newer write failed', [ONE, [3, 4, put('2'), null, 'fail'], read('1')]],
  ['a swap did not happen', [ONE, [3, 4, CAS, false], read('1')]],
  ['another key was written', [ONE, [3, 4, put('2', 'y')], read('1')]],
  ['the value was written again', [ONE, TWO, [5, 6, put('1')], read('1')]],
  ['the newer value is among its siblings', [ONE, TWO, read(['1', '2'])]],
  ['its value was never written', [ONE, read('7')]],
])('does not call a read stale if %s', (_, calls) => {
  expect(proofIn(calls)).toBeNull();
});

test('a value from an initial disk is stale after a write', () => {
  expect(proofIn([ONE, read('7')], false)).toBe(0);
});
