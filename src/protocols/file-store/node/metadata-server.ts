/**
 * A member of the metadata service. The leader puts every client request through the log, polls the chunk servers, and
 * answers each report with what that server has to rebuild or delete. It never handles the bytes of a file.
 */
import { withField } from '#base/copies.ts';
import { cachedPerObject } from '#base/maps.ts';
import type { Env, NodeId } from '#model/protocol.ts';
import type { NodeCode } from '#protocols/shared/kit/node/code.ts';
import type { Ready } from '#protocols/shared/kit/node/group.ts';
import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import type { RaftDisk, RaftMessage, RaftState } from '#protocols/raft/node/group.ts';
import { lacks } from './corrections.ts';
import { collect, maintain, metadataLog } from './metadata.ts';
import { follows, type FileStoreNotes, type MetadataEvent } from './notes.ts';
import {
  isDegraded,
  isUnreadable,
  obsoleteIn,
  repairOrdersFor,
  sourcesOf,
  surplusOf,
  type Knowledge,
} from './reports.ts';
import { layoutOf } from './settings.ts';
import type {
  ClientRequest,
  FileStoreTimer,
  LogCommand,
  Message,
  Metadata,
  MetadataDisk,
  MetadataResponse,
  MetadataState,
  OperatorCommand,
  Report,
  RequestEntry,
} from './state.ts';

/** More copies than a leader can place in that time. */
const COPIES_PER_MS = 1_000;

class MetadataTurn extends NamedTurn<MetadataState, Message, MetadataDisk, FileStoreNotes, FileStoreTimer> {}

export function metadataServerCode(
  parseOperation: (text: string) => OperatorCommand | null,
): NodeCode<MetadataState, Message, MetadataDisk> {
  return {
    boot(env, disk, clock) {
      const members = { ...env, servers: layoutOf(env.config).metadataNodes };
      const ready = metadataLog.boot(members, disk?.log ?? null, clock);
      const turn = new MetadataTurn({ kind: 'server', role: 'metadata', env, log: ready.group, leading: null }, clock);
      adopt(turn, ready);
      return turn.end();
    },
    step(state, input) {
      const turn = new MetadataTurn(state, input.clock);
      if (input.type === 'message') onMessage(turn, input.from, input.message);
      else if (input.type === 'request') onOperation(turn, input.command, parseOperation(input.command));
      else if (input.type === 'timer' && input.timer === 'poll') poll(turn);
      else if (input.type === 'timer' && input.timer === 'collect') onCollectTimer(turn);
      else adopt(turn, metadataLog.step(state.log, input));
      return turn.end();
    },
  };
}

function knowledgeOf({ state: { env, log, leading } }: MetadataTurn): Knowledge {
  return { metadata: metadataLog.machine(log), reports: leading!.reports, layout: layoutOf(env.config) };
}

function propose(turn: MetadataTurn, command: LogCommand): void {
  const { env, log, leading } = turn.state;
  const entry = lacks(env, 'copies-keep-their-identity') ? command : { ...command, firstCopy: leading!.firstCopy };
  adopt(turn, metadataLog.step(log, { type: 'propose', clock: turn.clock, command: entry }));
}

/** Performs the log's effects, and responds to the requests that this leader has proposed. */
function adopt(
  turn: MetadataTurn,
  { group, effects, applied }: Ready<RaftState, RaftMessage, RaftDisk, MetadataEvent>,
): void {
  turn.state.log = group;
  for (const effect of effects) {
    if (effect.type === 'send') turn.send(effect.to, { type: 'Log', message: effect.message });
    else if (!('durable' in effect)) turn.add(effect);
    else turn.add({ type: effect.type, durable: { kind: 'server', role: 'metadata', log: effect.durable } });
  }
  updateLeadership(turn);
  for (const { epoch, command, result, events } of applied) {
    if (epoch !== turn.state.leading?.epoch) continue;
    for (const event of events) turn.add({ type: 'note', ...event });
    const request = command as RequestEntry;
    if (request.type === 'Lookup') turn.send(request.client, locate(turn, request));
    else if (result !== null) turn.send(request.client, result as MetadataResponse);
  }
}

function updateLeadership(turn: MetadataTurn): void {
  const { env, log, leading } = turn.state;
  const { ready, epoch } = metadataLog.status(log);
  if (ready ? leading?.epoch === epoch : leading === null) return;
  if (!ready) {
    turn.state.leading = null;
    turn.cancelTimer('poll');
    return turn.cancelTimer('collect');
  }
  const { chunkHeartbeat, missedHeartbeats, collectInterval } = layoutOf(env.config);
  const missed = Object.fromEntries(metadataLog.machine(log).dead.map((server) => [server, missedHeartbeats]));
  const firstCopy = Math.floor(turn.clock) * COPIES_PER_MS;
  turn.state.leading = { epoch, firstCopy, missed, reports: {}, isDegraded: false };
  turn.setTimer('poll', chunkHeartbeat);
  turn.setTimer('collect', collectInterval);
}

function onMessage(turn: MetadataTurn, from: NodeId, message: Message): void {
  const { log, leading } = turn.state;
  switch (message.type) {
    case 'Log':
      return adopt(turn, metadataLog.step(log, { type: 'message', from, message: message.message, clock: turn.clock }));
    case 'ChunkReport':
      return leading === null ? undefined : onReport(turn, from, message);
    case 'BeginUpload':
    case 'CommitUpload':
    case 'Lookup':
    case 'Delete':
      return onRequest(turn, from, message);
    default: // The other messages are for clients and chunk servers.
  }
}

function onRequest(turn: MetadataTurn, client: NodeId, request: ClientRequest): void {
  const { env, log, leading } = turn.state;
  if (leading === null) {
    const { leader: known } = metadataLog.status(log);
    const leader = known === env.self ? null : known;
    turn.note('redirects-client', { client, leader });
    return turn.send(client, { type: 'NotLeader', seq: request.seq, leader });
  }
  const known = knowledgeOf(turn);
  const hashes = request.type === 'BeginUpload' ? request.chunks.map(({ hash }) => hash) : [];
  const unreadable = known.metadata.chunks.filter((chunk) => hashes.includes(chunk.hash) && isUnreadable(known, chunk));
  propose(turn, { ...request, client, unreadable: unreadable.map(({ id }) => id) });
}

function locate(turn: MetadataTurn, { client, seq, file: name }: RequestEntry): MetadataResponse {
  const known = knowledgeOf(turn);
  const file = known.metadata.files.find((one) => one.name === name) ?? null;
  const chunks = [];
  for (const id of file?.chunks ?? []) {
    const chunk = known.metadata.chunks.find((one) => one.id === id);
    if (chunk === undefined || isUnreadable(known, chunk)) {
      turn.note('refuses-request', { client, file: name, why: 'unreadable' });
      return { type: 'Refused', seq, why: 'unreadable' };
    }
    chunks.push({ hash: chunk.hash, size: chunk.size, copies: sourcesOf(known, chunk) });
  }
  turn.note('file-located', { client, file: name, existed: file !== null });
  return { type: 'Locations', seq, file, chunks };
}

/** Placement is the expensive part of a poll, and its result changes only with the metadata. */
const needsPlacement = cachedPerObject((env: Env) =>
  cachedPerObject((metadata: Metadata) => maintain(metadata, metadata.dead, [], env).state !== metadata),
);

/** Counting heartbeats instead of reading a clock keeps a leader that was paused from declaring every server dead. */
function poll(turn: MetadataTurn): void {
  const { env, log, leading } = turn.state;
  if (leading === null) return;
  const known = knowledgeOf(turn);
  const { metadata, layout } = known;
  const missedBy = (server: NodeId): number => leading.missed[server] ?? 0;
  const dead = layout.chunkServers.filter((server) => missedBy(server) >= layout.missedHeartbeats);
  const missed = Object.fromEntries(layout.chunkServers.map((server) => [server, missedBy(server) + 1]));
  turn.state.leading = { ...leading, missed, isDegraded: isDegraded(known, leading.isDegraded) };
  if (leading.isDegraded && !turn.state.leading.isDegraded) turn.note('redundancy-restored', {});
  turn.setTimer('poll', layout.chunkHeartbeat);
  turn.sendAll(layout.chunkServers, { type: 'Heartbeat', applied: metadataLog.status(log).applied });
  // A server that has missed the last heartbeat may be gone, so no copy is given up in favour of one of its own.
  const reports = Object.fromEntries(Object.entries(known.reports).filter(([server]) => missedBy(server) === 0));
  const current = { layout, reports, metadata: { ...metadata, dead } };
  const surplus = metadata.chunks.flatMap((chunk) => surplusOf(current, chunk));
  if (dead.join() !== metadata.dead.join() || surplus.length > 0 || needsPlacement(env)(metadata))
    propose(turn, { type: 'Maintain', dead, surplus });
}

function onReport(turn: MetadataTurn, server: NodeId, report: Report): void {
  const leading = turn.state.leading!;
  const [missed, reports] = [withField(leading.missed, server, 0), withField(leading.reports, server, report)];
  turn.state.leading = { ...leading, missed, reports };
  const known = knowledgeOf(turn);
  const ids = obsoleteIn(report, known.metadata);
  if (ids.length > 0) turn.send(server, { type: 'DeleteCopies', ids });
  const orders = follows(turn.state.env, 'repair') ? repairOrdersFor(known, server) : [];
  if (orders.length === 0) return;
  turn.state.leading = { ...turn.state.leading, isDegraded: isDegraded(known, leading.isDegraded) };
  turn.note('orders-repair', { server, count: orders.length });
  turn.send(server, { type: 'Repair', orders });
}

function onCollectTimer(turn: MetadataTurn): void {
  const { env, log, leading } = turn.state;
  if (leading === null) return;
  const [metadata, elapsed] = [metadataLog.machine(log), layoutOf(env.config).collectInterval];
  turn.setTimer('collect', elapsed);
  if (collect(metadata, elapsed, env).state !== metadata) propose(turn, { type: 'Collect', elapsed });
}

function onOperation(turn: MetadataTurn, command: string, operation: OperatorCommand | null): void {
  const { env, log, leading } = turn.state;
  if (operation?.op !== 'collect') return turn.note('command-ignored', { command, because: 'not-understood' });
  if (leading === null) return turn.note('command-ignored', { command, because: 'not-the-leader' });
  if (collect(metadataLog.machine(log), 0, env).events.length === 0) return turn.note('nothing-to-collect', {});
  propose(turn, { type: 'Collect', elapsed: 0 });
}
