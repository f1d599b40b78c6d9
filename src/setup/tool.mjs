// Runs an installed tool's script with this Node, without a shell or npx, so that it works the same on every system.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runNode } from './children.mjs';
import { root } from './dependencies.mjs';

/** The package that provides each tool. */
const PACKAGES = {
  knip: 'knip',
  oxlint: 'oxlint',
  oxfmt: 'oxfmt',
  playwright: '@playwright/test',
  tsc: 'typescript',
  vite: 'vite',
  vitest: 'vitest',
};

/**
 * @param {keyof typeof PACKAGES} name
 * @param {string[]} args
 * @param {import('./children.mjs').Options} [options]
 */
export function tool(name, args, options) {
  const folder = join(root, 'node_modules', PACKAGES[name]);
  const { bin } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  return runNode([join(folder, typeof bin === 'string' ? bin : bin[name]), ...args], { name, ...options });
}
