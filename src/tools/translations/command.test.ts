import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { root } from '#setup/dependencies.mjs';
import { sweep } from '#testing/vitest/sweep.ts';
import { runCommand } from './command.ts';

let project: string;

function write(path: string, text: string): void {
  mkdirSync(dirname(join(project, path)), { recursive: true });
  writeFileSync(join(project, path), text);
}

const english = (texts: string) =>
  write(
    'src/ui/strings/en.ts',
    `import { defineStrings } from '#model/language.ts';\nexport const strings = defineStrings('mainMenu', { ${texts} });`,
  );

const german = (texts: string, file = 'main-menu.ts') =>
  write(`src/translations/de/ui/${file}`, `export const table = ['mainMenu', { ${texts} }];`);

/** The first word of each heading, the texts below it, and whether the command succeeds. */
async function run(...args: string[]) {
  const { lines, isComplete } = await runCommand(project, args);
  return [...lines.map((line) => line.split(/ +/)[1]), isComplete];
}

const outdated = () => JSON.parse(readFileSync(join(project, 'src/translations/de/outdated.json'), 'utf8'));

beforeEach(async () => {
  project = mkdtempSync(join(tmpdir(), 'translated-project-'));
  write('package.json', JSON.stringify({ type: 'module', imports: { '#*': './src/*' } }));
  cpSync(join(root, 'src/model/language.ts'), join(project, 'src/model/language.ts'));
  english("open: 'Open', files: (count: number) => `${count} files`, dash: '–'");
  german("open: 'Öffnen', files: (count: number) => `${count} Dateien`");
  await runCommand(project, ['--done']);
});

afterEach(() => rmSync(project, { recursive: true }));

test('changed, missing and removed texts are reported', { tags: 'slow' }, async () => {
  expect(await run()).toEqual(['up', true]);
  english("files: (count: number) => `${count} folders`, save: 'Save'");
  expect(await run()).toEqual(['Not', 'mainMenu.save', 'Changed', 'mainMenu.files', 'No', 'mainMenu.open', false]);
});

test(
  'texts that are marked as outdated pass, and stay outdated until they are named as done',
  { tags: 'slow' },
  async () => {
    english("open: 'Open', files: (count: number) => `${count} folders`, save: 'Save'");
    const both = ['Shown', 'mainMenu.files', 'mainMenu.save', true];
    expect(await run('--outdated')).toEqual(both);
    expect(await run('--done')).toEqual(both);
    expect(outdated()).toEqual(['mainMenu.files', 'mainMenu.save']);
    expect(await run('--done', 'mainMenu')).toEqual(['Shown', 'mainMenu.save', true]);
    expect(outdated()).toEqual(['mainMenu.save']);
  },
);

test('a missing text cannot be recorded as done', { tags: 'slow' }, async () => {
  english("open: 'Open…', files: (count: number) => `${count} files`, save: 'Save'");
  expect(await run('--done')).toEqual(['Not', 'mainMenu.save', false]);
});

sweep([
  [['--done', '--outdated'], 'Choose either'],
  [['--dne'], 'Usage:'],
  [['--done', 'menu'], "There is no table or text 'menu'"],
  [['--language', 'fr'], "There is no translation 'fr'. Choose from: de."],
])('%j is refused', async (args, message) => {
  await expect(runCommand(project, args)).rejects.toThrow(message);
});

test('a table in a file that the page would not find is refused', { tags: 'slow' }, async () => {
  german('', 'menu.ts');
  await expect(runCommand(project, [])).rejects.toThrow('must be called main-menu.ts');
});
