/**
 * Finds lost writes, even if no user ever reads their keys. An acknowledged write is lost if a restore has undone it, if
 * it is not in the log of its shard's latest leader, or if a leader serves its key with an older value.
 */
import { withField } from '#base/copies.ts';
import { lookUp } from '#base/persistent-map.ts';
import type { Draft } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { refusalFor } from '#protocols/store/node/handover.ts';
import { logOf } from '#protocols/store/node/logs.ts';
import type { Machine } from '#protocols/store/node/machine-state.ts';
import type { StoreClaims } from '#protocols/store/node/notes.ts';
import type { Replica } from '#protocols/store/node/replica.ts';
import type { StoreConfig } from '#protocols/store/node/settings.ts';
import { replicaIn, type State } from '#protocols/store/node/state.ts';
import type { Item } from '#protocols/store/node/wire.ts';
import { failoverCause, isUndone } from './causes.ts';
import { report, type Answers, type Cause, type Restore } from './findings.ts';
import { changeRequest, survivingWrites } from './responses.ts';

/** An event, and the run's settings. */
export type Context = { readonly moment: Moment; readonly config: StoreConfig };

/** Null if the write is not lost. */
type Loss = { readonly cause: Cause | null } | null;

export const machineOf = ({ env, log }: Replica): Machine => logOf(env).machine(log);

/** Null if the node has crashed in this event. */
export function actingReplica({ node, world }: Moment): Replica | null {
  return replicaIn(world.nodes[node!]!.state as State | null);
}

function lossOf(all: Answers, config: StoreConfig, write: Item): Loss {
  if (isUndone(all, write)) return { cause: 'restored-backup' };
  const leader = all.takeovers[write.shard];
  if (leader === undefined || write.tenure === leader.tenure) return null;
  return write.version > (leader.history[write.tenure] ?? 0)
    ? { cause: failoverCause(all, config, write.shard) }
    : null;
}

function lose(all: Draft<Answers>, moment: Moment, key: string, { value }: Item, loss: Loss): void {
  if (loss === null) return;
  changeRequest(all, value, { status: 'lost' });
  report(all, moment, { problem: 'lost-write', id: value, key, value, newer: null, cause: loss.cause });
}

/** A write can be lost before it is acknowledged, for example by a deposed primary. */
export function checkAcknowledged(all: Draft<Answers>, { moment, config }: Context, key: string, write: Item): void {
  lose(all, moment, key, write, lossOf(all, config, write));
}

function checkAllWrites(all: Draft<Answers>, context: Context): void {
  for (const { key, item } of survivingWrites(all)) checkAcknowledged(all, context, key, item);
}

export function recordTakeover(all: Draft<Answers>, context: Context, takeover: StoreClaims['takes-over']): void {
  const { shard, epoch } = takeover;
  const last = all.takeovers[shard];
  if (epoch < (last?.epoch ?? 0)) return;
  all.takeovers = withField(all.takeovers, String(shard), { ...takeover, isFailover: last !== undefined });
  checkAllWrites(all, context);
  const replica = actingReplica(context.moment);
  if (replica !== null) auditLeader(all, context, replica);
}

/** Every copy reports a restore, and only the first report counts. */
export function recordRestore(all: Draft<Answers>, context: Context, restore: Omit<Restore, 'history'>): void {
  const { shard, after, upTo } = restore;
  if (all.restores.some((known) => known.shard === shard && known.after === after && known.upTo === upTo)) return;
  const replica = actingReplica(context.moment);
  const history = replica === null ? null : machineOf(replica).history;
  all.restores = [...all.restores, { shard, after, upTo, history }];
  checkAllWrites(all, context);
}

/** Compares the data of each shard's latest leader with the acknowledged writes. */
export function auditLeaders(all: Draft<Answers>, context: Context): void {
  for (const { state } of Object.values(context.moment.world.nodes)) {
    const replica = replicaIn(state as State | null);
    if (replica !== null) auditLeader(all, context, replica);
  }
}

function auditLeader(all: Draft<Answers>, context: Context, replica: Replica): void {
  const { shard, tenure, env } = replica;
  if (tenure === null || tenure.name !== all.takeovers[shard]?.tenure) return;
  const machine = machineOf(replica);
  // The leader may have crashed before it could report this restore.
  if (machine.restored !== null) recordRestore(all, context, { ...machine.restored, shard });
  // A backup may have been taken from a primary that was being replaced.
  const loss = { cause: machine.restored === null ? null : failoverCause(all, context.config, shard) };
  for (const { key, item } of survivingWrites(all))
    if ((lookUp(machine.items, key)?.version ?? 0) < item.version && refusalFor(machine, shard, key, env) === null)
      lose(all, context.moment, key, item, loss);
}

/** After a disk has been replaced, the shard's next leader may have a lower epoch than its last one. */
export function forgetEpoch(all: Draft<Answers>, shard: number): void {
  const takeover = all.takeovers[shard];
  if (takeover !== undefined) all.takeovers = withField(all.takeovers, String(shard), { ...takeover, epoch: 0 });
}
