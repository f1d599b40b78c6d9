/** Loads all documentation pages, both written and generated. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '#setup/dependencies.mjs';

export interface Written {
  /** The path relative to the project's root. */
  readonly path: string;
  readonly text: string;
}

export const written: readonly Written[] = [
  'README.md',
  'CONTRIBUTING.md',
  'src/testing/README.md',
  ...readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md'))
    .map((path) => join('docs', path)),
].map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }));
