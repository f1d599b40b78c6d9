// Records what `dist` was built from, so that an unchanged checkout is not built again.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './dependencies.mjs';
import { parsePublicUrl } from './public-url.mjs';

const STAMP_FILE = 'build.json';

/**
 * A Vite plugin that must come last, so that a build that fails or is interrupted leaves no stamp.
 * @param {string} id
 */
export function stampSite(id) {
  return {
    name: 'site-stamp',
    /** @param {{ readonly dir?: string | undefined }} options */
    writeBundle({ dir = 'dist' }) {
      const publicUrl = parsePublicUrl(process.env['LAB_PUBLIC_URL']);
      writeFileSync(join(dir, STAMP_FILE), JSON.stringify({ id, publicUrl }));
    },
  };
}

/** @returns {{ id: string, publicUrl: string | null } | null} null if there is no finished build */
export function readSiteStamp() {
  try {
    return JSON.parse(readFileSync(join(root, 'dist', STAMP_FILE), 'utf8'));
  } catch {
    return null;
  }
}
