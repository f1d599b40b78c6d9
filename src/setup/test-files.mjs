// Finds the project's test files. All paths are relative to the root, with forward slashes.
import { readdirSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { root } from './dependencies.mjs';

/** @typedef {{ unit: string[], browser: string[], endToEnd: string[] }} TestFiles */

/** @param {'src' | 'e2e'} folder @returns {string[]} */
export function listTestFiles(folder) {
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(test|spec)\.tsx?$/.test(name))
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`);
}

/**
 * Sorts the tests in some files and folders by the stage that runs them. Throws if one of the paths has no tests.
 * @param {readonly string[]} paths as the user typed them
 * @param {string} from the folder in which they were typed
 * @returns {TestFiles}
 */
export function findTestFiles(paths, from) {
  const all = [...listTestFiles('src'), ...listTestFiles('e2e')];
  const matches = paths.flatMap((typed) => {
    const path = relative(root, resolve(from, typed)).replaceAll('\\', '/');
    const found = all.filter((file) => path === '' || file === path || file.startsWith(`${path}/`));
    if (found.length === 0)
      throw new Error(`There are no tests in '${typed}'. Name a test file or a folder, such as src/protocols/raft.`);
    return found;
  });
  const files = [...new Set(matches)];
  return {
    unit: files.filter((file) => /(?<!\.browser)\.test\.tsx?$/.test(file)),
    browser: files.filter((file) => file.endsWith('.browser.test.ts')),
    endToEnd: files.filter((file) => file.startsWith('e2e/')),
  };
}
