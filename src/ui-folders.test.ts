/**
 * Checks the structure of `ui` that the linter cannot see: every file belongs to a layer, and the feature folders inside
 * the layers (such as `run/stage`) do not import each other in a cycle.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, test } from 'vitest';

/** Source text by path below `src/ui`. */
type Sources = Readonly<Record<string, string>>;

const UI_FOLDER = join(import.meta.dirname, 'ui');

function readSources(): Sources {
  const paths = readdirSync(UI_FOLDER, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /(?<!\.test)\.tsx?$/.test(path));
  return Object.fromEntries(paths.map((path) => [path, readFileSync(join(UI_FOLDER, path), 'utf8')]));
}

/** A file that lies directly in its layer counts as a feature of its own. */
const featureOf = (path: string): string => path.split('/').slice(0, 2).join('/');

/** The other features that each feature imports, including type imports and dynamic imports. */
function findDependencies(sources: Sources): ReadonlyMap<string, ReadonlySet<string>> {
  const dependencies = new Map<string, Set<string>>();
  for (const [path, text] of Object.entries(sources)) {
    const feature = featureOf(path);
    const imported = dependencies.get(feature) ?? new Set();
    for (const [, prefix, rest = ''] of text.matchAll(/(?:from |import |import\(\s*)'(#ui\/|\.\/)([^']+)'/g))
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
  const entries = readdirSync(UI_FOLDER).filter((name) => !name.startsWith('.'));
  expect(entries.toSorted()).toEqual(['pages', 'root', 'run', 'shared']);
});

test('the feature folders of ui do not form a cycle', () => {
  const sources = readSources();
  expect(findDependencies(sources).get('run/stage')).toContain('run/faults');
  expect(findCycle(sources)).toBeNull();
});

test.each([
  ['a static import', "import { a } from '#ui/run/a/other.ts';"],
  ['a type import', "import type { A } from '#ui/run/a/deep/types.ts';"],
  ['a dynamic import', "const load = () => import('#ui/run/a/other.ts');"],
  ['a style sheet', "import '#ui/run/a/a.css';"],
])('a cycle between folders is found when %s closes it', (_kind, closingImport) => {
  const sources = {
    'run/a/one.ts': "import { b } from '#ui/run/loose.ts';\nimport { own } from './other.ts';",
    'run/loose.ts': "export { b } from './b/one.ts';",
  };
  expect(findCycle(sources)).toBeNull();
  expect(findCycle({ ...sources, 'run/b/two.ts': closingImport })).toEqual(['run/a', 'run/loose.ts', 'run/b', 'run/a']);
});
