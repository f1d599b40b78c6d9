import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readKeyList, writeKey } from './key-list.ts';

test.each([
  'user:1\nuser:2\n\n',
  '\n user:1\t\r\n \r\nuser:2\u00a0',
  'user:1\ruser:2\r',
  'user:1, user:2\n',
  'user:1，user:2',
  '"user:1",\n"user:2"',
  '"user:1"\n"user:2"',
  'keys:\n  - user:1\n  - "user:2"',
])('%j lists two keys', (text) => {
  expect(readKeyList(text)).toEqual(['user:1', 'user:2']);
});

test.each([
  ['Doe, Jane\nRoe, Richard', ['Doe, Jane', 'Roe, Richard']],
  ['"Doe, Jane"', ['Doe, Jane']],
  ['" a"\n""\n"C:\\data"', [' a', '', 'C:\\data']],
  ['user:\n#1\n- a\nb c\nb c', ['user:', '#1', '- a', 'b c', 'b c']],
  [' \n', []],
])('%j is read as %j', (text, keys) => {
  expect(readKeyList(text)).toEqual(keys);
});

test('written keys are read back unchanged', async () => {
  const key = fc.string({ unit: fc.constantFrom('a', ' ', ',', '，', '"', '\\', '\r', '\n', '- ', ':'), maxLength: 4 });
  await fc.assert(
    fc.property(fc.array(key, { maxLength: 3 }), (keys) => {
      expect(readKeyList(keys.map(writeKey).join('\n'))).toEqual(keys);
    }),
    { numRuns: 1_000 },
  );
});
