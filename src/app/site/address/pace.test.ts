import { expect, test } from 'vitest';
import { delayOfEdit } from './pace.ts';

test('edits are written at once, but a burst of them waits', () => {
  const delays = [0, 100, 200, 300, 400, 500, 4900, 5000].map((now) => delayOfEdit(now));
  expect(delays).toEqual([0, 0, 0, 0, 0, 400, 400, 0]);
});
