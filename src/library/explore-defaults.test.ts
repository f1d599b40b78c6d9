/** @module-tag slow */
import { expect, test } from 'vitest';
import { explore } from './index.ts';

test('with its default limits, explore finds what Raft’s commit rule prevents', { timeout: 120_000 }, async () => {
  const { ok, violation, examined } = await explore('raft', { off: ['current-term-commit'] });
  expect([ok, violation]).toEqual([false, expect.stringMatching(/^Electable: /)]);
  expect(examined).toBeGreaterThan(1_000_000);
});
