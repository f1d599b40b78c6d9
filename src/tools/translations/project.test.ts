import { expect, test } from 'vitest';
import { root } from '#setup/dependencies.mjs';
import { runCommand } from './command.ts';
import { textsOf, wordingOf } from './fingerprints.ts';
import { loadTables } from './tables.ts';

// This takes a few seconds, but it is in the quick tier so that whoever changes a text hears of it at once.
test('every English text is translated as it now reads, or is marked as outdated', { timeout: 120_000 }, async () => {
  const { lines, isComplete } = await runCommand(root, []);
  expect(isComplete, ['Run `npm run translations` with one of these options.', ...lines].join('\n')).toBe(true);
});

test('rewording a sentence outdates only a few texts', { tags: 'slow', timeout: 120_000 }, async () => {
  const { english } = await loadTables(root);
  const readers = new Map<string, Set<string>>();
  for (const [id, text] of [...english].flatMap(([name, table]) => textsOf(name, table))) {
    if (typeof text !== 'function') continue;
    // A protocol that embeds a log repeats the log's texts under the same keys.
    const key = id.slice(id.indexOf('.') + 1);
    for (const sentence of wordingOf(text).match(/[A-Z][a-z]*( [a-z,’]+){3,}\./g) ?? [])
      readers.set(sentence, (readers.get(sentence) ?? new Set()).add(key));
  }
  expect(readers.size).toBeGreaterThan(500);
  expect([...readers].filter(([, keys]) => keys.size > 12).map(([sentence]) => sentence)).toEqual([]);
});
