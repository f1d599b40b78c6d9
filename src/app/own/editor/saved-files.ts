/**
 * The files that the user has edited. Each has its own key in the browser's storage, so that tabs with different files
 * never overwrite each other. A file that cannot be stored stays in memory, and the browser warns before the page closes.
 */
import * as v from 'valibot';
import { json, Stored } from '#app/screen/stored.ts';
import { warnBeforeLeaving } from '#app/screen/unsaved.ts';
import { isTrackFile, TRACK_DOCUMENT } from './track-file.ts';

const Content = v.object({
  fileName: v.string(),
  text: v.string(),
  /** The version of the text that last ran. */
  ran: v.nullable(v.string()),
  /** In ms since 1970. */
  savedAt: v.number(),
});

export type SavedFile = Readonly<v.InferOutput<typeof Content>> & { readonly id: string };

const FORMAT = json(v.parser(Content));
const onDevice = new Stored('file.', FORMAT);
const ofEmbeddedLab = new Stored('file.', FORMAT, 'memory');

export function savedFile(id: string): SavedFile | null {
  const content = ofEmbeddedLab.get(id) ?? onDevice.get(id);
  return content && { ...content, id };
}

/** Returns all files, the most recently saved first. */
export function savedFiles(): readonly SavedFile[] {
  const ids = new Set([...ofEmbeddedLab.ids(), ...onDevice.ids()]);
  return [...ids].flatMap((id) => savedFile(id) ?? []).toSorted((a, b) => b.savedAt - a.savedAt);
}

export function saveFile({ id, ...content }: SavedFile, embedded: boolean): void {
  (embedded ? ofEmbeddedLab : onDevice).set(content, id);
  warnBeforeLeaving(id, isOnlyInMemory(id));
}

/** True if the storage is full, blocked or not to be used. */
export function isOnlyInMemory(id: string): boolean {
  return ofEmbeddedLab.get(id) !== null || !onDevice.isSaved(id);
}

export function deleteFile(id: string): void {
  ofEmbeddedLab.set(null, id);
  onDevice.set(null, id);
  warnBeforeLeaving(id, false);
}

/** Returns an id for a new file, or for a copy of `original`. */
export function newFileId(original?: Pick<SavedFile, 'text'> & { readonly id: string | null }): string {
  const random = crypto.getRandomValues(new Uint32Array(2)).join('-');
  return original !== undefined && isTrackFile(original) ? `${TRACK_DOCUMENT}-${random}` : random;
}

/** Calls `listener` when a file may have been saved or deleted, in this tab or in another. */
export function onFilesChanged(listener: () => void): void {
  onDevice.subscribe(listener);
}

export function isNameTaken(fileName: string, exceptId?: string | null): boolean {
  return savedFiles().some((file) => file.fileName === fileName && file.id !== exceptId);
}

/** The name without the number that `freeName` adds. */
export const withoutNumber = (fileName: string): string => fileName.replace(/-\d{1,3}(?=\.\w+$)/, '');

/** Returns the name itself if no other file has it, or else one such as `broadcast-2.ts`. */
export function freeName(fileName: string, exceptId?: string): string {
  let name = fileName;
  for (let number = 2; isNameTaken(name, exceptId); number++)
    name = withoutNumber(fileName).replace(/(\.\w+)?$/, `-${number}$1`);
  return name;
}
