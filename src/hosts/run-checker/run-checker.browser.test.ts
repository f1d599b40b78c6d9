/** Tests the history checker in a real worker, which looks up the specification by the protocol's name. */
import { expect, test } from 'vitest';
import type { ClientEvent } from '#checks/client-events.ts';
import { checkInWorker } from './run-checker.ts';

const never = () => {
  throw new Error('the page was to do it');
};
const put = { op: 'put', key: 'x', value: '1' };
const get = { op: 'get', key: 'x' };
const seen = (read: string): readonly ClientEvent[] => [
  { index: 0, seq: 10, op: 'c1.1', client: 'c1', process: 'c1.1', type: 'invoke', f: 'asks', value: put },
  { index: 1, seq: 20, op: 'c1.1', client: 'c1', process: 'c1.1', type: 'ok', f: 'asks', value: null },
  { index: 2, seq: 30, op: 'c2.1', client: 'c2', process: 'c2.1', type: 'invoke', f: 'asks', value: get },
  { index: 3, seq: 40, op: 'c2.1', client: 'c2', process: 'c2.1', type: 'ok', f: 'asks', value: read },
];

test('a worker finds a valid order, or the first operation that fits none', async () => {
  const ask = (read: string) =>
    checkInWorker(
      { protocol: 'raft', disks: {}, events: seen(read), configurations: 1_000 },
      never,
      new AbortController().signal,
    );
  expect(await ask('1')).toEqual({
    verdict: true,
    order: [
      ['c1.1', 10],
      ['c2.1', 30],
    ],
  });
  expect(await ask('2')).toEqual({
    verdict: false,
    wrong: { op: 'c2.1', seq: 40, command: get, result: '2', refused: false, states: [{ x: '1' }] },
  });
});
