/**
 * The files that the user has edited. Each has its own key in the browser's storage, so that tabs with different files
 * never overwrite each other. A file that cannot be stored stays in memory, and the browser warns before the page closes.
 */
import * as v from 'valibot';

const PREFIX = 'consensus-lab.file.';

const Stored = v.object({
  fileName: v.string(),
  text: v.string(),
  /** The version of the text that last ran. */
  ran: v.nullable(v.string()),
  /** In ms since 1970. */
  savedAt: v.number(),
});

export type SavedFile = Readonly<v.InferOutput<typeof Stored>> & { readonly id: string };

const inMemory = new Map<string, SavedFile>();

export function savedFile(id: string): SavedFile | null {
  try {
    return inMemory.get(id) ?? { ...v.parse(Stored, JSON.parse(localStorage.getItem(PREFIX + id) ?? '')), id };
  } catch {
    return null;
  }
}

/** Returns all files, the most recently saved first. */
export function savedFiles(): readonly SavedFile[] {
  const ids = new Set([...inMemory.keys(), ...storedIds()]);
  return [...ids].flatMap((id) => savedFile(id) ?? []).toSorted((a, b) => b.savedAt - a.savedAt);
}

function storedIds(): readonly string[] {
  try {
    const keys = Array.from({ length: localStorage.length }, (_, index) => localStorage.key(index) ?? '');
    return keys.filter((key) => key.startsWith(PREFIX)).map((key) => key.slice(PREFIX.length));
  } catch {
    return [];
  }
}

/** Returns false if the file is only in memory, because the storage is full, blocked or not to be used. */
export function saveFile(file: SavedFile, usesStorage: boolean): boolean {
  const { id, ...stored } = file;
  inMemory.set(id, file);
  try {
    if (usesStorage) {
      localStorage.setItem(PREFIX + id, JSON.stringify(stored));
      inMemory.delete(id);
    }
  } catch {
    /* The file stays in memory. */
  }
  updateWarning();
  return !inMemory.has(id);
}

export function isOnlyInMemory(id: string): boolean {
  return inMemory.has(id);
}

export function deleteFile(id: string): void {
  inMemory.delete(id);
  updateWarning();
  try {
    localStorage.removeItem(PREFIX + id);
  } catch {
    /* Blocked storage holds no file. */
  }
}

export function newFileId(): string {
  return crypto.getRandomValues(new Uint32Array(2)).join('-');
}

/** Calls `listener` with each file that another tab saves. */
export function onSavedInOtherTab(listener: (file: SavedFile) => void): void {
  addEventListener('storage', ({ key }) => {
    const file = key?.startsWith(PREFIX) === true ? savedFile(key.slice(PREFIX.length)) : null;
    if (file !== null && !inMemory.has(file.id)) listener(file);
  });
}

const warn = (event: Event): void => event.preventDefault();

function updateWarning(): void {
  if (inMemory.size > 0) addEventListener('beforeunload', warn);
  else removeEventListener('beforeunload', warn);
}
