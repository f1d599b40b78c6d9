/** The clients, metadata servers and chunk servers on the stage and in the inspector. */
import type { NodeId, Plain } from '#model/protocol.ts';
import type { NodeView } from '#model/view.ts';
import type { NodeRecord } from '#model/world.ts';
import type { ClientStrings } from '#protocols/shared/client/strings/en.ts';
import { clientView } from '#protocols/shared/client/view/view.ts';
import { byteCount, shortHash } from '#protocols/file-store/node/content.ts';
import { logCommandText, metadataLog } from '#protocols/file-store/node/metadata.ts';
import { isChunkServer, layoutOf } from '#protocols/file-store/node/settings.ts';
import type { Durable, FileClientState, State } from '#protocols/file-store/node/state.ts';
import type { FileStoreViewStrings } from '#protocols/file-store/strings/view.ts';
import { fileCommands } from '#protocols/file-store/text/commands.ts';
import { copiesOn } from '#protocols/file-store/verify/health.ts';
import { logProjection } from '#protocols/file-store/verify/observer.ts';
import { clientReport } from '#protocols/shared/kit/view/report.ts';
import { downNode, titled } from '#protocols/shared/kit/view/view.ts';
import { memberReport } from '#protocols/raft/view/group.ts';

type FileRecord = NodeRecord<State, Durable>;

export function fileClientView(
  state: FileClientState | null,
  client: ClientStrings,
  strings: FileStoreViewStrings,
): NodeView {
  const look = clientView(state, fileCommands, client);
  const phase = state?.transfer == null ? undefined : strings.phases[state.transfer.phase];
  // The session and its field do not exist here, because the metadata tracks each client's latest operation.
  const fields = look.fields.filter(({ name }) => name !== client.fields.session);
  return { ...look, fields: [...fields, ...titled(strings.fields, 'memory', { phase })] };
}

/** `member` is the server as its Raft group sees it. */
export function metadataView({ state }: FileRecord, member: NodeView, strings: FileStoreViewStrings): NodeView {
  if (state?.kind !== 'server' || state.role !== 'metadata') return member;
  const { files, chunks, sessions, dead } = metadataLog.machine(state.log);
  const list = (names: readonly string[]): string => names.join(', ') || strings.none;
  const fields = titled(strings.fields, 'memory', {
    files: list(files.map(({ name }) => name)),
    chunks: String(chunks.length),
    uploads: list(Object.values(sessions).flatMap(({ upload }) => upload?.file.name ?? [])),
    dead: list(dead),
  });
  return { ...member, fields: [...fields, ...member.fields], acts: state.leading === null ? [] : ['collect'] };
}

export function chunkServerView(record: FileRecord, id: NodeId, strings: FileStoreViewStrings): NodeView {
  const { state } = record;
  const copies = copiesOn(record);
  const list = (some: readonly { readonly hash: string; readonly part: number }[]): string =>
    some.map(({ hash, part }) => strings.copy(shortHash(hash), part + 1)).join(', ') || strings.none;
  const disk = titled(strings.fields, 'disk', { copies: list(copies), bytes: strings.bytes(byteCount(copies)) });
  if (state?.kind !== 'server' || state.role !== 'chunks') return downNode(strings.chunkServer, disk);
  const { rackOf } = layoutOf(state.env.config);
  const isRepairing = state.repairs.length > 0;
  const memory = titled(strings.fields, 'memory', {
    rack: String(rackOf[id]! + 1),
    corrupt: list(copies.filter((copy) => state.corrupt.includes(copy.id))),
    repairs: list(state.repairs),
  });
  return {
    ...downNode(isRepairing ? strings.repairing : strings.chunkServer, [...disk, ...memory]),
    tone: isRepairing ? 'learning' : 'following',
    acts: [...(copies.length > 0 ? ['corrupt', 'scrub'] : []), 'destroy', 'fail-rack'],
  };
}

/** A node's state for the command line and exports. */
export function reportNode(record: FileRecord, id: NodeId): { readonly [field: string]: Plain } {
  const { status } = record;
  if (isChunkServer(id)) {
    const copies = copiesOn(record);
    return { status, role: 'chunk server', copies: copies.length, bytes: byteCount(copies) };
  }
  const client = clientReport(record, fileCommands);
  if (client !== null) return client;
  const member = logProjection.record(record);
  const log = member?.state ?? undefined;
  const { role, currentTerm, commitIndex } = memberReport(log, member?.durable ?? undefined, logCommandText);
  const files = log === undefined ? null : metadataLog.machine(log).files.map(({ name }) => name);
  return { status, role, currentTerm, commitIndex, files };
}
