/**
 * Adds an imaginary kind of fault to a copy of the sources and checks that every file that must handle it stops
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
  'model/faults.ts': 'what it affects, and what repairs it',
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
  'app/narration/network/fault-names.ts': 'what it is called while it lasts',
  'app/play/steps/strings/en-labels.ts': 'its label in the list of steps',
  'translations/zh-Hans/app/play/steps/zh-labels.ts': 'that label in Chinese',
  'protocols/shared/locks/verify/disturbances.ts': 'whether it excuses a lock',
};

/** Everything that runs in the page. */
const LAYERS = ['model', 'kernel', 'protocols', 'checks', 'hosts', 'app', 'ui', 'translations'];

const tree = mkdtempSync(join(tmpdir(), 'choices-'));
afterAll(() => rmSync(tree, { recursive: true, force: true }));

test('a new kind of fault does not compile until every file handles it', () => {
  cpSync(join(root, 'src'), join(tree, 'src'), {
    recursive: true,
    filter: (path) => !/\.test\.tsx?$/.test(path),
  });
  for (const file of ['package.json', 'tsconfig.base.json', 'tsconfig.web.json'])
    cpSync(join(root, file), join(tree, file));
  symlinkSync(join(root, 'node_modules'), join(tree, 'node_modules'), 'junction');
  writeFileSync(
    join(tree, 'tsconfig.json'),
    JSON.stringify({
      extends: './tsconfig.web.json',
      compilerOptions: {
        composite: false,
        emitDeclarationOnly: false,
        noEmit: true,
        tsBuildInfoFile: null,
      },
      include: [...LAYERS.map((layer) => `src/${layer}`), 'src/*.d.ts'],
      exclude: ['src/protocols/own/examples', 'src/protocols/own/track', '**/testdata'],
    }),
  );
  const choice = join(tree, 'src/model/choice.ts');
  const text = readFileSync(choice, 'utf8');
  writeFileSync(
    choice,
    text
      .replace(
        'export type Choice =',
        "$&\n  | { readonly type: 'swap'; readonly node: NodeId; readonly peer: NodeId }",
      )
      .replace('export const CATEGORY = {', "$&\n  swap: 'fault',"),
  );
  expect(errors()).toEqual(Object.keys(PLACES).toSorted());
}, 180_000);

/** The files that do not compile. */
function errors(): readonly string[] {
  const compiler = join(root, 'node_modules/typescript/bin/tsc');
  const { stdout } = spawnSync(process.execPath, [compiler, '--pretty', 'false'], { cwd: tree, encoding: 'utf8' });
  return [...new Set([...stdout.matchAll(/^src\/(\S+)\(\d+,\d+\): error/gm)].map(([, path]) => path!))].toSorted();
}
