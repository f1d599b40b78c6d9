/**
 * Checks the structure of `app` and `ui` that the linter cannot see: the folders inside a layer (such as `app/learn/guide`
 * or `ui/run/stage`) do not import each other in a cycle, and every file of `ui` belongs to a layer.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, test } from 'vitest';

/** Source text by path below `src`. */
type Sources = Readonly<Record<string, string>>;

function readSources(folder: 'app' | 'ui'): Sources {
  const paths = readdirSync(join(import.meta.dirname, folder), { recursive: true, encoding: 'utf8' })
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`)
    .filter((path) => /(?<!\.test)\.tsx?$/.test(path));
  return Object.fromEntries(paths.map((path) => [path, readFileSync(join(import.meta.dirname, path), 'utf8')]));
}

/** The folders of `app` that only group features. Groups may import each other, but their features form no cycle. */
const GROUP = /^(ui|app\/(narration|play|learn|own|tool-pages|site))\//;

/** A file that lies directly in `app` or in a layer of `ui` counts as a feature of its own. */
const featureOf = (path: string): string => path.split('/', GROUP.test(path) ? 3 : 2).join('/');

/** The other features that each feature imports, including type imports and dynamic imports. */
function findDependencies(sources: Sources): ReadonlyMap<string, ReadonlySet<string>> {
  const dependencies = new Map<string, Set<string>>();
  for (const [path, text] of Object.entries(sources)) {
    const feature = featureOf(path);
    const imported = dependencies.get(feature) ?? new Set();
    for (const [, prefix, rest = ''] of text.matchAll(/(?:from |import |import\(\s*)'(#|\.\/)([^']+)'/g))
      imported.add(featureOf(prefix === './' ? posix.join(posix.dirname(path), rest) : rest));
    imported.delete(feature);
    dependencies.set(feature, imported);
  }
  return dependencies;
}

/** Returns the features along one cycle, with the first repeated at the end, or null if there is no cycle. */
function findCycle(sources: Sources): readonly string[] | null {
  const dependencies = findDependencies(sources);
  const finished = new Set<string>();
  const visit = (features: Iterable<string>, trail: readonly string[]): readonly string[] | null => {
    for (const feature of features) {
      if (trail.includes(feature)) return [...trail.slice(trail.indexOf(feature)), feature];
      if (finished.has(feature)) continue;
      const cycle = visit(dependencies.get(feature) ?? [], [...trail, feature]);
      if (cycle !== null) return cycle;
      finished.add(feature);
    }
    return null;
  };
  return visit(dependencies.keys(), []);
}

test('ui contains only its four layers', () => {
  const entries = readdirSync(join(import.meta.dirname, 'ui')).filter((name) => !name.startsWith('.'));
  expect(entries.toSorted()).toEqual(['pages', 'root', 'run', 'shared']);
});

test.each([
  ['app', 'app/learn/guide', 'app/run'],
  ['ui', 'ui/run/stage', 'ui/run/faults'],
] as const)('the folders of %s do not form a cycle', (folder, importer, imported) => {
  const sources = readSources(folder);
  expect(findDependencies(sources).get(importer)).toContain(imported);
  expect(findCycle(sources)).toBeNull();
});

test.each([
  ['a static import', "import { a } from '#ui/run/a/other.ts';"],
  ['a type import', "import type { A } from '#ui/run/a/deep/types.ts';"],
  ['a dynamic import', "const load = () => import('#ui/run/a/other.ts');"],
  ['a style sheet', "import '#ui/run/a/a.css';"],
])('a cycle between folders is found when %s closes it', (_kind, closingImport) => {
  const sources = {
    'ui/run/a/one.ts': "import { b } from '#ui/run/loose.ts';\nimport { own } from './other.ts';",
    'ui/run/loose.ts': "export { b } from './b/one.ts';",
  };
  expect(findCycle(sources)).toBeNull();
  expect(findCycle({ ...sources, 'ui/run/b/two.ts': closingImport })).toEqual([
    'ui/run/a',
    'ui/run/loose.ts',
    'ui/run/b',
    'ui/run/a',
  ]);
});
