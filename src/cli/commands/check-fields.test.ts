/** Tests how `check` and `judge()` report fields that the model does not use. */
import { expect, test } from 'vitest';
import { judge } from '#library/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { porcupine } from '#testing/histories/histories.ts';

const TABLES = porcupine([{ Op: 'put', Value: 'a', Table: 'x' }, {}], [{ Op: 'get', Table: 'y' }, { Value: 'a' }]);
const call = (flags: string) => commandLine(`check history ${flags}`.trim(), { files: { history: TABLES } });

test('an unused field gives exit code 4, its name and the options that settle it', async () => {
  const { code, out } = await call('');
  expect([code, out.replace(/[\d.]+ ms/, '… ms')]).toEqual([
    4,
    `history: unknown whether it is linearizable: the history has fields that the model does not use
  porcupine, checked as key-value: 2 operations in … ms
  the field Table varies ("x", "y"), but the model does not use it
  model: key-value, because the operations are put and get
  assumed: the initial value is nil
  assumed: a missing key and the empty string are the same to a read
  not checked: 0 of 2 operations
  if the field Table holds the key, the history fails: --key Table
  if the unused field Table does not matter, the history passes: --ignore Table
`,
  ]);
  expect(JSON.parse((await call('--json')).out)).toMatchObject({
    verdict: 'unknown',
    undecided: 'unused-fields',
    unusedFields: [{ name: 'Table' }],
  });
  expect([(await call('--key Table')).code, (await call('--ignore Table')).code]).toEqual([1, 0]);
  expect(await call('--returns both')).toMatchObject({ code: 2, err: expect.stringContaining('neither old nor new') });
});

test('judge takes the options that it suggests', () => {
  const result = judge(TABLES);
  expect(result).toMatchObject({ ok: false, reason: 'unused-fields', complete: false, violation: null });
  expect(result.suggestions.map(({ option, value }) => judge(TABLES, { [option]: value }).reason)).toEqual([
    'violation',
    'passed',
  ]);
  expect(judge(TABLES, { ignore: ['Table', 'Other'] }).ok).toBe(true);
});
