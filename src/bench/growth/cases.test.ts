import { expect, test } from 'vitest';
import { allCommands } from '#cli/lab.ts';
import { plugins } from '#protocols/index.ts';
import { CASES, LEFT_OUT } from './cases.ts';

const NAMES = [...CASES.keys()].map((name) => name.split('/'));

test('every command and library function has a case, or a reason why it has none', { tags: 'slow' }, async () => {
  const library = Object.entries(await import('#library/index.ts'));
  const functions = library.filter(([, value]) => typeof value === 'function').map(([name]) => `lib.${name}`);
  const commands = (await allCommands()).map(({ name }) => name);
  const timed = new Set(NAMES.map(([name]) => name!));
  expect([...timed, ...Object.keys(LEFT_OUT)].sort()).toEqual([...commands, ...functions].sort());
});

test('every subject has a case of run', () => {
  const timed = new Set(NAMES.filter(([command]) => command === 'run').map(([, subject]) => subject));
  expect(timed).toEqual(new Set(plugins.filter(({ unlisted }) => !unlisted).map(({ name }) => name)));
});
