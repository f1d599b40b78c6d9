/**
 * Creates the version for a write, either numbered in a dotted version vector or stamped with the time of its arrival.
 */
import { valueAt, withoutValue, withValue } from '#base/key-table.ts';
import { withKey } from '#base/table.ts';
import type { NodeId } from '#model/protocol.ts';
import { cellsOf, idsOf, type Cell, type Item } from '#protocols/shared/conflicts/node/items.ts';
import { operationOf, writtenItem } from './items.ts';
import type { NoteParams } from './notes.ts';
import { ruleOn } from './rules.ts';
import type { ServerTurn } from './server-turn.ts';
import { booleanSetting, conflicts } from './settings.ts';
import type { IncomingWrite, Request, SeenVersions, Slot } from './state.ts';
import { setHint } from './store.ts';

/** Continues with the version that an earlier coordinator of the same write has stored here, if there is one. */
export function reuseVersion(
  turn: ServerTurn,
  { op, request, command: { key } }: IncomingWrite,
  home: NodeId | null,
): Pick<Request, 'item' | 'version'> | null {
  const { env, disk } = turn;
  if (!booleanSetting(env, 'failover')) return null;
  const item = valueAt(home === null ? disk.store : disk.hints[home], key)?.item ?? null;
  const version = idsOf(item).find((id) => operationOf(id) === op);
  // @why reuses-version
  if (version === undefined) return null;
  turn.note('reuses-version', { op, key });
  turn.keep({ heard: withKey(disk.heard, request.client, request.seq) });
  return { item, version };
}

/**
 * Dynamo §4.4: creates the new version and stores it locally. A delete is a version too: a tombstone, whose value is
 * null.
 */
export function makeVersion(
  turn: ServerTurn,
  write: IncomingWrite,
  home: NodeId | null,
): Pick<Request, 'item' | 'version'> {
  const { env, disk } = turn;
  const { op, command, stamp } = write;
  const slot = valueAt(home === null ? disk.store : disk.hints[home], command.key);
  const value = command.op === 'put' ? command.value : null;
  const cell: Cell = { id: `${op}@${turn.self}`, value, at: stamp.at };
  const context = seenBy(write)?.context ?? [];
  const [actor, names] = actorFor(turn, slot, home !== null);
  // @why forgets-key
  const forgets = !ruleOn(env, 'tombstones') && value === null;
  // @why writes-version stamps-version stamp-too-small
  const item = forgets ? null : writtenItem(env, slot?.item ?? null, cell, context, actor);
  reportVersion(turn, write, cell, item, actor);
  storeVersion(turn, write, home, item && { item, actor }, names);
  return { item, version: cell.id };
}

/** What the client had read before this write. A blind write ignores it. */
function seenBy({ command, request }: IncomingWrite): SeenVersions | undefined {
  return command.blind === true ? undefined : request.seenKey;
}

/** This comes before the disk write, so that a crash cannot leave a version that the checkers do not know about. */
function reportVersion(turn: ServerTurn, write: IncomingWrite, cell: Cell, item: Item | null, actor: string): void {
  const { op, command, stamp } = write;
  const { id, value, at } = cell;
  const { key } = command;
  const seen = seenBy(write);
  const counter = item?.entries.find(([other]) => other === actor)?.[1];
  const dot = counter === undefined ? null : ([actor, counter] as const);
  turn.claim('writes', { id, op, key, value, at, dot, seen: seen?.op ?? null });
  if (item === null) return turn.note('forgets-key', { op, key });
  if (conflicts(turn.env) === 'last-writer-wins')
    return noteStamp(turn, { op, key, value, ...(stamp.by !== turn.self && { by: stamp.by }) }, cell, cellsOf(item)[0]);
  const beside = idsOf(item).filter((other) => other !== id);
  const context = (seen?.context ?? []).map((entry) => entry.join(':'));
  turn.note('writes-version', { op, key, value, seen: context, beside, actor });
}

/** Dynamo §4.6: a coordinator that stands in for the replica `home` stores the version as a hint. */
function storeVersion(
  turn: ServerTurn,
  write: IncomingWrite,
  home: NodeId | null,
  slot: Slot | null,
  names: number,
): void {
  const { disk } = turn;
  const { op, request } = write;
  const { key } = write.command;
  const heard = withKey(disk.heard, request.client, request.seq);
  // @why stands-in
  if (home === null) {
    turn.keep({
      heard,
      names,
      store: slot === null ? withoutValue(disk.store, key) : withValue(disk.store, key, slot),
    });
  } else if (slot !== null) {
    turn.state.disk = { ...disk, heard, names };
    setHint(turn, home, key, slot);
    turn.note('stands-in', { op, key, node: turn.self, home });
  }
}

/**
 * Dynamo §6: under last-writer-wins, a new write is lost at once if the stored version has a greater timestamp. `kept`
 * is the survivor.
 */
function noteStamp(turn: ServerTurn, written: Omit<NoteParams['stamps-version'], 'at'>, cell: Cell, kept?: Cell): void {
  // @why stamp-too-small
  const at = cell.at;
  if (kept === undefined || kept.id === cell.id) return turn.note('stamps-version', { ...written, at });
  // @why stamp-too-small
  const keptAt = kept.at;
  turn.note('stamp-too-small', { ...written, at, kept: kept.value, keptAt });
}

/**
 * Returns the actor name for numbering versions in a slot, and the updated count of names used. A server uses its own
 * name until it drops a key or restarts, and fresh names after that. Riak's per-key actor epochs solve the same problem
 * (basho/riak_kv#679), but start when a server first writes a key.
 */
function actorFor(
  { env, state: { actor }, disk: { names } }: ServerTurn,
  slot: Slot | undefined,
  hinted: boolean,
): readonly [actor: string, names: number] {
  const used = slot?.actor ?? '';
  if (used === actor || used.startsWith(`${actor}.`)) return [used, names];
  if (!ruleOn(env, 'fresh-names')) return [actor, names];
  if (names === 0 && !hinted) return [actor, names];
  return [`${actor}.${names + 1}`, names + 1];
}
