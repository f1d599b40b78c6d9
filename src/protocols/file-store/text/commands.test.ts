import { expect, test } from 'vitest';
import { settingsError } from '#checks/fuzz/settings-error.ts';
import { envOf } from '#kernel/initial-world.ts';
import plugin from '#protocols/file-store/index.ts';
import { fileScenario, runFiles } from '#testing/subjects/file-store-run.ts';
import { checkOperation, fileCommands } from './commands.ts';

test.each([
  ...fileCommands.examples,
  'upload Über.txt text two  spaces # and a hash',
  'upload a text',
  'upload a zeros size 0',
  'upload a sample 0 size 8192 insert 0',
])('%s prints as it was typed', (text) => {
  expect(fileCommands.print(fileCommands.parse(text))).toBe(text);
});

test.each([
  ['put x 1', 'expected a command like'],
  ['read a b', 'expected a command like'],
  ['upload a', 'expected the file’s content'],
  ['upload a zeros insert 1', 'expected the file’s content'],
  ['read __proto__', 'a file name has'],
  ['upload a sample 1 size 8193', 'the largest size is 8192'],
  ['upload a sample 10000', 'from 0 to 9999'],
  ['upload a sample 1 size 10 insert 11', 'from 0 to 10'],
  [`upload a text ${'x'.repeat(501)}`, 'the limit is 500'],
])('a bad command is refused with the reason (%#)', (text, reason) => {
  expect(() => fileCommands.parse(text)).toThrow(reason);
});

test.each([
  ['s1', 'corrupt xyz', 'a chunk server takes'],
  ['s1', 'collect', 'only the metadata leader'],
  ['leader', 'destroy', 'not for leader'],
])('%s does not take %s', (node, text, reason) => {
  expect(() => checkOperation(text, envOf(plugin.protocol, fileScenario(''), node))).toThrow(reason);
});

test('a command that has no effect says why', () => {
  const { moments } = runFiles(100, '50ms request s1 corrupt\n50ms request m1 collect');
  expect(moments.flatMap((moment) => plugin.whyIgnored!(moment)?.en ?? [])).toEqual([
    'it has no intact copy that matches',
    'it is not the metadata leader',
  ]);
});

test.each([
  [{ serversPerRack: 2 }, 'needs 9 chunk servers'],
  [{ racks: 6, serversPerRack: 9 }, 'the limit is 24'],
  [{ chunkSize: 300 }, 'a power of two'],
  [{ uploadTimeout: 300 }, 'at least twice as long'],
])('the settings %j are refused with the reason', (config, reason) => {
  expect(String(settingsError(plugin, fileScenario('', { config })))).toContain(reason);
});
