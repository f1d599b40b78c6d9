import { expect, test } from 'vitest';
import { root } from '#setup/dependencies.mjs';
import { runCommand } from './command.ts';

// This takes a few seconds, but it is in the quick tier so that whoever changes a text hears of it at once.
test('every English text is translated as it now reads, or is marked as outdated', { timeout: 120_000 }, async () => {
  const { lines, isComplete } = await runCommand(root, []);
  expect(isComplete, ['Run `npm run translations` with one of these options.', ...lines].join('\n')).toBe(true);
});
