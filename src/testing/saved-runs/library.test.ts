/** The library still has the exports, options, result fields and types that `testdata/library.txt` lists. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import * as library from '#library/index.ts';
import { blocksOfKind, fieldMismatches, parseBlocks, stepsOf } from './fields.ts';
import { textOf } from './saved.ts';

const ROOT = join(import.meta.dirname, '../../..');
const BLOCKS = parseBlocks(textOf('library.txt'));
const linesOf = (title: string) => BLOCKS.find((block) => block[0] === title)![1];

/** `call`: a JSON array of a function's name and its arguments. */
async function invoke(call: string): Promise<unknown> {
  const [name, ...values] = JSON.parse(call) as [string, ...unknown[]];
  return (Reflect.get(library, name) as (...values: unknown[]) => unknown)(...values);
}

test('exports', () => {
  expect(fieldMismatches([library], linesOf('exports'))).toEqual([]);
});

test.each(blocksOfKind(BLOCKS, 'call').map(([call, fields]) => [call.slice(0, 70), call, fields] as const))(
  'result of %s',
  async (_, call, fields) => {
    expect(fieldMismatches([{ returned: await invoke(call) }], fields)).toEqual([]);
  },
);

test.each(linesOf('bad input'))('%s throws BadInput', async (call) => {
  await expect(invoke(call)).rejects.toBeInstanceOf(library.BadInput);
});

/** Turns `Options.a[].b` or `Options.a = "x"` into a statement that compiles only if the type has that field or value. */
function statementFor(line: string, index: number): string {
  const [path = '', value] = line.split(' = ');
  const [name, ...steps] = stepsOf(path);
  const type = steps.reduce((parent, step) => {
    const key = step === '[]' ? 'number' : step === '*' ? 'string' : `'${step}'`;
    return `NonNullable<${parent}>[${key}]`;
  }, `Library.${name}`);
  return value === undefined ? `type T${index} = ${type};` : `const v${index}: ${type} = ${value};`;
}

test('exported types', { tags: 'slow' }, () => {
  // Compiling index.ts would compile every protocol, so only its exports of types are copied.
  const typeExports = readFileSync(join(ROOT, 'src/library/index.ts'), 'utf8').match(/^export type \* .*/gm)!;
  const typeFiles = readdirSync(join(ROOT, 'src/library')).filter((file) => file.endsWith('types.ts'));
  const folder = mkdtempSync(join(tmpdir(), 'lab-types-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const lines = linesOf('types');
  const source = [...lines.map(statementFor), "import type * as Library from './library/index.ts';"];
  const compilerOptions = { strict: true, noEmit: true, allowImportingTsExtensions: true, lib: ['ES2018'], types: [] };
  for (const file of [...typeFiles.map((name) => `library/${name}`), 'protocols/registry.ts'])
    cpSync(join(ROOT, 'src', file), join(folder, file));
  writeFileSync(join(folder, 'library/index.ts'), typeExports.join('\n'));
  writeFileSync(join(folder, 'caller.ts'), source.join('\n'));
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
  const compiler = join(ROOT, 'node_modules/typescript/bin/tsc');
  const { stdout, status } = spawnSync(process.execPath, [compiler, '--pretty', 'false'], {
    cwd: folder,
    encoding: 'utf8',
  });
  expect(stdout.replace(/^caller\.ts\((\d+),\d+\)/gm, (_, line: string) => lines[Number(line) - 1]!)).toBe('');
  expect(status).toBe(0);
});
