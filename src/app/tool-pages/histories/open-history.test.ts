/** A dropped history is parsed and checked in slices, reports progress, and can be aborted. */
import { expect, test } from 'vitest';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { TextError } from '#model/sentence.ts';
import { anomaliesOf } from './anomalies.ts';
import { checkOpenedHistory, checkHistory, openHistory, type HistoryProgress } from './open-history.ts';

const going = (): AbortSignal => new AbortController().signal;
const nothing = (): void => {};

const GOOD = '0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t1\n';

test('the model is inferred from the history’s operation names', async () => {
  const opened = await openHistory(GOOD, {}, going(), nothing);
  expect(opened).toMatchObject({
    format: 'jepsen-text',
    model: 'cas-register',
    consistency: 'linearizable',
    checkResult: { verdict: true, firstBad: null, order: [0, 1] },
  });
  expect(opened.events).toHaveLength(4);
  expect(opened.models).toContain('mutex');
});

test('a parsed history can be checked again with another model or consistency level', async () => {
  const bad = await openHistory(GOOD.replace(/1\n$/, '7\n'), {}, going(), nothing);
  expect(bad.checkResult).toMatchObject({ verdict: false, firstBad: { operation: 1, states: [1] } });
  const again = await checkHistory(bad, { model: 'key-value', consistency: 'sequential' }, going(), nothing);
  expect(again).toMatchObject({
    format: 'jepsen-text',
    model: 'key-value',
    consistency: 'sequential',
    checkResult: { verdict: false, order: null, firstBad: null },
  });
  expect(again.checkResult.operations).toHaveLength(2);
  expect((await checkHistory(bad, { configurations: 0 }, going(), nothing)).checkResult.verdict).toBe('unknown');
});

test('what the user says about fields is kept when other options change, and can be taken back', async () => {
  const events = [
    ['invoke', 'put', 1, 'a'],
    ['ok', 'put', 1, 'a'],
    ['invoke', 'get', null, 'b'],
    ['ok', 'get', null, 'b'],
  ];
  const text = JSON.stringify(events.map(([type, f, value, table]) => ({ process: 0, type, f, value, table })));
  const verdicts = [];
  let opened = await openHistory(text, {}, going(), nothing);
  for (const question of [
    { key: 'table' },
    { consistency: 'sequential' },
    { key: undefined },
    { ignore: 'table' },
  ] as const) {
    opened = await checkOpenedHistory(opened, question, going(), nothing);
    verdicts.push(opened.checkResult.verdict);
  }
  expect(verdicts).toEqual([true, true, 'unknown', false]);
});

test('invalid text and invalid options are reported', async () => {
  await expect(openHistory('[{:type', {}, going(), nothing)).rejects.toThrow(TextError);
  await expect(openHistory(GOOD, { model: 'toaster' }, going(), nothing)).rejects.toThrow(
    "there is no model 'toaster'",
  );
  await expect(openHistory('0\t:invoke\t:read\tnil\n0\t:invoke\t:read\tnil', {}, going(), nothing)).rejects.toThrow(
    TextError,
  );
});

test('transactions are returned as operations, along with their anomalies', async () => {
  const transaction = (process: number, type: string, value: string): string =>
    `{:process ${process}, :type :${type}, :f :txn, :value ${value}}`;
  const skew = [
    transaction(0, 'invoke', '[[:append :x 1] [:append :y 1]]'),
    transaction(1, 'invoke', '[[:r :x nil] [:r :y nil]]'),
    transaction(0, 'ok', '[[:append :x 1] [:append :y 1]]'),
    transaction(1, 'ok', '[[:r :x [1]] [:r :y []]]'),
  ].join('\n');
  const opened = await openHistory(skew, {}, going(), nothing);
  expect(opened).toMatchObject({
    model: 'list-append',
    consistency: 'strict-serializable',
    checkResult: { verdict: false, operations: [{ call: 0 }, { call: 1 }], firstBad: null },
    transactions: { not: ['consistent-view', 'repeatable-read'] },
  });
  expect(anomaliesOf(opened, FIXED_LANGUAGE)).toMatchObject([
    {
      name: 'G-single-item',
      transactions: [
        { transaction: 1, line: 2 },
        { transaction: 0, line: 1 },
      ],
    },
  ]);
  expect(await checkOpenedHistory(opened, { consistency: 'read-committed' }, going(), nothing)).toMatchObject({
    model: 'list-append',
    checkResult: { verdict: true },
  });
  // The consistency level is reset, because the other model does not support it.
  await expect(checkOpenedHistory(opened, { model: 'multi-register' }, going(), nothing)).rejects.toThrow(
    /but not txn append$/,
  );
});

/** With this many concurrent writes and an unexplainable read, the search takes minutes. */
const HARD = [':invoke', ':ok']
  .flatMap((type) => Array.from({ length: 30 }, (_, process) => `${process}\t${type}\t:write\t${process}`))
  .join('\n');

test('a long check reports progress and stops when aborted', { tags: 'slow' }, async () => {
  const given = new AbortController();
  const reported: HistoryProgress[] = [];
  const text = `${GOOD.repeat(8_000)}${HARD}\n99\t:invoke\t:read\tnil\n99\t:ok\t:read\t99\n`;
  const opening = openHistory(text, {}, given.signal, (progress) => {
    reported.push(progress);
    if (progress.part === 'checking' && progress.steps > 0) given.abort(new Error('enough'));
  });
  await expect(opening).rejects.toThrow('enough');
  const shares = reported.flatMap((progress) => (progress.part === 'reading' ? [progress.share] : []));
  expect(shares.length).toBeGreaterThan(1);
  expect(shares).toEqual([...shares].sort((a, b) => a - b));
  expect(shares.every((share) => share > 0 && share <= 1)).toBe(true);
  await expect(openHistory(text, {}, AbortSignal.abort(new Error('never')), nothing)).rejects.toThrow('never');
});
