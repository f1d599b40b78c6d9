/**
 * Checks that forbidden imports fail. It writes a tree that breaks every rule, runs the real oxlint and tsc over it with
 * the real settings, and expects each error by file and rule. The table below deliberately repeats the settings, so that
 * a mistake in either one shows up.
 */
import { execFileSync } from 'node:child_process';
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { root } from './setup/dependencies.mjs';

/** Rendering packages, which only ui may import. */
const drawing = [
  'react',
  'react-dom/client',
  '@base-ui/react/menu',
  'd3',
  'lucide-react',
  'react-resizable-panels',
  'tinykeys',
  'virtua',
];

/** What each folder in src may import. `protocols/x` represents any one protocol, and `protocols` is the registry. */
const allowed: Record<string, readonly string[]> = {
  base: [],
  model: ['base'],
  placement: ['base', 'model', '@noble/hashes/sha2.js', '@noble/hashes/legacy.js', 'ipaddr.js'],
  balancing: ['base', 'model', 'placement', 'ipaddr.js'],
  chunking: ['base', 'model', '@noble/hashes/sha2.js', '@noble/hashes/legacy.js'],
  kernel: ['base', 'model'],
  protocols: ['base', 'model'],
  'protocols/x': ['base', 'model', 'placement', 'balancing', 'chunking', 'protocols/shared/client'],
  checks: ['base', 'model', 'kernel'],
  hosts: ['base', 'model', 'kernel', 'checks', 'placement', 'chunking'],
  app: [
    'base',
    'model',
    'kernel',
    'checks',
    'hosts',
    'placement',
    'balancing',
    'chunking',
    'zustand',
    'xstate',
    'valibot',
  ],
  ui: ['base', 'model', 'placement', 'balancing', 'chunking', 'app', 'zustand', ...drawing],
  setup: ['node:fs'],
};
/** Code that runs in Node may import everything except ui and the rendering packages. */
const inNode = ['library', 'cli', 'tools', 'bench', 'testing'];
const pure = ['base', 'model', 'placement', 'balancing', 'chunking', 'kernel', 'protocols/x', 'checks'];
const packages = [
  ...new Set(
    Object.values(allowed)
      .flat()
      .filter((name) => !(name in allowed) && name !== 'protocols/shared/client'),
  ),
];
const layers = [...Object.keys(allowed).filter((name) => name !== 'setup'), 'protocols/shared/client', ...inNode];
const everything = [...layers, ...packages];
for (const layer of inNode) allowed[layer] = everything.filter((name) => !['ui', ...drawing].includes(name));
allowed['library'] = allowed['library']!.filter((name) => !['cli', 'tools', 'bench', 'testing'].includes(name));
allowed['docs'] = everything; // The reference pages describe every layer.
allowed['translations'] = everything; // They import the types of string tables from every layer.

/** The layers inside ui. Each may import itself and the layers before it. */
const uiLayers = ['ui/shared', 'ui/run', 'ui/pages', 'ui/root'];
layers.push(...uiLayers);
everything.push(...uiLayers);
allowed['ui'] = [...allowed['ui']!, ...uiLayers];
for (const [index, layer] of uiLayers.entries())
  allowed[layer] = allowed['ui'].filter((name) => !uiLayers.slice(index).includes(name));

/** The layers inside app, lowest first. `feature` represents any other folder. */
const appLayers = [
  ['strings/own.ts', 'plugins/own.ts', 'share/own.ts'],
  ['run/own.ts'],
  ['narration/verdicts/own.ts', 'narration/rounds/own.ts'],
  ['state.ts', 'screen/own.ts'],
  ['lab.ts'],
  ['feature/own.ts'],
];
const appFiles = appLayers.flat();

const specifier = (name: string) => (layers.includes(name) ? `#${name}/own.ts` : name);

/** Files that each break one oxlint rule. */
const lintBreaches: readonly [path: string, text: string, rule: string][] = [
  ...Object.keys(allowed).map((layer): [string, string, string] => [
    `${layer}/climbs.ts`,
    "import '../base/own.ts';",
    'no-restricted-imports',
  ]),
  ['protocols/x/list.ts', "import '#protocols/index.ts';", 'no-restricted-imports'],
  ['hosts/nodes/host.ts', "import '#protocols/index.ts';", 'no-restricted-imports'],
  ['hosts/topic/one.worker.ts', "import '#protocols/x/own.ts';", 'no-restricted-imports'],
  ['protocols/x/sneaks.ts', "import '#base/../kernel/own.ts';", 'no-restricted-imports'],
  ['protocols/x/sneaks-down.ts', "import './testdata/../../y/own.ts';", 'no-restricted-imports'],
  [
    'protocols/x/type-only.ts',
    "import type { a } from '#kernel/own.ts';\nexport type b = typeof a;",
    'no-restricted-imports',
  ],
  ['protocols/x/passes-on.ts', "export { a } from '#kernel/own.ts';", 'no-restricted-imports'],
  ['protocols/x/passes-all-on.ts', "export * from '#kernel/own.ts';", 'no-restricted-imports'],
  ['protocols/x/later.ts', "export const b = () => import('#kernel/own.ts');", 'no-restricted-imports'],
  ['protocols/x/in-a-type.ts', "export type b = import('#kernel/own.ts').b;", 'consistent-type-imports'],
  ['protocols/x/climbs.test.ts', "import '../y/own.ts';", 'no-restricted-imports'],
  ...['verify', 'view', 'scenarios', 'strings', 'text'].map((subfolder): [string, string, string] => [
    `protocols/x/node/${subfolder}.ts`,
    `import '#protocols/x/${subfolder}/own.ts';`,
    'no-restricted-imports',
  ]),
  ['protocols/shared/client/node/view.ts', "import '#protocols/shared/client/view/own.ts';", 'no-restricted-imports'],
  ['protocols/x/deep/kernel.ts', "import '#kernel/own.ts';", 'no-restricted-imports'],
  ...pure.flatMap((layer): [string, string, string][] => [
    [`${layer}/dice.ts`, 'export const b = Math.random();', 'no-restricted-properties'],
    [`${layer}/dice-in-pieces.ts`, 'export const { random } = Math;', 'no-restricted-properties'],
    [`${layer}/locale.ts`, "export const b = 'a'.localeCompare('b');", 'no-restricted-properties'],
    [`${layer}/date.ts`, 'export const b = Date.now();', 'no-restricted-globals'],
    [`${layer}/new-date.ts`, 'export const b = new Date();', 'no-restricted-globals'],
    [`${layer}/promise.ts`, 'export const b = Promise.resolve();', 'no-restricted-globals'],
    [`${layer}/round-about.ts`, 'export const b = globalThis.Math;', 'no-restricted-globals'],
    [`${layer}/timer.ts`, 'setTimeout(() => undefined);', 'no-restricted-globals'],
    [`${layer}/console.ts`, "console.log('a');", 'no-console'],
  ]),
  ...['base', 'model', 'balancing', 'chunking', 'kernel', 'protocols/x'].map((layer): [string, string, string] => [
    `${layer}/last-bit.ts`,
    'export const b = Math.log(2);',
    'no-restricted-properties',
  ]),
  ['app/relative.ts', "import './feature/own.ts';", 'no-restricted-imports'],
  ['app/run/later.ts', "export const b = () => import('#app/feature/own.ts');", 'no-restricted-imports'],
  ...['', 'share/', 'narration/', 'screen/', 'feature/'].map((folder): [string, string, string] => [
    `app/${folder}simulates.ts`,
    "export { apply } from '#kernel/kernel.ts';",
    'no-restricted-imports',
  ]),
  ['app/worker.ts', "export const b = new Worker('b.js');", 'no-restricted-globals'],
  ...['app/site/address', 'ui/pages', 'tools/web-page'].flatMap((folder): [string, string, string][] => [
    [`${folder}/pushes.ts`, "history.pushState(null, '', '#a');", 'no-restricted-globals'],
    [`${folder}/chooses.ts`, "export const b = (c: 'pushState') => history[c](null, '');", 'no-restricted-globals'],
    [`${folder}/replaces.ts`, "window.history.replaceState(null, '', '#a');", 'no-restricted-properties'],
  ]),
  ['ui/run/later.ts', "export const b = () => import('#ui/pages/own.ts');", 'no-restricted-imports'],
  ['ui/run/type-only.ts', "export type { a } from '#ui/root/own.ts';", 'no-restricted-imports'],
  ['ui/shared/deep/styles.ts', "import '#ui/run/stage/stage.module.css';", 'no-restricted-imports'],
  ['ui/worker.ts', "export const b = new Worker('b.js');", 'no-restricted-globals'],
  ['ui/namespace.ts', "import * as d3 from 'd3';\nexport const b = d3;", 'no-namespace'],
  [
    'ui/conditional.tsx',
    "import { useState } from 'react';\nexport function View(p: { b: boolean }) {\n  if (p.b) useState(0);\n  return null;\n}",
    'rules-of-hooks',
  ],
  [
    'ui/stale.tsx',
    "import { useEffect } from 'react';\nexport function View(p: { b: () => void }) {\n  useEffect(() => p.b(), []);\n  return null;\n}",
    'exhaustive-deps',
  ],
  [
    'hosts/floating-test.ts',
    'export const b = async () => true;\nif (b()) b().catch(() => undefined);',
    'no-misused-promises',
  ],
  ['climbs.tsx', "import '../e2e/own.ts';", 'no-restricted-imports'],
  ['base/var.ts', 'export var b = 1;', 'no-var'],
  ['base/let.ts', 'let b = 1;\nexport const c = b;', 'prefer-const'],
  ['base/default.ts', 'export default 1;', 'no-default-export'],
  ['base/any.ts', 'export const b: any = 1;', 'no-explicit-any'],
  ['base/ignored.ts', '// @ts-expect-error no\nexport const b: string = 1;', 'ban-ts-comment'],
  ['base/equal.ts', 'export const b = (c: unknown) => c == 1;', 'eqeqeq'],
  ['base/circle.ts', "import { b } from './circle-back.ts';\nexport const a = () => b;", 'no-cycle'],
  ['base/circle-back.ts', "import { a } from './circle.ts';\nexport const b = () => a;", 'no-cycle'],
  ['base/types.ts', "import type { b } from './types-back.ts';\nexport type a = b | null;", 'no-cycle'],
  ['base/types-back.ts', "import type { a } from './types.ts';\nexport type b = readonly a[];", 'no-cycle'],
  [
    'base/cases.ts',
    "export function b(c: 'd' | 'e') {\n  switch (c) {\n    case 'd':\n      return 1;\n  }\n  return 2;\n}",
    'switch-exhaustiveness-check',
  ],
  ['hosts/floating.ts', 'const b = async () => 1;\nb();', 'no-floating-promises'],
  ['base/long.ts', 'export const b = 1;\n'.repeat(401).replaceAll(/b/g, (_, at: number) => `b${at}`), 'max-lines'],
  [
    'base/long-function.ts',
    `export function b(c: number) {\n${'  c += 1;\n'.repeat(71)}  return c;\n}`,
    'max-lines-per-function',
  ],
];

/** Files that each cause one compiler error. */
const typeBreaches: readonly [path: string, text: string, code: string][] = [
  ...pure.flatMap((layer): [string, string, string][] => [
    [`${layer}/word-timer.ts`, 'setTimeout(() => undefined);', 'TS2304'],
    [`${layer}/word-console.ts`, "console.log('a');", 'TS2584'],
    [`${layer}/word-dom.ts`, 'export const b = document;', 'TS2584'],
    [`${layer}/word-fetch.ts`, "export const b = fetch('');", 'TS2304'],
    [`${layer}/word-crypto.ts`, 'export const b = crypto;', 'TS2304'],
    [`${layer}/word-node.ts`, 'export const b = process;', 'TS2591'],
    [`${layer}/word-file.ts`, "import 'node:fs';", 'TS2882'],
  ]),
  ...['hosts', 'app', 'ui'].flatMap((layer): [string, string, string][] => [
    [`${layer}/word-node.ts`, 'export const b = process;', 'TS2591'],
    [`${layer}/word-type.ts`, "export const b: number = '';", 'TS2322'],
  ]),
  ...inNode.map((layer): [string, string, string] => [
    `${layer}/word-type.ts`,
    "export const b: number = '';",
    'TS2322',
  ]),
  ['protocols/x/word.test.ts', "export const b: number = '';", 'TS2322'],
  ['protocols/word-list.ts', "export const b: number = '';", 'TS2322'],
  ['setup/word-type.mjs', "/** @type {number} */\nexport const b = '';", 'TS2322'],
  ['base/word-index.ts', 'export const b = (c: number[]): number => c[0];', 'TS2322'],
  ['base/word-optional.ts', 'export const b: { c?: number } = { c: undefined };', 'TS2375'],
  ['base/word-enum.ts', 'export enum b {\n  c,\n}', 'TS1294'],
  ['base/word-unused.ts', 'const b = 1;\nexport const c = 2;', 'TS6133'],
  [
    'base/word-case.ts',
    'export function b(c: number) {\n  switch (c) {\n    case 1: c += 1;\n    case 2: return c;\n  }\n  return 1;\n}',
    'TS7029',
  ],
];

/** Files that look like violations but are allowed. */
const unbroken: readonly [path: string, text: string][] = [
  [
    'protocols/x/any-layer.test.ts',
    "import '#kernel/own.ts';\nimport '#checks/own.ts';\nimport 'fast-check';\nDate.now();",
  ],
  ['protocols/index.ts', "import './x/own.ts';\nimport './y/own.ts';"],
  [
    'protocols/x/node/other-nodes.ts',
    "import '#protocols/x/node/own.ts';\nimport '#protocols/shared/client/node/own.ts';",
  ],
  ['protocols/x/deep/own-folder.ts', "import '#protocols/x/own.ts';\nimport '#protocols/shared/client/own.ts';"],
  ['hosts/two.worker.ts', "import '#protocols/index.ts';\nimport './own.ts';\nimport '#hosts/own.ts';"],
];

const tree = mkdtempSync(join(tmpdir(), 'import-rules-'));
const foldersIn = (path: string) =>
  readdirSync(join(root, path), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);

function write(path: string, text: string): void {
  const file = join(tree, 'src', path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${text}\n`);
}

/** Runs a tool that is expected to report errors, and returns its standard output. */
function errors(name: string, parameters: readonly string[]): string {
  const { bin } = JSON.parse(readFileSync(join(root, 'node_modules', name, 'package.json'), 'utf8'));
  const script = join(root, 'node_modules', name, typeof bin === 'string' ? bin : Object.values<string>(bin)[0]!);
  try {
    return execFileSync(process.execPath, [script, ...parameters], {
      cwd: tree,
      encoding: 'utf8',
      maxBuffer: 1e8,
      stdio: 'pipe',
    });
  } catch (error) {
    return (error as { stdout: string }).stdout;
  }
}

let lint = new Map<string, { rule: string; line: number }[]>();
let types = new Map<string, string[]>();

function plant(): void {
  for (const name of readdirSync(root).filter((file) =>
    /^(\.oxlintrc\.json|package\.json|tsconfig.*\.json)$/.test(file),
  )) {
    copyFileSync(join(root, name), join(tree, name));
  }
  // Link each package separately, because the compiler caches in node_modules and must not touch the real cache.
  mkdirSync(join(tree, 'node_modules'));
  for (const name of readdirSync(join(root, 'node_modules'))) {
    if (name !== '.cache' && name !== '.vite')
      symlinkSync(join(root, 'node_modules', name), join(tree, 'node_modules', name), 'junction');
  }
  for (const layer of [...layers, 'protocols/y', 'protocols/x/node', 'protocols/shared/client/node'])
    write(`${layer}/own.ts`, 'export const a = 1;');
  for (const layer of Object.keys(allowed))
    write(`${layer}/imports.ts`, everything.map((name) => `import '${specifier(name)}';`).join('\n'));
  for (const file of appFiles) write(`app/${file}`, appFiles.map((other) => `import '#app/${other}';`).join('\n'));
  for (const [path, text] of [...lintBreaches, ...typeBreaches, ...unbroken]) write(path, text);
}

const source = (path: string) => path.replaceAll('\\', '/').replace(/^.*?src\//, '');

function runLint(): void {
  const { diagnostics } = JSON.parse(errors('oxlint', ['-f', 'json'])) as {
    diagnostics: { code: string; filename: string; labels: { span: { line: number } }[] }[];
  };
  lint = new Map();
  for (const { code, filename, labels } of diagnostics) {
    const found = { rule: /\(([^)]+)\)/.exec(code)?.[1] ?? code, line: labels[0]?.span.line ?? 0 };
    lint.set(source(filename), [...(lint.get(source(filename)) ?? []), found]);
  }
}

function runCompiler(): void {
  types = new Map();
  for (const [, path = '', code = ''] of errors('typescript', ['-b', '--pretty', 'false']).matchAll(
    /^(\S+)\(\d+,\d+\): error (TS\d+)/gm,
  )) {
    types.set(source(path), [...(types.get(source(path)) ?? []), code]);
  }
}

beforeAll(() => {
  plant();
  runLint();
  runCompiler();
}, 60_000);
afterAll(() => rmSync(tree, { recursive: true, force: true }));

describe('the import rules', () => {
  test.each(foldersIn('src').filter((folder) => folder !== 'protocols'))('src/%s has a row in the table', (folder) => {
    expect(Object.keys(allowed)).toContain(folder);
  });

  test.each(Object.keys(allowed))('%s imports what it may and nothing else', (layer) => {
    const reported = (lint.get(`${layer}/imports.ts`) ?? []).filter(({ rule }) => rule === 'no-restricted-imports');
    const own = (name: string) => layer === name || name.startsWith(`${layer}/`);
    const refused = [...new Set(reported.map(({ line }) => everything[line - 1]!))].filter((name) => !own(name));
    expect(refused.toSorted()).toEqual(
      everything.filter((name) => !own(name) && !allowed[layer]!.includes(name)).toSorted(),
    );
  });

  test.each(appFiles)('src/app/%s imports no higher layer of app', (file) => {
    const reported = (lint.get(`app/${file}`) ?? []).filter(({ rule }) => rule === 'no-restricted-imports');
    const higher = appLayers.slice(appLayers.findIndex((layer) => layer.includes(file)) + 1).flat();
    expect(new Set(reported.map(({ line }) => appFiles[line - 1]))).toEqual(new Set(higher));
  });

  test.each(lintBreaches)('oxlint reports src/%s', (path, _text, rule) => {
    expect((lint.get(path) ?? []).map((found) => found.rule)).toContain(rule);
  });

  test.each(typeBreaches)('tsc reports src/%s', (path, _text, code) => {
    expect(types.get(path) ?? []).toContain(code);
  });

  test.each(unbroken)('src/%s is accepted', (path) => {
    expect(lint.get(path) ?? []).toEqual([]);
    expect(types.get(path) ?? []).toEqual([]);
  });
});

test('the layer diagram matches the import rules', () => {
  const [, picture] = /```mermaid\nflowchart TD\n([^]*?)```/.exec(
    readFileSync(join(root, 'docs/contributing/architecture.md'), 'utf8'),
  )!;
  const arrows = picture!
    .trim()
    .split('\n')
    .map((line) => line.trim().split(' --> '))
    .flatMap(([from, to]) => to!.split(' & ').map((name) => `${from} --> ${name}`));
  const drawn = ['placement', 'balancing', 'chunking', 'kernel', 'checks', 'hosts', 'app', 'ui'];
  const permitted = [...drawn, 'protocols/x'].flatMap((layer) =>
    allowed[layer]!.filter((name) => drawn.includes(name)).map((name) => `${layer.replace('/x', '')} --> ${name}`),
  );
  expect(arrows.toSorted()).toEqual(permitted.toSorted());
});
