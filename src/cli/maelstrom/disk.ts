/** Stores a node's disk as one JSON file, which is replaced atomically. */
import { closeSync, fsyncSync, mkdirSync, openSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { tablesAsObjects } from '#base/key-table.ts';

export interface Disk {
  /** Returns null if nothing was ever written. Throws if the disk cannot be read. */
  read(): unknown;
  /** Replaces the content. If `forced` is true, the data is synced before this returns. */
  write(durable: unknown, forced: boolean): void;
}

/** A disk that stores nothing. It is enough if stopped nodes are never restarted. */
export const NO_DISK: Disk = { read: () => null, write: () => undefined };

/** Returns the disk of one node in a folder, which is created if necessary. */
export function fileDisk(folder: string, node: string): Disk {
  mkdirSync(folder, { recursive: true });
  const path = join(folder, `${encodeURIComponent(node)}.json`);
  return {
    read() {
      try {
        return JSON.parse(readFileSync(path, 'utf8')) as unknown;
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
        throw error;
      }
    },
    write(durable, forced) {
      const fresh = openSync(`${path}.new`, 'w');
      try {
        writeFileSync(fresh, JSON.stringify(durable, tablesAsObjects));
        if (forced) fsyncSync(fresh);
      } finally {
        closeSync(fresh);
      }
      renameSync(`${path}.new`, path);
      if (forced) syncFolder(folder);
    },
  };
}

/** Without this, a power failure could undo the rename. Windows cannot sync a folder. */
function syncFolder(folder: string): void {
  if (process.platform === 'win32') return;
  const handle = openSync(folder, 'r');
  try {
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
}
