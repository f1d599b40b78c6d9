import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sentence, TextError } from '#model/sentence.ts';
import { expect, test } from 'vitest';
import { golden, rewrite } from './datadriven.ts';

const file = join(mkdtempSync(join(tmpdir(), 'golden-')), 'sums.txt');

/** Evaluates a sum such as `2 + 3`, and rejects anything else. */
function add(command: string): string {
  const [left, right] = command.split(' + ').map(Number);
  if (left === undefined || right === undefined || Number.isNaN(right))
    throw new TextError(sentence(() => `'${command}' is no sum`));
  return `${left + right}\n`;
}

const answered = "# Sums.\n\n# two in a block\n1 + 1\n2 + 3\n----\n2\n5\n\n2 + x\n----\nerror: '2 + x' is no sum\n";

test('commands get their output, comments are kept, and wrong output is replaced', () => {
  writeFileSync(file, '# Sums.\n\n# two in a block\n1 + 1\n2 + 3\n----\n7\n\n\n2 + x\n');
  expect(rewrite(file, add)).toBe(answered);
});

test('rewriting an up-to-date file changes nothing', async () => {
  writeFileSync(file, answered);
  expect(rewrite(file, add)).toBe(answered);
  await golden(new URL(`file://${file}`), add);
  expect(readFileSync(file, 'utf8')).toBe(answered);
});

test('output that contains an empty line stays in its block', () => {
  writeFileSync(file, 'x\n');
  expect(rewrite(file, () => 'a\n\nb')).toBe('x\n----\na\nb\n');
});
