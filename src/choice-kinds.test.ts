/**
 * Adds an imaginary kind of choice to a copy of the sources and checks that every file that must handle it stops
 * compiling. This catches code that would silently mishandle a new kind of fault.
 * @module-tag slow
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { root } from './setup/dependencies.mjs';

/** The files that must handle every kind of choice, and why. */
const PLACES = {
  'model/choice.ts': 'what it is: a fault, a repair, a step',
  'model/choice-nodes.ts': 'which nodes it names: plans, random tests and exports ask here',
  'model/choice-without.ts': 'what is left of it without a node',
  'model/text.ts': 'how it is written and read',
  'kernel/permits.ts': 'when it is allowed',
  'kernel/begin.ts': 'what it does',
  'protocols/shared/kit/verify/faults.ts': 'whether it is tried in random tests',
  'checks/fuzz/random-variant.ts': 'whether it is tried among dozens of others',
  'checks/fuzz/variation.ts': 'whether it is tried in varied lessons',
  'app/play/choices/strings/en.ts': 'what the page says of it',
  'app/narration/rounds/strings/en-faults.ts': 'how a round tells it',
};

const tree = mkdtempSync(join(tmpdir(), 'choices-'));
afterAll(() => rmSync(tree, { recursive: true, force: true }));

test('a new kind of choice does not compile until every file handles it', () => {
  cpSync(join(root, 'src'), join(tree, 'src'), {
    recursive: true,
    filter: (path) => !/testdata|\.test\.tsx?$/.test(path),
  });
  for (const file of ['package.json', 'tsconfig.base.json']) cpSync(join(root, file), join(tree, file));
  symlinkSync(join(root, 'node_modules'), join(tree, 'node_modules'), 'junction');
  writeFileSync(
    join(tree, 'tsconfig.json'),
    JSON.stringify({
      extends: './tsconfig.base.json',
      compilerOptions: { composite: false, emitDeclarationOnly: false, noEmit: true },
      files: Object.keys(PLACES).map((path) => `src/${path}`),
    }),
  );
  const choice = join(tree, 'src/model/choice.ts');
  const text = readFileSync(choice, 'utf8');
  writeFileSync(
    choice,
    text.replace(
      'export type Choice =',
      "$&\n  | { readonly type: 'swap'; readonly node: NodeId; readonly peer: NodeId }",
    ),
  );
  expect(errors()).toEqual(Object.keys(PLACES).toSorted());
}, 60_000);

/** The files that do not compile. */
function errors(): readonly string[] {
  const compiler = join(root, 'node_modules/typescript/bin/tsc');
  const { stdout } = spawnSync(process.execPath, [compiler, '--pretty', 'false'], { cwd: tree, encoding: 'utf8' });
  return [...new Set([...stdout.matchAll(/^src\/(\S+)\(\d+,\d+\): error/gm)].map(([, path]) => path!))].toSorted();
}
