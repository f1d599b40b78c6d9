/** In JSON, a read of null is checked unless a model is named. */
import { expect, test } from 'vitest';
import { commandLine } from '#testing/command-line.ts';
import { serial } from '#testing/histories.ts';

const ADMISSION = 'history: linearizable only because reads of nil were not checked';
const operation = (f: string, value: unknown, type = 'ok') =>
  ['invoke', type].map((one) => JSON.stringify({ process: 0, type: one, f, value }));
const check = (text: string, flags = '') => commandLine(`check history ${flags}`, { files: { history: text } });
const [WRITE, READ] = [operation('write', 5), operation('read', null)];
const [TXN_WRITE, TXN_READ] = [operation('txn', [['write', 'x', 5]]), operation('txn', [['read', 'x', null]])];

test.each([
  ['cas-register', [...WRITE, ...READ]],
  ['multi-register', [...TXN_WRITE, ...TXN_WRITE, ...TXN_READ]],
])('a lost write fails as lines and as an array, and the headline admits it with --model %s', async (model, lines) => {
  for (const text of [lines.join('\n'), `[${lines.join()}]`]) {
    expect(await check(text)).toMatchObject({ code: 1, out: expect.stringContaining(`--model ${model}\n`) });
    expect(await check(text, `--model ${model}`)).toMatchObject({ code: 0, out: expect.stringContaining(ADMISSION) });
  }
});

test.each([
  ['a read before the first write', [...READ, ...WRITE]],
  ['a transaction before the first write', [...TXN_READ, ...TXN_WRITE, ...TXN_WRITE]],
  ['a read after a failed write', [...operation('write', 5, 'fail'), ...READ]],
  ['a read that timed out', [...WRITE, ...operation('read', null, 'info')]],
  [
    'a failed cas that expected the current value',
    [...WRITE, ...operation('cas', [5, 6], 'fail'), ...operation('read', 5)],
  ],
])('%s passes', async (_, lines) => {
  expect((await check(lines.join('\n'))).code).toBe(0);
});

test.each([
  [['write 1', 'read nil'], '', ADMISSION],
  [['write 1', 'read nil'], '--model register', ADMISSION],
  [['read nil', 'write 1'], '--initial 0', ADMISSION],
  [['read nil', 'write 1'], '', 'history: linearizable'],
  [['read nil', 'write 1', 'fail cas [1 2]'], '', 'history: linearizable'],
])('Jepsen’s %j with “%s” exits with 0 under “%s”', async (operations, flags, headline) => {
  const { code, out } = await check(serial(...operations), flags);
  expect([code, out.split('\n')[0]]).toEqual([0, headline]);
});
