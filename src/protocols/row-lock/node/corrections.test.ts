/** What clients see with each correction, and without it. */
import rowLock from '#protocols/row-lock/index.ts';
import { correctionPair, planResults } from '#testing/runs/correction-pair.ts';
import { expect, test } from 'vitest';

const parts = { servers: 2, clients: 2, settings: { expiry: 'never', giveUpAfter: 900 } };
const LATE_TAKE = '101ms delay c1>n1#1 2s';

test.each([
  ['its client has unlocked', `100ms request c1 cycle x; ${LATE_TAKE}`],
  ['the database has restarted', `100ms request c1 cycle x; ${LATE_TAKE}; 1500ms crash n1 lose 9; 1600ms restart n1`],
  [
    'its client has restarted and taken another lock',
    `100ms request c1 lock x; ${LATE_TAKE}; 110ms crash c1; 200ms restart c1; 1s request c1 lock y`,
  ],
  [
    'its client has given up',
    `0s request c2 lock x; 100ms request c1 lock x; ${LATE_TAKE}; 1200ms crash n1 lose 9; 1300ms restart n1; 1400ms request c2 unlock x`,
  ],
])('a late request does not lock the row after %s', (_what, plan) => {
  const { fixed, old } = correctionPair(rowLock, 'late-take-ignored', `${plan}; 3s request c2 lock x`, parts);
  expect(fixed.violated).toEqual([]);
  expect(fixed.results.at(-1)).toBeTypeOf('number');
  expect(old.results.at(-1)).toBe('fail');
});

test('an unlock frees a row that a late request took again after the operator had freed it', () => {
  const plan = `100ms request c1 lock x; ${LATE_TAKE}; 1s request n1 end-session c1; 2500ms request c1 unlock x;
    3s request c2 lock x`;
  const { fixed, old } = correctionPair(rowLock, 'release-covers-attempt', plan, parts);
  expect(fixed).toMatchObject({ results: [1, null, 3], violated: [] });
  expect(old.results).toEqual([1, null, 'fail']);
});

test.each([
  ['is ignored after a renewal', 300, 2],
  ['otherwise takes the row for one lease', 0, 3],
])('a late request for a lost lock %s', (_, renewEvery, token) => {
  const plan = `100ms request c1 lock x; ${LATE_TAKE}; 400ms request n1 end-session c1;
    2200ms request c2 lock x; 3s heal`;
  const run = planResults(rowLock, plan, { ...parts, settings: { renewEvery } });
  expect(run).toMatchObject({ results: [1, token], violated: [] });
});

test('a paused database frees the row of a client that crashed, reconnected and crashed again', () => {
  const plan = `100ms pause n1; 200ms crash c1; 300ms restart c1; 400ms request c1 lock a; 500ms crash c1;
    550ms restart c1; 600ms resume n1; 1s request c2 lock a`;
  const settings = { ...parts.settings, expiry: 'connection' };
  const { fixed, old } = correctionPair(rowLock, 'notice-every-lost-connection', plan, { ...parts, settings });
  expect(fixed.violated).toEqual([]);
  expect(fixed.results.at(-1)).toBe(2);
  expect(old.results.at(-1)).toBe('fail');
});

test('a database frees the row of a client that sent its request and crashed while the database was down', () => {
  const plan = `100ms crash n1; 400ms request c1 lock a; 400ms crash c1; 400ms restart c1; 400ms restart n1;
    1s request c2 lock a`;
  const settings = { ...parts.settings, expiry: 'connection' };
  const { fixed, old } = correctionPair(rowLock, 'notice-every-lost-connection', plan, { ...parts, settings });
  expect(fixed.violated).toEqual([]);
  expect(fixed.results.at(-1)).toBe(2);
  expect(old.results.at(-1)).toBe('fail');
});

const ASYNCHRONOUS = { ...parts, settings: { ...parts.settings, synchronousCommit: false } };

test.each([
  ['a crash just after an asynchronous commit issues its token again', '1050ms crash n1', [1, 1], [1, 'fail']],
  ['an asynchronous commit survives a later power failure', '1300ms crash n1 lose 9', [1, 'fail'], [1, 1]],
])('%s', (_, crash, results, oldResults) => {
  const plan = `1s request c1 lock x; ${crash}; 2s restart n1; 3s request c2 lock x`;
  const { fixed, old } = correctionPair(rowLock, 'flush-asynchronous-commits', plan, ASYNCHRONOUS);
  expect(fixed).toMatchObject({ results, violated: [] });
  expect(old).toMatchObject({ results: oldResults, violated: [] });
});

test('steady asynchronous commits do not postpone the flush of earlier ones', () => {
  const cycles = [1_000, 1_090, 1_180, 1_270].map(
    (at) => `${at}ms request c1 lock x; ${at + 50}ms request c1 unlock x`,
  );
  const plan = `${cycles.join('; ')}; 1380ms crash n1; 2s restart n1; 3s request c2 lock x`;
  const { results } = planResults(rowLock, plan, {
    ...ASYNCHRONOUS,
    network: { latency: '1ms' },
    settings: { synchronousCommit: false, lease: 100 },
  });
  expect(results.filter((result) => result !== null)).toEqual([1, 2, 3, 4, 4]);
});
