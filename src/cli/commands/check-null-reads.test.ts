/** In JSON lines, a read of null is checked unless a model is named. */
import { expect, test } from 'vitest';
import { commandLine } from '#testing/command-line.ts';

const operation = (f: string, value: unknown, type = 'ok') =>
  ['invoke', type].map((one) => JSON.stringify({ process: 0, type: one, f, value }));
const check = (text: string, flags = '') => commandLine(`check history ${flags}`, { files: { history: text } });
const [WRITE, READ] = [operation('write', 5), operation('read', null)];
const [TXN_WRITE, TXN_READ] = [operation('txn', [['write', 'x', 5]]), operation('txn', [['read', 'x', null]])];

test.each([
  ['cas-register', [...WRITE, ...READ]],
  ['multi-register', [...TXN_WRITE, ...TXN_WRITE, ...TXN_READ]],
])('a lost write fails, except with --model %s or in another format', async (model, lines) => {
  expect(await check(lines.join('\n'))).toMatchObject({ code: 1, out: expect.stringContaining(`--model ${model}\n`) });
  expect((await check(lines.join('\n'), `--model ${model}`)).code).toBe(0);
  expect((await check(`[${lines.join()}]`)).code).toBe(0);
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
