/** A shard's side of backups, restores and deletions. The monitor may repeat a command, and a copy of it may arrive late. */
import { EMPTY_MAP, entriesOf } from '#base/persistent-map.ts';
import { EMPTY_SORTED, valuesOf, withoutValue, withValue } from '#base/sorted-map.ts';
import type { Draft, Env, Millis } from '#model/protocol.ts';
import { lacks } from './corrections.ts';
import { nextVersion, type Batch, type Machine, type ShardEvent } from './machine-state.ts';
import { storeConfig } from './settings.ts';
import { allEntries, applyChange } from './tables.ts';
import { isReset, TASKS_PER_START, type Done, type Outcome, type RecoveryCommand } from './wire.ts';

type Of<O> = Extract<RecoveryCommand, { readonly op: O }>;

const startOf = ({ task }: Pick<Machine, 'task'>): number => Math.floor(task / TASKS_PER_START);

export function recover(
  machine: Draft<Machine>,
  command: RecoveryCommand,
  batch: Batch,
  env: Env,
  events: ShardEvent[],
): Outcome {
  if (command.task < machine.task) return answerOutdated(machine, command, env);
  const isNew = command.task > machine.task;
  // A monitor that has restarted may have lost part of the archive with its disk.
  if (startOf(command) > startOf(machine)) addCheckpoint(machine, batch.shard, batch.now, env);
  machine.task = command.task;
  switch (command.op) {
    case 'backup':
      if (isNew && storeConfig(env).backup !== 'continuous') machine.journal = EMPTY_SORTED;
      machine.isBackingUp = true;
      return withTenure({ status: 'done', version: machine.version, entries: allEntries(machine) }, batch, env);
    case 'archive':
      return withTenure(withGap(archive(machine, command, env), machine, command, env), batch, env);
    case 'restore':
      if (isNew) events.push(restore(machine, command, batch, env));
      return { status: 'done', version: machine.version };
    case 'delete-keys':
      if (isNew) events.push(deleteKeys(machine, command, batch, env));
      return { status: 'done', version: machine.version };
  }
}

/** A monitor that restarts from an older disk may resume a restore or a deletion that ended long ago. */
function answerOutdated({ version }: Machine, command: RecoveryCommand, env: Env): Outcome {
  if (lacks(env, 'one-number-per-command')) return { status: 'expired' };
  return isReset(command) ? { status: 'done', version } : { status: 'expired' };
}

/** Adds all the shard's data to the journal, for when the archived changes may not lead to that data. */
export function addCheckpoint(machine: Draft<Machine>, shard: number, now: Millis, env: Env): void {
  if (lacks(env, 'archive-follows-failover')) return;
  if (storeConfig(env).backup !== 'continuous') return;
  const version = nextVersion(machine, { now });
  const replaces = { shard, move: machine.move, awaited: machine.awaited };
  machine.journal = withValue(machine.journal, version, { version, entries: allEntries(machine), replaces });
}

/** Backups do not wait for asynchronous replicas, because that would hold up the writes behind them. */
function withTenure(reply: Done, { tenure, fork }: Batch, env: Env): Done {
  if (lacks(env, 'backup-restarts-after-failover')) return reply;
  const isAtRisk = storeConfig(env).replication === 'primary-async';
  return isAtRisk ? { ...reply, tenure, ...(fork && { epoch: fork.epoch }) } : reply;
}

/** Raising the version guarantees that no later change belongs to the part that is archived. */
function archive(machine: Draft<Machine>, { after, upTo }: Of<'archive'>, env: Env): Done {
  const changes = valuesOf(machine.journal);
  for (const { version } of changes) {
    if (version > after) break;
    machine.journal = withoutValue(machine.journal, version);
    if (lacks(env, 'archive-follows-failover')) continue;
    machine.trimmed = version;
  }
  machine.version = Math.max(machine.version, upTo);
  machine.isBackingUp = false;
  const wanted = changes.filter(({ version }) => version > after && version <= upTo);
  return { status: 'done', version: machine.version, changes: wanted };
}

/** If the monitor asks for changes that the shard no longer has, its archive is incomplete until the next checkpoint. */
function withGap(reply: Done, { journal, trimmed = 0, version }: Machine, { after }: Of<'archive'>, env: Env): Done {
  if (lacks(env, 'archive-follows-failover')) return reply;
  if (after >= trimmed) return reply;
  const checkpoint = valuesOf(journal).find(({ replaces }) => replaces !== undefined);
  return { ...reply, gap: { after, before: checkpoint?.version ?? version } };
}

/** The sessions stay, so that a retry does not bring back a write that the restore has undone. */
function restore(machine: Draft<Machine>, { task, after, entries }: Of<'restore'>, batch: Batch, env: Env): ShardEvent {
  const removed = allEntries(machine).map(([key]) => [key, null] as const);
  machine.version = Math.max(machine.version, after);
  const upTo = nextVersion(machine, batch);
  applyChange(machine, { version: upTo, entries: [...removed, ...entries] }, env);
  machine.leases = EMPTY_MAP;
  machine.generation = task;
  return { claim: 'restores', with: { shard: batch.shard, task, after, upTo, items: entriesOf(machine.items) } };
}

/** It bypasses the routers, so the chunks of deleted files keep their references. */
function deleteKeys(machine: Draft<Machine>, { task, pattern }: Of<'delete-keys'>, batch: Batch, env: Env): ShardEvent {
  const matches = (key: string) => (pattern.endsWith('*') ? key.startsWith(pattern.slice(0, -1)) : key === pattern);
  const keys = entriesOf(machine.items).flatMap(([key]) => (matches(key) ? [key] : []));
  const version = nextVersion(machine, batch);
  applyChange(machine, { version, entries: keys.map((key) => [key, null]) }, env);
  machine.leases = EMPTY_MAP;
  return { claim: 'deletes', with: { shard: batch.shard, task, version, keys } };
}
