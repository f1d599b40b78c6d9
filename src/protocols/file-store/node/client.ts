/**
 * The client splits and encodes files itself, asks the metadata leader where their parts belong, and exchanges the bytes
 * with the chunk servers. After any timeout it asks the metadata service again. The shared client supplies the queue of
 * commands, the workload and the deadline.
 */
import { concatenate, toHex } from '#chunking/bytes.ts';
import { decodeParts } from '#chunking/reed-solomon.ts';
import type { Env, NodeId } from '#model/protocol.ts';
import {
  bootClient,
  finishOperation,
  retryLater,
  stepClient,
  tryAnotherServer,
  type ClientDurable,
  type ClientNoteParams,
  type ClientTimer,
  type RoutedService,
  type Routing,
} from '#protocols/shared/client/node/client.ts';
import type { CommandReader, Service } from '#protocols/shared/client/node/service.ts';
import type { NodeCode } from '#protocols/shared/kit/node/code.ts';
import type { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import { byteCount, checksumOf, encodeFile, hashOf, SAMPLE_SIZE_BYTES, summarise } from './content.ts';
import { lacks } from './corrections.ts';
import { isComplete, partsOf, receiveParts, requestParts, startFetch } from './fetch.ts';
import { follows, type FileStoreClaims, type FileStoreNotes } from './notes.ts';
import { layoutOf } from './settings.ts';
import type {
  ClientRequest,
  FileClientState,
  FileCommand,
  LocatedChunk,
  Message,
  MessageOf,
  MetadataResponse,
  Refusal,
  StoredCopy,
  Transfer,
} from './state.ts';

type Notes = ClientNoteParams & FileStoreNotes;
type FileTurn = NamedTurn<FileClientState, Message, ClientDurable, Notes, ClientTimer, FileStoreClaims>;

const NEW_TRANSFER: Transfer = { phase: 'ask', targets: null, written: [], file: null, fetches: [] };

const commandOf = ({ state }: FileTurn): FileCommand => state.current!.command as FileCommand;

function update({ state }: FileTurn, change: Partial<Transfer>): void {
  state.transfer = { ...state.transfer!, ...change };
}

function awaitResponse(turn: FileTurn): void {
  turn.state.waits = 'answer';
  turn.setTimer('retry', layoutOf(turn.state.env.config).retryAfter);
}

function begin(turn: FileTurn): void {
  const { env, current } = turn.state;
  const command = commandOf(turn);
  turn.state.transfer = NEW_TRANSFER;
  if (current!.to !== null && env.servers.includes(current!.to)) turn.state.server = current!.to;
  if (command.op === 'upload') {
    const chunks = encodeFile(command.content, layoutOf(env.config));
    const size = chunks.reduce((sum, chunk) => sum + chunk.size, 0);
    turn.note('splits-file', { file: command.file, size, chunks: chunks.length });
  }
  askMetadata(turn);
}

function requestFor(turn: FileTurn): ClientRequest {
  const { env, current, transfer } = turn.state;
  const command = commandOf(turn);
  const about = { seq: current!.seq, file: command.file };
  if (command.op !== 'upload') return { type: command.op === 'read' ? 'Lookup' : 'Delete', ...about };
  if (transfer!.phase === 'commit') return { type: 'CommitUpload', ...about };
  const chunks = encodeFile(command.content, layoutOf(env.config)).map(({ hash, size }) => ({ hash, size }));
  return { type: 'BeginUpload', ...about, content: command.content, chunks };
}

function askMetadata(turn: FileTurn): void {
  const { current, server } = turn.state;
  turn.state.current = { ...current!, attempts: current!.attempts + 1 };
  awaitResponse(turn);
  turn.send(server!, requestFor(turn));
}

function retry(turn: FileTurn): void {
  const { current, transfer, waits, server } = turn.state;
  if (current === null) return;
  if (transfer!.phase === 'transfer') {
    turn.note('transfer-times-out', { file: commandOf(turn).file });
    update(turn, { phase: 'ask' });
  } else if (waits === 'answer') {
    turn.note('client-no-answer', { from: server, seq: current.seq });
    tryAnotherServer(turn);
  }
  turn.state.hops = 0;
  askMetadata(turn);
}

function hear(turn: FileTurn, from: NodeId, message: Message, service: Service): void {
  const { env, current, transfer } = turn.state;
  if ('seq' in message) {
    if (message.seq !== current?.seq) return turn.note('client-ignores', { from, seq: message.seq });
    return onResponse(turn, from, message as MetadataResponse, service);
  }
  if (current === null || transfer === null) return;
  if (message.type === 'CopiesWritten') {
    const { upload = current.seq } = message;
    if (upload !== current.seq) return turn.note('client-ignores', { from, seq: upload });
    update(turn, { written: [...transfer.written, ...message.ids] });
    commitIfStored(turn);
  } else if (message.type === 'Copies') {
    const fetches = transfer.fetches.map((fetch) => receiveParts(fetch, message.copies));
    update(turn, { fetches: requestParts(turn, fetches, layoutOf(env.config)) });
    assembleIfComplete(turn, service);
  }
}

function onResponse(turn: FileTurn, from: NodeId, response: MetadataResponse, service: Service): void {
  const { phase } = turn.state.transfer!;
  if (response.type === 'NotLeader') return phase === 'transfer' ? undefined : redirect(turn, from, response);
  turn.state.server = from;
  if (response.type === 'Done') return finishOperation(turn, 'ok', null, service);
  if (response.type === 'Refused') {
    // This reason can only be a late response to BeginUpload, and the commit may still succeed.
    if (phase === 'commit' && response.why === 'too-few-servers') return;
    return fail(turn, response.why, service);
  }
  if (phase !== 'ask') return;
  update(turn, { phase: 'transfer' });
  awaitResponse(turn);
  if (response.type === 'UploadPlan') sendChunks(turn, response.missing);
  else fetchChunks(turn, response, service);
}

function fail(turn: FileTurn, why: Refusal, service: Service): void {
  turn.note('request-fails', { file: commandOf(turn).file, why });
  finishOperation(turn, 'fail', why, service);
}

function redirect(turn: FileTurn, from: NodeId, { seq, leader }: MessageOf<'NotLeader'>): void {
  const { state } = turn;
  if (from !== state.server) return;
  state.hops += 1;
  if (leader === null || state.hops > state.env.servers.length) {
    tryAnotherServer(turn);
    turn.note('client-pauses', { from, seq, status: 'redirect' });
    return retryLater(turn);
  }
  state.server = leader;
  turn.note('client-follows', { from, to: leader, seq });
  askMetadata(turn);
}

function sendChunks(turn: FileTurn, missing: readonly LocatedChunk[]): void {
  const { env, transfer } = turn.state;
  const { file, content } = commandOf(turn) as FileCommand & { op: 'upload' };
  const encoded = encodeFile(content, layoutOf(env.config));
  const writes = new Map<NodeId, readonly StoredCopy[]>();
  for (const { hash, copies } of missing) {
    const { parts } = encoded.find((chunk) => chunk.hash === hash)!;
    for (const { id, part, server } of copies) {
      if (transfer!.written.includes(id)) continue;
      const copy = { id, hash, part, data: parts[part]!, checksum: checksumOf(parts[part]!) };
      writes.set(server, [...(writes.get(server) ?? []), copy]);
    }
  }
  update(turn, { targets: missing.flatMap(({ copies }) => copies.map(({ id }) => id)) });
  const bytes = byteCount([...writes.values()].flat());
  turn.note('sends-chunks', { file, missing: missing.length, total: encoded.length, bytes });
  const upload = !lacks(env, 'acks-name-upload') && { upload: turn.state.current!.seq };
  for (const [server, copies] of writes) turn.send(server, { type: 'WriteCopies', copies, ...upload });
  commitIfStored(turn);
}

/** A file becomes visible only when every part of its new chunks is on disk. */
function commitIfStored(turn: FileTurn): void {
  const { phase, targets, written } = turn.state.transfer!;
  if (phase === 'commit' || targets === null) return;
  if (follows(turn.state.env, 'store-before-commit') && !targets.every((id) => written.includes(id))) return;
  update(turn, { phase: 'commit' });
  turn.note('requests-commit', { file: commandOf(turn).file });
  askMetadata(turn);
}

/** A repeated lookup may find a newer version of the file. Parts that were fetched for the same chunks are kept. */
function fetchChunks(turn: FileTurn, { file, chunks }: MessageOf<'Locations'>, service: Service): void {
  if (file === null) return finishOperation(turn, 'ok', null, service);
  const layout = layoutOf(turn.state.env.config);
  const earlier = turn.state.transfer!;
  const fetches = chunks.map((chunk, at) =>
    startFetch(chunk, layout, earlier.fetches[earlier.file?.chunks.indexOf(file.chunks[at]!) ?? -1]),
  );
  turn.note('fetches-chunks', { file: file.name, chunks: chunks.length });
  update(turn, { file, fetches: requestParts(turn, fetches, layout, () => earlier.file !== null) });
  assembleIfComplete(turn, service);
}

/** A copy's checksum shows only that it is intact, not that it belongs to this chunk. */
function isWrongChunk(env: Env, chunk: Uint8Array, hash: string): boolean {
  if (lacks(env, 'copies-keep-their-identity')) return false;
  return follows(env, 'verify-checksums') && hashOf(chunk, layoutOf(env.config)) !== hash;
}

function assembleIfComplete(turn: FileTurn, service: Service): void {
  const layout = layoutOf(turn.state.env.config);
  const { code } = layout;
  const { file, fetches } = turn.state.transfer!;
  if (file === null || !fetches.every((fetch) => isComplete(fetch, layout))) return;
  const chunks = fetches.map((fetch) => decodeParts(code, partsOf(fetch), fetch.size)!);
  if (fetches.some(({ hash }, at) => isWrongChunk(turn.state.env, chunks[at]!, hash)))
    return fail(turn, 'wrong-hash', service);
  const bytes = concatenate(chunks);
  const decoded = fetches.filter(({ parts }) => code.data > 1 && parts.slice(0, code.data).includes(null)).length;
  turn.note('assembles-file', { file: file.name, size: bytes.length, decoded });
  turn.claim('reads-file', { file: file.name, content: file.content, data: toHex(bytes) });
  finishOperation(turn, 'ok', summarise(bytes), service);
}

const WORKLOAD_FILES = ['a', 'b', 'c'] as const;
const WORKLOAD_MIX = ['upload', 'read', 'upload', 'read', 'upload', 'read', 'delete', 'read'] as const;

/** The uploads are versions of two samples, so they share most of their chunks. */
function workload(_client: NodeId, n: number): FileCommand {
  const [op, file] = [WORKLOAD_MIX[n % WORKLOAD_MIX.length]!, WORKLOAD_FILES[Math.floor(n / 2) % 3]!];
  if (op !== 'upload') return { op, file };
  const [seed, size] = [1 + (Math.floor(n / 4) % 2), SAMPLE_SIZE_BYTES];
  return { op, file, content: { kind: 'sample', seed, size, insert: (n * 173) % size } };
}

export function fileClientCode(reader: CommandReader): NodeCode<FileClientState, Message, ClientDurable> {
  const service: RoutedService = {
    ...reader,
    effect: (command) => ((command as FileCommand).op === 'read' ? 'none' : 'changes'),
    workload,
    route: { send: begin, retry, hear } as unknown as Routing,
  };
  return {
    boot(env, disk, clock) {
      const [state, effects] = bootClient<Message>(
        { ...env, servers: layoutOf(env.config).metadataNodes },
        disk,
        clock,
      );
      return [{ ...state, transfer: null }, effects];
    },
    step(state, input) {
      const [next, effects] = stepClient<Message, FileClientState>(state, input, service);
      return [next.current === null && next.transfer !== null ? { ...next, transfer: null } : next, effects];
    },
  };
}
