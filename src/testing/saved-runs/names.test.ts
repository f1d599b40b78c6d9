/** Every name in `testdata/names.txt` still exists. New names need no entry. */
import { expect, test } from 'vitest';
import { parseBlocks } from './fields.ts';
import { currentNames } from './names.ts';
import { textOf } from './saved.ts';

const CURRENT = await currentNames();

test.each(parseBlocks(textOf('names.txt')))('%s', (title, lines) => {
  const current = CURRENT.get(title) ?? [];
  expect(lines.flatMap((line) => line.split(' ')).filter((name) => !current.includes(name))).toEqual([]);
});
