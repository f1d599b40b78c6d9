import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { violationsFile } from './violations-file.ts';

test('the stored table is in the format that `npm run rules` writes', () => {
  const file = new URL('../app/tool-pages/rule-lab/violations.json', import.meta.url);
  expect(violationsFile(VIOLATIONS)).toBe(readFileSync(file, 'utf8'));
});
