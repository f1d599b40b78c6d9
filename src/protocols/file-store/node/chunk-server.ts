/** A chunk server stores copies, checks them, and rebuilds the ones that the leader finds missing. It knows no files. */
import { filtered } from '#base/copies.ts';
import { cachedPerObject } from '#base/maps.ts';
import { fromHex, toHex } from '#chunking/bytes.ts';
import { rebuildParts } from '#chunking/reed-solomon.ts';
import type { NodeId } from '#model/protocol.ts';
import type { NodeCode } from '#protocols/shared/kit/node/code.ts';
import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import { byteCount, checksumOf } from './content.ts';
import { lacks } from './corrections.ts';
import { isComplete, partsOf, receiveParts, requestParts, startFetch } from './fetch.ts';
import { follows, type FileStoreClaims, type FileStoreNotes } from './notes.ts';
import { layoutOf } from './settings.ts';
import type {
  ChunkDisk,
  ChunkServerState,
  FetchedCopy,
  FileStoreTimer,
  Message,
  OperatorCommand,
  RepairOrder,
  StoredCopy,
} from './state.ts';

class ChunkTurn extends NamedTurn<
  ChunkServerState,
  Message,
  ChunkDisk,
  FileStoreNotes,
  FileStoreTimer,
  FileStoreClaims
> {
  /** Replaces the contents of the disk. */
  save(copies: readonly StoredCopy[], isSynced = true): void {
    this.state.copies = copies;
    this.state.isDirty = !isSynced;
    this.add({ type: isSynced ? 'persist' : 'write', durable: { kind: 'server', role: 'chunks', copies } });
  }

  /** Deletes the copies with these ids, and adds new ones. */
  replace(ids: readonly number[], added: readonly StoredCopy[], isSynced = true): void {
    this.state.corrupt = filtered(this.state.corrupt, (id) => !ids.includes(id));
    this.state.repairs = filtered(this.state.repairs, ({ id }) => !ids.includes(id));
    this.save([...this.state.copies.filter(({ id }) => !ids.includes(id)), ...added], isSynced);
  }
}

/** A repair that the leader has stopped ordering is abandoned after this many heartbeats. */
const MAX_REPAIR_AGE = 3;

const idsOf = (copies: readonly { readonly id: number }[]): readonly number[] => copies.map(({ id }) => id);
const matchesChecksum = cachedPerObject(({ data, checksum }: StoredCopy) => checksumOf(data) === checksum);

export function chunkServerCode(
  parseOperation: (text: string) => OperatorCommand | null,
): NodeCode<ChunkServerState, Message, ChunkDisk> {
  return {
    boot(env, disk, clock) {
      const empty = { kind: 'server', role: 'chunks', env, corrupt: [], repairs: [], isDirty: false } as const;
      const turn = new ChunkTurn({ ...empty, copies: disk?.copies ?? [] }, clock);
      turn.setTimer('scrub', layoutOf(env.config).scrubInterval);
      return turn.end();
    },
    step(state, input) {
      const turn = new ChunkTurn(state, input.clock);
      if (input.type === 'message') onMessage(turn, input.from, input.message);
      else if (input.type === 'request') onOperation(turn, input.command, parseOperation(input.command));
      else if (input.type === 'timer') onScrubTimer(turn);
      return turn.end();
    },
  };
}

function onMessage(turn: ChunkTurn, from: NodeId, message: Message): void {
  const { env, copies, corrupt, repairs } = turn.state;
  switch (message.type) {
    case 'Heartbeat': {
      if (repairs.length > 0)
        turn.state.repairs = repairs.flatMap((one) => (one.age < MAX_REPAIR_AGE ? { ...one, age: one.age + 1 } : []));
      const intact = idsOf(copies).filter((id) => !corrupt.includes(id));
      return turn.send(from, { type: 'ChunkReport', applied: message.applied, copies: intact, corrupt });
    }
    case 'WriteCopies': {
      const added = message.copies.filter((copy) => readCopy(turn, copy.id) === null || isReused(turn.state, copy));
      turn.note('stores-copies', { client: from, count: added.length, bytes: byteCount(added) });
      if (added.length > 0) turn.replace(idsOf(added), added, follows(env, 'sync-before-ack'));
      const { upload } = message;
      return turn.send(from, {
        type: 'CopiesWritten',
        ids: idsOf(message.copies),
        ...(upload !== undefined && { upload }),
      });
    }
    case 'ReadCopies':
      return turn.send(from, { type: 'Copies', copies: message.ids.map((id) => ({ id, data: readCopy(turn, id) })) });
    case 'DeleteCopies': {
      const ids = idsOf(copies).filter((id) => message.ids.includes(id));
      if (ids.length === 0) return;
      turn.note('copies-deleted', { count: ids.length });
      return turn.replace(ids, []);
    }
    case 'Repair':
      return startRepairs(turn, message.orders);
    case 'Copies':
      return continueRepairs(turn, message.copies);
    case 'RackFailure':
      return stop(turn, message.destroys);
    default: // The other messages are for clients and metadata servers.
  }
}

/** A leader that has lost its log and whose clock is behind can give a new copy the number of a forgotten one. */
function isReused({ env, copies }: ChunkServerState, { id, hash, part }: StoredCopy): boolean {
  if (lacks(env, 'copies-keep-their-identity')) return false;
  return copies.some((old) => old.id === id && (old.hash !== hash || old.part !== part));
}

/** A copy that fails its checksum is left out of the reports, so the leader has it rebuilt. */
function verify(turn: ChunkTurn, copy: StoredCopy, isScrub: boolean): boolean {
  const { env, corrupt } = turn.state;
  if (!follows(env, 'verify-checksums') || matchesChecksum(copy)) return true;
  if (corrupt.includes(copy.id)) return false;
  turn.state.corrupt = [...corrupt, copy.id];
  turn.note('checksum-mismatch', { hash: copy.hash, part: copy.part, isScrub });
  return false;
}

function readCopy(turn: ChunkTurn, id: number): string | null {
  const copy = turn.state.copies.find((one) => one.id === id);
  return copy !== undefined && verify(turn, copy, false) ? copy.data : null;
}

function scrub(turn: ChunkTurn): void {
  for (const copy of turn.state.copies) verify(turn, copy, true);
}

function onScrubTimer(turn: ChunkTurn): void {
  const { env, copies, isDirty } = turn.state;
  turn.setTimer('scrub', layoutOf(env.config).scrubInterval);
  if (isDirty) turn.save(copies);
  if (follows(env, 'scrub')) scrub(turn);
}

/** The leader repeats its orders until a report lists the copies, so a second order for a copy is a retry. */
function startRepairs(turn: ChunkTurn, orders: readonly RepairOrder[]): void {
  const { env, repairs: running } = turn.state;
  const layout = layoutOf(env.config);
  const earlier = (id: number) => running.find((repair) => repair.id === id);
  const repairs = orders
    .filter(({ id }) => readCopy(turn, id) === null)
    .map(({ id, part, source }) => ({ ...startFetch(source, layout, earlier(id)), id, part, age: 0 }));
  const count = repairs.filter(({ id }) => earlier(id) === undefined).length;
  if (count > 0) turn.note('repair-started', { count, sources: layout.code.data });
  turn.state.repairs = requestParts(turn, repairs, layout, ({ id }) => earlier(id) !== undefined);
}

function continueRepairs(turn: ChunkTurn, received: readonly FetchedCopy[]): void {
  const layout = layoutOf(turn.state.env.config);
  const repairs = turn.state.repairs.map((repair) => receiveParts(repair, received));
  turn.state.repairs = requestParts(turn, repairs, layout);
  const rebuilt = repairs
    .filter((repair) => isComplete(repair, layout))
    .map((repair): StoredCopy => {
      const { id, hash, part } = repair;
      const data = toHex(rebuildParts(layout.code, partsOf(repair), [part])![0]!);
      return { id, hash, part, data, checksum: checksumOf(data) };
    });
  if (rebuilt.length === 0) return;
  const bytes = byteCount(rebuilt);
  turn.replace(idsOf(rebuilt), rebuilt);
  turn.note('copies-rebuilt', { count: rebuilt.length, bytes, bytesRead: bytes * layout.code.data });
  for (const { id } of rebuilt) turn.claim('rebuilds-copy', { id });
}

function onOperation(turn: ChunkTurn, command: string, operation: OperatorCommand | null): void {
  const { env, copies } = turn.state;
  const { rackServers, rackOf } = layoutOf(env.config);
  switch (operation?.op) {
    case 'corrupt':
      return corruptCopies(turn, command, operation.chunk);
    case 'scrub':
      scrub(turn);
      return turn.note('scrub-finished', { count: copies.length, corrupt: turn.state.corrupt.length });
    case 'destroy':
      return stop(turn, true);
    case 'fail-rack':
    case 'destroy-rack': {
      const destroys = operation.op === 'destroy-rack';
      turn.sendAll(rackServers[rackOf[env.self]!]!, { type: 'RackFailure', destroys });
      return stop(turn, destroys);
    }
    default:
      return turn.note('command-ignored', { command, because: 'not-understood' });
  }
}

/** Changes the first byte of some copies and leaves their checksums alone. The server does not notice. */
function corruptCopies(turn: ChunkTurn, command: string, chunk: string | null): void {
  const { copies } = turn.state;
  const matching = copies.filter(
    (copy) => matchesChecksum(copy) && (chunk === 'all' || copy.hash.startsWith(chunk ?? '')),
  );
  const chosen = chunk === 'all' ? matching : matching.slice(0, 1);
  if (chosen.length === 0) return turn.note('command-ignored', { command, because: 'no-such-copy' });
  for (const { hash, part } of chosen) turn.note('copy-corrupted', { hash, part });
  const damage = (data: string): string => toHex(fromHex(data).map((byte, at) => (at === 0 ? byte + 1 : byte)));
  turn.save(copies.map((copy) => (chosen.includes(copy) ? { ...copy, data: damage(copy.data) } : copy)));
}

function stop(turn: ChunkTurn, destroysDisk: boolean): void {
  const { env, copies } = turn.state;
  if (destroysDisk) {
    turn.note('disk-destroyed', { count: copies.length });
    turn.save([]);
  } else turn.note('loses-power', { rack: layoutOf(env.config).rackOf[env.self]! + 1 });
  turn.exit();
}
