/**
 * Compares what the groups claim with what clients receive and servers hold. The checker executes each client's command
 * on a store of its own, at the point where a group claims to have executed it.
 */
import { canonical } from '#base/fingerprint.ts';
import { getOwn } from '#base/own.ts';
import { EMPTY_MAP, lookUp, withEntry, type PersistentMap } from '#base/persistent-map.ts';
import { diskFaultIn } from '#model/cause.ts';
import type { NodeId, OpId, Plain } from '#model/protocol.ts';
import { isClientCommand, shardedSpec } from '#protocols/sharded/node/commands.ts';
import { membersOf, shardOf } from '#protocols/sharded/node/layout.ts';
import type { Event, GroupId } from '#protocols/sharded/node/state.ts';
import { diskOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import type { Store } from '#protocols/shared/transactions/node/operations.ts';
import type { ShardedMoment } from './records.ts';

export interface Reference {
  readonly store: Store;
  /** By operation. `result` is absent until it has been executed. */
  readonly operations: PersistentMap<{ readonly command: Plain; readonly result?: Plain }>;
}

type Applied = { readonly group: GroupId; readonly index: number; readonly event: Event };

export type WrongReply = { readonly op: OpId; readonly reply: 'unexecuted' | 'result' | 'executed' };
export type WrongData = { readonly group: GroupId; readonly node: NodeId; readonly key: string };
export type UnsyncedEntry = { readonly group: GroupId; readonly node: NodeId; readonly index: number };

export const EMPTY_REFERENCE: Reference = { store: {}, operations: EMPTY_MAP };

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
    const [next, result] = shardedSpec.apply(store, known.command);
    store = next as Store;
    operations = withEntry(operations, op, { ...known, result });
  }
  return operations === before.operations ? before : { store, operations };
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

/** Checks the shards that the acting server serves. A locked key may still be waiting for a committed write. */
export function findWrongData(
  { store }: Reference,
  { node, world }: ShardedMoment,
  { group }: Applied,
): WrongData | null {
  const machine = memoryOf(world.nodes[node!])?.groups[group]?.machine;
  if (machine?.kind !== 'group') return null;
  const held = Object.values(machine.shards).flatMap(({ data }) => Object.keys(data));
  for (const key of new Set([...Object.keys(store), ...held])) {
    const shard = machine.shards[shardOf(machine.config, key)];
    if (shard?.state !== 'serving' || getOwn(machine.locks, key) !== undefined) continue;
    if (getOwn(shard.data, key) !== getOwn(store, key)) return { group, node: node!, key };
  }
  return null;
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
