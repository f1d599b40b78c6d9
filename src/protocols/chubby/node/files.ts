/** Files in the database (§2.3): existence, access control, creation, modification and deletion. */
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

/** Returns null if the file does not exist. A file that was only written or locked has no explicit entry. */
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

/** §2.4: locking in either mode requires write permission, so that a read-only client cannot block a writer. */
const NEEDS: { readonly [type in Call['type']]?: Right } = {
  GetContents: 'read',
  SetContents: 'write',
  Acquire: 'write',
  TryAcquire: 'write',
  Delete: 'write',
  SetACL: 'acl',
};

/**
 * A handle keeps the rights that it had when it was opened. A call without a handle is checked against the current ACL.
 */
export function refusalOf(state: Database, client: NodeId, call: Call): Refusal | null {
  if (instanceCreatedBy(state, call) !== undefined) return null;
  const { type, file, handle } = call;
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

/** Used by writes and locks, which record the file in their own tables. `index` is the log slot. */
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

/**
 * A later file with the same name continues the content and lock generations, so an old sequencer never becomes valid
 * again.
 */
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

/** The instance of the file that an earlier copy of this Open has created. */
export function instanceCreatedBy({ sessions }: Database, { session, seq }: Call): number | undefined {
  const created = sessions[session]?.created;
  return created?.seq === seq ? created.instance : undefined;
}
