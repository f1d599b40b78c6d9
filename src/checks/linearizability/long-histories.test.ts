import { expect, onTestFinished, test, vi } from 'vitest';
import { checkText } from '#testing/histories/histories.ts';
import { readHistory } from '#checks/histories/read.ts';
import { check } from './check.ts';
import { modelNamed } from './models/models.ts';
import { ObjectOperations } from './serial.ts';
import { NumberSets } from './sets.ts';
import { checkConsistency } from './weaker.ts';

const times = (count: number, line: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => line(index)).join('');

/** Transaction `key` copies the key before it, while another client reads that one. */
function copyKey(key: number, seen = 1): string {
  const [copy, read] = [(value: string) => `[[:r ${key} ${value}] [:w ${key + 1} 1]]`, `[[:r ${key} ${seen}]]`];
  const lines = [`0 :invoke :txn ${copy('nil')}`, `1 :invoke :txn [[:r ${key} nil]]`, `0 :ok :txn ${copy('1')}`];
  return `${lines.join('\n')}\n1 :ok :txn ${read}\n`;
}

test.for(['multi-register', 'transactional-store'])(
  '%s: a step of the search sees only its own keys, and the wrong operation gets the values of its keys',
  { tags: 'slow' },
  (name) => {
    const start = '0 :invoke :txn [[:w 0 1]]\n0 :ok :txn [[:w 0 1]]\n';
    const { events } = readHistory(start + times(300, (key) => copyKey(key)) + copyKey(300, 7));
    const model = modelNamed(name)!;
    const step = vi.spyOn(model, 'step');
    onTestFinished(() => step.mockRestore());
    const { verdict, firstBad } = check(events, model);
    const mostKeys = Math.max(...step.mock.calls.map(([seen]) => Object.keys(seen as object).length));
    expect([verdict, firstBad]).toEqual([false, { operation: 602, states: [{ 300: 1 }] }]);
    expect(mostKeys).toBe(1);
  },
);

test('overlapping writes to keys that are never used again do not multiply the search', { tags: 'slow' }, () => {
  const write = (type: string, key: number): string =>
    times(2, (process) => `${process} :${type} :txn [[:write ${key} ${process}]]\n`);
  const read = (value: number): string => `0 :invoke :txn [[:read 299 nil]]\n0 :ok :txn [[:read 299 ${value}]]\n`;
  const writes = times(300, (key) => write('invoke', key) + write('ok', key));
  const checkRead = (value: number) =>
    check(readHistory(writes + read(value)).events, modelNamed('multi-register')!, { configurations: 20_000 });
  expect([0, 1].map((value) => checkRead(value).verdict)).toEqual([true, true]);
  const { verdict, firstBad } = checkRead(2);
  expect([verdict, firstBad?.operation]).toEqual([false, 600]);
  expect(firstBad!.states.map((state) => JSON.stringify(state)).sort()).toEqual(['{"299":0}', '{"299":1}']);
});

test.for([40, 300])('explaining a wrong read after overlapping writes to %i keys takes few configurations', (keys) => {
  const both = (type: string, key: number): string =>
    times(2, (process) => `${process} :${type} :txn [[:write ${key} ${process}]]\n`);
  const read = (key: number, value: number): string =>
    `2 :invoke :txn [[:read ${key} nil]]\n2 :ok :txn [[:read ${key} ${value}]]\n`;
  // For one of these values, the search has to go back to the writes of key 0.
  for (const seen of [0, 1]) {
    const writes = times(keys, (key) => both('invoke', key) + both('ok', key));
    const { events } = readHistory(writes + read(0, seen) + read(1, 7));
    const { verdict, firstBad, steps } = check(events, modelNamed('multi-register')!, { configurations: 20_000 });
    expect([verdict, firstBad?.operation]).toEqual([false, 2 * keys + 1]);
    expect(firstBad!.states.map((state) => JSON.stringify(state)).sort()).toEqual(['{"1":0}', '{"1":1}']);
    expect(steps).toBeLessThan(50 * keys);
  }
});

const lostWrite = (process: number, value: number): string =>
  `${process} :invoke :write ${value}\n${process} :info :write ${value}\n`;
const done = (f: string, asked: number | string, answered = asked): string =>
  `0 :invoke :${f} ${asked}\n0 :ok :${f} ${answered}\n`;

test('writes that timed out and were never read do not multiply the search', () => {
  const rounds = times(60, (i) => lostWrite(i + 1, 1_000 + i) + done('write', i) + done('read', 'nil', i));
  const { verdict, firstBad, steps } = checkText(rounds + done('read', 'nil', 0)).checkResult;
  expect([verdict, firstBad]).toMatchObject([false, { operation: 180 }]);
  expect(steps).toBeLessThan(6_000);
});

test('writes that timed out and were read are not considered again at every later step', { tags: 'slow' }, () => {
  const round = (i: number): string =>
    lostWrite(i + 1, 1_000 + i) + done('read', 'nil', 1_000 + i) + times(20, () => done('write', i));
  const { events } = readHistory(times(100, round) + done('read', 'nil', 0));
  const has = vi.spyOn(NumberSets.prototype, 'has');
  onTestFinished(() => has.mockRestore());
  const { verdict, firstBad, steps } = check(events, modelNamed('register')!);
  expect([verdict, firstBad]).toEqual([false, { operation: 2_200, states: [99] }]);
  expect(has.mock.calls.length / steps).toBeLessThan(15);
});

test('unread writes that timed out still explain a result that does not name their value', () => {
  const mismatch = done('write', 1) + '0 :invoke :cas [1 2]\n0 :fail :cas [1 2]\n';
  const text = lostWrite(1, 8) + lostWrite(2, 9) + mismatch + mismatch + done('write', 1) + done('read', 'nil', 1);
  expect(checkText(text, { model: 'cas-register-strict' }).summary).toBe('cas-register-strict true');
});

test('a long linearizable history is sequentially consistent without a search across its keys', () => {
  const event = (process: number, type: string, f: string, key: number, value: number | null): string =>
    `${JSON.stringify({ process, type, f, key, value })}\n`;
  // The read returns first, so the order of the returns does not work.
  const overlap = (key: number): string =>
    event(0, 'invoke', 'write', key, 1) +
    event(1, 'invoke', 'read', key, null) +
    event(1, 'ok', 'read', key, 1) +
    event(0, 'ok', 'write', key, 1);
  const orderly = vi.spyOn(ObjectOperations.prototype, 'orderly');
  onTestFinished(() => orderly.mockRestore());
  const verdictOf = (text: string) => checkConsistency(readHistory(text).events, modelNamed('register')!, 'sequential');
  expect(verdictOf(times(150, overlap))).toBe(true);
  expect(orderly).not.toHaveBeenCalled();
  const lateRead = (value: number | null): string =>
    event(2, 'invoke', 'read', 0, null) + event(2, 'ok', 'read', 0, value);
  expect(verdictOf(times(150, overlap) + lateRead(null))).toBe(true);
  expect(verdictOf(times(150, overlap) + lateRead(1) + lateRead(null))).toBe(false);
});

test('the state before a wrong read in a long history is the last value, although no operation read it', () => {
  const { events } = readHistory(
    `1 :invoke :read nil\n${times(5_100, (i) => done('write', i))}1 :ok :read 5099\n` +
      done('write', 6_000) +
      done('read', 'nil', -5),
  );
  expect(check(events, modelNamed('register')!).firstBad).toEqual({ operation: 5_102, states: [6_000] });
});

test('after many concurrent writes that no operation read, the states are the real ones, or unknown if the budget is too small', () => {
  const writes = (type: string): string => times(11, (i) => `${i + 1} :${type} :write ${i}\n`);
  const { events } = readHistory(writes('invoke') + writes('ok') + done('write', 99) + done('read', 'nil', -5));
  const register = modelNamed('register')!;
  expect(check(events, register).firstBad).toEqual({ operation: 12, states: [99] });
  expect(check(events, register, { configurations: 20_000 }).firstBad).toEqual({ operation: 12, states: [] });
});
