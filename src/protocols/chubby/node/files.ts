/** Files in the database (§2.3): whether they exist, who may use them, and how they are created, changed and deleted. */
import type { NodeId } from '#model/protocol.ts';
import { RIGHTS, type Call, type CallOf, type File, type Refusal, type Right } from './messages.ts';
import type { Database, Metadata } from './tables.ts';

/** All files are children of one directory, which has neither contents nor a lock. */
export const DIRECTORY = '/';

export type FileChange = {
  readonly type: 'file';
  readonly change: 'added' | 'removed' | 'written' | 'acl';
  readonly file: string;
  readonly instance: number;
};

export const NO_FILE: File = { contents: null, generation: 0 };
export const PLAIN_FILE: Metadata = { instance: 0, ephemeral: false, acl: {}, aclGeneration: 0 };

/** null: there is no such file. One that was only written or locked needs no entry. */
export function metadataOf({ metadata, files, locks }: Database, file: string): Metadata | null {
  const entry = metadata?.[file];
  if (entry !== undefined) return entry;
  return file === DIRECTORY || file in files || file in locks ? PLAIN_FILE : null;
}

function withMetadata(state: Database, file: string, entry: Metadata | null): Database {
  return { ...state, metadata: { ...state.metadata, [file]: entry } };
}

export function ephemeralFiles({ metadata = {} }: Database): readonly string[] {
  return Object.keys(metadata).filter((file) => metadata[file]?.ephemeral);
}

export function rightsOf({ acl }: Metadata, client: NodeId): readonly Right[] {
  return RIGHTS.filter((right) => acl[right]?.includes(client) ?? true);
}

/** §2.4: a lock in either mode needs the right to write, so that a reader cannot hold up a writer. */
const NEEDS: { readonly [type in Call['type']]?: Right } = {
  GetContents: 'read',
  SetContents: 'write',
  Acquire: 'write',
  TryAcquire: 'write',
  Delete: 'write',
  SetACL: 'acl',
};

/** A handle has the rights of the time at which it was opened. A call without one is checked against the ACL as it is. */
export function refusalOf(state: Database, client: NodeId, { type, file, handle }: Call): Refusal | null {
  const [found, needed] = [metadataOf(state, file), NEEDS[type]];
  const rights = handle?.rights ?? rightsOf(found ?? PLAIN_FILE, client);
  if (needed === undefined) return type === 'Open' && rights.length === 0 ? 'permission' : null;
  if (handle !== undefined && handle.instance !== found?.instance) return 'invalid-handle';
  if (!rights.includes(needed)) return 'permission';
  if (found === null && (type === 'Delete' || type === 'SetACL')) return 'no-file';
  return type === 'Delete' && isLocked(state, file) ? 'locked' : null;
}

export const isLocked = ({ locks }: Database, file: string) => (locks[file]?.holders.length ?? 0) > 0;

export type Changed = { readonly state: Database; readonly events: readonly FileChange[] };

/** For a write or a lock, which enter the file in their own tables. `index`: the slot. */
export function createIfAbsent(state: Database, file: string, index: number): Changed {
  if (metadataOf(state, file) !== null) return { state, events: [] };
  if (state.metadata?.[file] === null) return create(state, file, index, false);
  return { state, events: [{ type: 'file', change: 'added', file, instance: PLAIN_FILE.instance }] };
}

export function create(state: Database, file: string, instance: number, ephemeral: boolean): Changed {
  return {
    state: withMetadata(state, file, { ...PLAIN_FILE, instance, ephemeral }),
    events: [{ type: 'file', change: 'added', file, instance }],
  };
}

/** The generations of contents and lock go on in a later file of this name: a sequencer is never valid twice. */
export function remove(state: Database, file: string): Changed {
  const { instance } = metadataOf(state, file)!;
  const generation = (state.files[file] ?? NO_FILE).generation + 1;
  return {
    state: withMetadata({ ...state, files: { ...state.files, [file]: { contents: null, generation } } }, file, null),
    events: [{ type: 'file', change: 'removed', file, instance }],
  };
}

export function setAcl(state: Database, { file, right, clients }: CallOf<'SetACL'>): Changed {
  const found = metadataOf(state, file)!;
  const { [right]: _, ...others } = found.acl;
  const acl = clients === null ? others : { ...others, [right]: clients };
  return {
    state: withMetadata(state, file, { ...found, acl, aclGeneration: found.aclGeneration + 1 }),
    events: [{ type: 'file', change: 'acl', file, instance: found.instance }],
  };
}
