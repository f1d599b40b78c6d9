import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { VIOLATIONS } from '#app/rule-lab/violations.ts';
import { violationsFile } from './violations-file.ts';

test('what `npm run rules` writes passes the formatter, as the file in the tree does', () => {
  const file = new URL('../app/rule-lab/violations.ts', import.meta.url);
  expect(violationsFile(VIOLATIONS)).toBe(readFileSync(file, 'utf8'));
});
