/** Checks what the README claims against the program. */
import { expect, test } from 'vitest';
import { LIMITS } from '#model/world.ts';
import { written } from './written.ts';

const readme = written.find(({ path }) => path === 'README.md')!.text;

test('the stated limits are the real ones', () => {
  const { servers, clients, moments } = LIMITS;
  expect(readme).toContain(
    `up to ${servers} servers and ${clients} clients, and a run has up to ${moments.toLocaleString('en')} events`,
  );
});
