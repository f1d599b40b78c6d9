/** The replicated state machine: files, the chunk index with its reference counts, uploads, and where copies belong. */
import { filtered, withField } from '#base/copies.ts';
import type { Application, Transition } from '#model/application.ts';
import type { Env, Millis, NodeId, Plain } from '#model/protocol.ts';
import { raftGroup } from '#protocols/raft/node/group.ts';
import { follows, type MetadataEvent } from './notes.ts';
import { countParts, Placer } from './placement.ts';
import { FILE_LIMITS, layoutOf } from './settings.ts';
import type {
  ChunkEntry,
  FileEntry,
  LocatedChunk,
  LogCommand,
  Metadata,
  MetadataResponse,
  Refusal,
  RequestEntry,
  Session,
  Surplus,
} from './state.ts';

type Result = Transition<Metadata, MetadataEvent> & { readonly result: MetadataResponse | null };

export const NO_METADATA: Metadata = { files: [], chunks: [], sessions: {}, dead: [], nextChunk: 1, nextCopy: 1 };

function withSession(state: Metadata, client: NodeId, session: Session): Metadata {
  return { ...state, sessions: withField(state.sessions, client, session) };
}

function refuse(state: Metadata, { client, seq, file }: RequestEntry, why: Refusal): Result {
  const events = [{ note: 'refuses-request', with: { client, file, why } }] as const;
  return { state, result: { type: 'Refused', seq, why }, events };
}

/** A client runs one operation at a time, so its latest session is enough to apply every request only once. */
function applyRequest(state: Metadata, request: RequestEntry, index: number, env: Env): Result {
  const { client, seq, file } = request;
  const session = state.sessions[client];
  if (request.type === 'Lookup' || seq < (session?.seq ?? 0)) return { state, result: null, events: [] };
  const upload = session?.seq === seq ? session.upload : null;
  if (session?.seq === seq && upload === null) {
    if (session.refusal !== null) return refuse(state, request, session.refusal);
    return { state, result: { type: 'Done', seq }, events: [{ note: 'request-repeated', with: { client, seq } }] };
  }
  if (request.type === 'BeginUpload') return beginUpload(state, request, env);
  const existed = state.files.some(({ name }) => name === file);
  const ended = (refusal: Refusal | null): Metadata => withSession(state, client, { seq, upload: null, refusal });
  const result = { type: 'Done', seq } as const;
  if (request.type === 'Delete') {
    const events = [{ note: 'file-deleted', with: { file, existed } }] as const;
    return { state: replaceFile(ended(null), file, null, env), result, events };
  }
  if (upload === null) return refuse(ended('upload-expired'), request, 'upload-expired');
  if (!existed && state.files.length >= FILE_LIMITS.files)
    return refuse(ended('too-many-files'), request, 'too-many-files');
  const chunks = state.chunks.map((one) => (upload.written.includes(one.id) ? { ...one, storedAt: index } : one));
  const events = [{ note: 'file-committed', with: { file, chunks: upload.file.chunks.length, existed } }] as const;
  return {
    state: replaceFile({ ...ended(null), chunks }, file, { ...upload.file, committedAt: index }, env),
    result,
    events,
  };
}

/**
 * Looks up each chunk and adds the new ones to the index in the same step. A chunk that another upload is still writing
 * keeps its entry, and both clients send it to the same places. A repeated request replaces servers that have died.
 */
function beginUpload(state: Metadata, request: RequestEntry & { type: 'BeginUpload' }, env: Env): Result {
  const { client, seq, file: name, content, unreadable } = request;
  const earlier = state.sessions[client]?.seq === seq ? state.sessions[client].upload : null;
  const placer = new Placer(state, env);
  const chunks = [...state.chunks];
  const ids: number[] = [];
  const missing = new Map<number, LocatedChunk>();
  let { nextChunk } = state;
  const isVisible = ({ id, storedAt }: ChunkEntry): boolean =>
    follows(env, 'index-atomically') || storedAt !== null || ids.includes(id) || !!earlier?.file.chunks.includes(id);
  for (const { hash, size } of request.chunks) {
    let at = chunks.findLastIndex((chunk) => chunk.hash === hash && isVisible(chunk));
    if (at < 0) at = chunks.push({ id: nextChunk++, hash, size, references: 0, storedAt: null, copies: [] }) - 1;
    const { id, storedAt } = chunks[at]!;
    ids.push(id);
    if (storedAt !== null && !unreadable.includes(id)) continue;
    chunks[at] = placer.complete(chunks[at]!);
    const copies = placer.liveCopies(chunks[at]!);
    if (countParts(copies) < layoutOf(env.config).parts) return refuse(state, request, 'too-few-servers');
    missing.set(id, { hash, size, copies });
  }
  const size = request.chunks.reduce((sum, chunk) => sum + chunk.size, 0);
  const file = { name, content, size, chunks: ids, committedAt: 0 };
  const upload = { file, written: [...new Set([...(earlier?.written ?? []), ...missing.keys()])], idle: 0 };
  return {
    state: withSession({ ...state, chunks, nextChunk, nextCopy: placer.nextCopy }, client, {
      seq,
      upload,
      refusal: null,
    }),
    result: { type: 'UploadPlan', seq, missing: [...missing.values()] },
    events: [{ note: 'upload-planned', with: { client, file: name, missing: missing.size, total: ids.length } }],
  };
}

/** Changes a file and the reference counts of its old and new chunks in one step. */
function replaceFile(state: Metadata, name: string, file: FileEntry | null, env: Env): Metadata {
  const at = state.files.findIndex((other) => other.name === name);
  const uses = (one: FileEntry | null | undefined, id: number): number =>
    one?.chunks.filter((other) => other === id).length ?? 0;
  const chunks = state.chunks.map((chunk) => {
    const left = Math.max(0, chunk.references - uses(state.files[at], chunk.id));
    const counted = left + uses(file, chunk.id);
    const references = follows(env, 'count-references') ? counted : Math.min(1, counted);
    return references === chunk.references ? chunk : { ...chunk, references };
  });
  const added = file === null ? [] : [file];
  return { ...state, chunks, files: at < 0 ? [...state.files, ...added] : state.files.toSpliced(at, 1, ...added) };
}

/** Ends abandoned uploads, and removes the chunks that no file and no upload uses. Their copies are deleted later. */
export function collect(state: Metadata, elapsed: Millis, env: Env): Result {
  const events: MetadataEvent[] = [];
  const claimed = new Set<number>();
  for (const [client, { seq, upload }] of Object.entries(state.sessions)) {
    if (upload === null) continue;
    if (upload.idle >= layoutOf(env.config).uploadTimeout) {
      events.push({ note: 'upload-expired', with: { client, file: upload.file.name } });
      state = withSession(state, client, { seq, upload: null, refusal: 'upload-expired' });
      continue;
    }
    state = withSession(state, client, { seq, upload: { ...upload, idle: upload.idle + elapsed }, refusal: null });
    if (follows(env, 'protect-uploads')) for (const id of upload.file.chunks) claimed.add(id);
  }
  const chunks = filtered(state.chunks, ({ id, references }) => references > 0 || claimed.has(id));
  if (chunks === state.chunks) return { state, result: null, events };
  const hashes = state.chunks.filter((chunk) => !chunks.includes(chunk)).map(({ hash }) => hash);
  return {
    state: { ...state, chunks },
    result: null,
    events: [...events, { note: 'chunks-collected', with: { hashes } }],
  };
}

/**
 * Records which servers are dead, forgets surplus copies, and gives missing parts new places. The copies of a dead server
 * stay listed, because it may return with the only ones that are left.
 */
export function maintain(before: Metadata, dead: readonly NodeId[], surplus: readonly Surplus[], env: Env): Result {
  const placer = new Placer({ ...before, dead }, env);
  let dropped = 0;
  const chunks = before.chunks.map((chunk) => {
    if (chunk.references === 0) return chunk;
    let copies = follows(env, 'copy-before-remove') ? chunk.copies : placer.liveCopies(chunk);
    for (const { drop, keep } of surplus) {
      if (![drop, keep].every((id) => copies.some((copy) => copy.id === id))) continue;
      copies = copies.filter(({ id }) => id !== drop);
      dropped += 1;
    }
    const kept = copies.length === chunk.copies.length ? chunk : { ...chunk, copies };
    const canRepair = follows(env, 'repair') && countParts(placer.liveCopies(kept)) >= layoutOf(env.config).code.data;
    return canRepair ? placer.spread(placer.complete(kept)) : kept;
  });
  const events: MetadataEvent[] = [];
  for (const server of dead)
    if (!before.dead.includes(server)) events.push({ note: 'server-declared-dead', with: { server } });
  for (const server of before.dead)
    if (!dead.includes(server)) events.push({ note: 'server-returned', with: { server } });
  if (dropped > 0) events.push({ note: 'surplus-dropped', with: { count: dropped } });
  const { nextCopy } = placer;
  if (nextCopy > before.nextCopy) events.push({ note: 'copies-placed', with: { count: nextCopy - before.nextCopy } });
  return { state: events.length === 0 ? before : { ...before, chunks, dead, nextCopy }, result: null, events };
}

const VERBS = { BeginUpload: 'begin', CommitUpload: 'commit', Lookup: 'lookup', Delete: 'delete' } as const;

/** A log entry as a verb and its object, such as `commit report`. */
export function logCommandText(plain: Plain): string {
  const command = plain as LogCommand;
  return 'client' in command ? `${VERBS[command.type]} ${command.file}` : command.type.toLowerCase();
}

const application: Application<Metadata, MetadataEvent> = {
  initial: () => NO_METADATA,
  apply(before, plain, index, env) {
    const command = plain as LogCommand;
    const { firstCopy = 0 } = command;
    const state = firstCopy > before.nextCopy ? { ...before, nextCopy: firstCopy } : before;
    if (command.type === 'Collect') return collect(state, command.elapsed, env);
    if (command.type === 'Maintain') return maintain(state, command.dead, command.surplus, env);
    return applyRequest(state, command, index, env);
  },
  text: logCommandText,
};

export const metadataLog = raftGroup(application, [], { piggybackCommits: true });
