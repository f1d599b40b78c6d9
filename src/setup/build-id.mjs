// Identifies a build by its sources, so the same sources give the same id on every machine. It needs no dependencies.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './dependencies.mjs';

export const TOP_LEVEL_INPUTS = ['package-lock.json', 'vite.config.ts', 'tsconfig.base.json', 'index.html', 'LICENSE'];

/** A hash of everything that the page and the programs are built from, and of the lock file. */
export function buildId() {
  const hash = createHash('sha256');
  const files = ['src', 'public', 'docs'].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter(
        (name) =>
          folder === 'public' ||
          (folder === 'docs' && /\.\w+$/.test(name)) ||
          /(?<!\.test|testdata.*)\.(tsx?|css|mjs|json)$/.test(name),
      )
      .map((name) => `${folder}/${name.replaceAll('\\', '/')}`),
  );
  for (const name of [...TOP_LEVEL_INPUTS, ...files.toSorted()])
    hash.update(name).update(readFileSync(join(root, name)));
  return hash.digest('hex').slice(0, 12);
}
