/** Keeps a tab's workspaces in its session storage, so that a reload and Back find them with their Undo. */
import * as v from 'valibot';
import { json, Stored, TEXT } from '#app/screen/stored.ts';
import { packRecord } from '#app/work/packing.ts';
import { entriesOf, type WorkRecord } from '#app/work/workspace.ts';

/** In characters, which take two bytes each. */
export const STORAGE_LIMITS = { workspace: 250_000, tab: 1_000_000 } as const;

export const storedRecords = new Stored('work.', TEXT, 'tab');
/** The id and the length of each record, with the most recently used one first. */
const index = new Stored(
  'work-index',
  json((value) => v.parse(v.array(v.tuple([v.string(), v.number()])), value)),
  'tab',
);

export function storedIds(): readonly string[] {
  return index.get()?.map(([id]) => id) ?? [];
}

/** A second of a load test cannot be rebuilt. It stays in the marks of a run that has replaced it. */
export function hasSecond(record: WorkRecord): boolean {
  const runs = entriesOf((record.past[0] ?? record).workspace).flatMap((entry) => entry.runs);
  return runs.some(({ branches }) => branches[0]!.recording.origin !== undefined);
}

/** If the storage is full or blocked, the result has the text of the bare workspace, which must then be kept elsewhere. */
export function storeRecord(record: WorkRecord): { readonly length: number; readonly unstored: string | null } {
  const whole = packRecord(record, STORAGE_LIMITS.workspace);
  if (whole.length <= STORAGE_LIMITS.tab) {
    makeRoom(record.id, whole.length);
    if (write(record.id, whole)) return { length: whole.length, unstored: null };
  }
  const bare = packRecord(record, 0);
  if (bare.length < whole.length && write(record.id, bare)) return { length: bare.length, unstored: null };
  // A reload must not bring back the previous version.
  storedRecords.set(null, record.id);
  return { length: bare.length, unstored: bare };
}

function write(id: string, text: string): boolean {
  storedRecords.set(text, id);
  return storedRecords.isSaved(id);
}

function makeRoom(id: string, length: number): void {
  let total = length;
  const others = (index.get() ?? []).filter(([other, size]) => other !== id && (total += size) <= STORAGE_LIMITS.tab);
  index.set([[id, length], ...others]);
  const kept = new Set(storedIds());
  for (const other of storedRecords.ids()) if (!kept.has(other)) storedRecords.set(null, other);
}
