/**
 * Compares what the groups claim with what clients receive and servers hold. The checker executes each client's command
 * on a store of its own, at the point where a group claims to have executed it.
 */
import { canonical } from '#base/fingerprint.ts';
import { KeyFilter } from '#base/key-filter.ts';
import { EMPTY_TABLE, valueAt, withoutValue, withValue, type KeyTable } from '#base/key-table.ts';
import { pickKeys } from '#base/key-table-diff.ts';
import { cachedPerName, cachedPerObject } from '#base/maps.ts';
import { getOwn } from '#base/own.ts';
import { EMPTY_MAP, lookUp, withEntry, type PersistentMap } from '#base/persistent-map.ts';
import { diskFaultIn } from '#model/cause.ts';
import type { Env, NodeId, OpId, Plain } from '#model/protocol.ts';
import { isClientCommand, shardedSpec } from '#protocols/sharded/node/commands.ts';
import { membersOf, shardOf } from '#protocols/sharded/node/layout.ts';
import type { Config, Event, GroupId } from '#protocols/sharded/node/state.ts';
import { diskOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import type { Store } from '#protocols/shared/transactions/node/operations.ts';
import type { ShardedMoment } from './records.ts';

export interface Reference {
  readonly store: KeyTable<string>;
  /** By operation. `result` is absent until it has been executed. */
  readonly operations: PersistentMap<{ readonly command: Plain; readonly result?: Plain }>;
}

type Applied = { readonly group: GroupId; readonly index: number; readonly event: Event };

export type WrongReply = { readonly op: OpId; readonly reply: 'unexecuted' | 'result' | 'executed' };
export type WrongData = { readonly group: GroupId; readonly node: NodeId; readonly key: string };
export type UnsyncedEntry = { readonly group: GroupId; readonly node: NodeId; readonly index: number };

export const EMPTY_REFERENCE: Reference = { store: EMPTY_TABLE, operations: EMPTY_MAP };

/** After the loss of a disk, a group may no longer have one log, so the reference ends. */
export function observeReference(
  before: Reference | null,
  moment: ShardedMoment,
  fresh: readonly Applied[],
): Reference | null {
  if (before === null || diskFaultIn(moment) !== null) return null;
  let { store, operations } = before;
  for (const effect of moment.effects)
    if (effect.type === 'invoke' && isClientCommand(effect.command))
      operations = withEntry(operations, effect.op, { command: effect.command });
  for (const { event } of fresh) {
    if (event.event !== 'executed') continue;
    const op = `${event.client}.${event.seq}`;
    const known = lookUp(operations, op);
    if (known === undefined) continue;
    const part = pickKeys(store, shardedSpec.touches!(known.command));
    const [next, result] = shardedSpec.apply(part, known.command);
    store = withChanges(store, part, next as Store);
    operations = withEntry(operations, op, { ...known, result });
  }
  return operations === before.operations ? before : { store, operations };
}

function withChanges(store: KeyTable<string>, before: Store, after: Store): KeyTable<string> {
  if (before === after) return store;
  const rest = Object.keys(before)
    .filter((key) => !Object.hasOwn(after, key))
    .reduce(withoutValue, store);
  return Object.entries(after).reduce((next, [key, value]) => withValue(next, key, value), rest);
}

/** A success must have the result of the operation's execution, and a write that fails must not have been executed. */
export function findWrongReply({ operations }: Reference, { effects }: ShardedMoment): WrongReply | null {
  for (const effect of effects) {
    if (effect.type !== 'reply') continue;
    const { op, outcome, result } = effect;
    const known = lookUp(operations, op);
    if (known === undefined) continue;
    if (outcome === 'ok' && known.result === undefined) return { op, reply: 'unexecuted' };
    if (outcome === 'ok' && canonical(known.result) !== canonical(result)) return { op, reply: 'result' };
    if (outcome === 'fail' && known.result !== undefined && !shardedSpec.reads!(known.command))
      return { op, reply: 'executed' };
  }
  return null;
}

/** Each server has a filter for each configuration and shard, so that a check visits only the keys that have changed. */
const filtersOf = cachedPerObject((_env: Env) => cachedPerName((_config: Config, _shard) => new KeyFilter()));

/** Checks the shards that the acting server serves. A locked key may still be waiting for a committed write. */
export function findWrongData(
  { store }: Reference,
  { node, world }: ShardedMoment,
  { group }: Applied,
): WrongData | null {
  const state = memoryOf(world.nodes[node!]);
  const machine = state?.groups[group]?.machine;
  if (machine?.kind !== 'group') return null;
  const { config, shards, locks } = machine;
  const wrong: string[] = [];
  for (const [id, { state: phase, data }] of Object.entries(shards)) {
    if (phase !== 'serving') continue;
    const differs = (key: string): boolean =>
      valueAt(data, key) !== valueAt(store, key) && shardOf(config, key) === Number(id);
    for (const key of filtersOf(state!.env)(config, id).filter([store, data], differs))
      if (getOwn(locks, key) === undefined) wrong.push(key);
  }
  if (wrong.length === 0) return null;
  const tables = [store, ...Object.values(shards).map(({ data }) => data)];
  return { group, node: node!, key: tables.flatMap((table) => Object.keys(pickKeys(table, wrong)))[0]! };
}

/** An entry that a group acts on must be on the synced disks of a majority. These logs are never compacted. */
export function findUnsyncedEntry(
  { node, world: { nodes } }: ShardedMoment,
  { group, index }: Applied,
): UnsyncedEntry | null {
  const state = memoryOf(nodes[node!]);
  const entry = state?.groups[group]?.raft.log.entries[index - 1];
  if (state === null || entry === undefined) return null;
  const hasEntry = (id: NodeId): boolean =>
    diskOf(nodes[id])?.groups[group]?.log.entries[index - 1]?.term === entry.term;
  const members = membersOf(state.env, group);
  return 2 * members.filter(hasEntry).length > members.length ? null : { group, node: node!, index };
}
