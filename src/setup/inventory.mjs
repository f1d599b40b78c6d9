// Detects installed files that were later deleted or truncated, which npm itself does not notice.
import { createHash } from 'node:crypto';
import { lstatSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** @typedef {[path: string, bytes: number][]} Inventory */

/**
 * Returns the path of a damaged file, or null. The first call after npm has changed the packages records their files.
 * @param {string} folder node_modules
 */
export function findDamagedFile(folder) {
  const file = join(folder, '.cache/inventory.json');
  const id = createHash('sha256')
    .update(readFileSync(join(folder, '.package-lock.json')))
    .digest('hex');
  const inventory = readInventory(file, id);
  if (inventory !== null) return inventory.find(([path, bytes]) => sizeOf(`${folder}/${path}`) < bytes)?.[0] ?? null;
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, JSON.stringify({ [id]: listFiles(folder, '') }));
  } catch {
    // A read-only installation is still usable.
  }
  return null;
}

/** @param {string} file @param {string} id @returns {Inventory | null} */
function readInventory(file, id) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))[id] ?? null;
  } catch {
    return null;
  }
}

/** Leaves out the hidden folders in which tools keep caches. @param {string} folder @param {string} prefix @returns {Inventory} */
function listFiles(folder, prefix) {
  return readdirSync(join(folder, prefix), { withFileTypes: true })
    .filter(({ name }) => name === '.bin' || !name.startsWith('.'))
    .flatMap((entry) => {
      const path = prefix + entry.name;
      return entry.isDirectory() ? listFiles(folder, `${path}/`) : [[path, sizeOf(`${folder}/${path}`)]];
    });
}

/** Returns -1 for a missing file. @param {string} path */
function sizeOf(path) {
  return lstatSync(path, { throwIfNoEntry: false })?.size ?? -1;
}
