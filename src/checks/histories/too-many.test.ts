/**
 * An oversized history must be rejected quickly and with a message.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { MOST_OPERATIONS, readingHistory } from './read.ts';

test('a million operations are refused before the first is read', () => {
  const text = '0 :invoke :read nil\n0 :ok :read nil\n'.repeat(1_000_000);
  expect(() => readingHistory(text).next()).toThrow(
    'the history has 1,000,000 operations, but the limit is 500,000; check a part of it, or each key separately',
  );
  expect(readingHistory(text.slice(0, text.length / 2)).next().done).toBe(false);
  expect(MOST_OPERATIONS).toBe(500_000);
});
