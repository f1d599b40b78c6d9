/**
 * How a group applies configurations and moves shards (MIT 6.5840, lab 5B). Configurations are applied in order through
 * the group's log. An incoming shard is pulled from its old owner, with its sessions, and installed through the log.
 * Only then is the old owner told to delete its copy.
 */
import { EMPTY_TABLE, tableOf, toObject } from '#base/key-table.ts';
import type { Env } from '#model/protocol.ts';
import { firstConfig, shardOf } from './layout.ts';
import type { Config, GroupId, GroupMachine, Sessions, Shard, ShardId } from './state.ts';
import type { CommandHandlers, MachineDraft } from './machine-draft.ts';

export function groupMachine(env: Env, group: GroupId): GroupMachine {
  const config = firstConfig(env);
  const own = config.owners.flatMap((owner, shard) => (owner === group ? [[shard, fresh(0)] as const] : []));
  const shards = Object.fromEntries(own);
  return {
    kind: 'group',
    group,
    config,
    pending: null,
    shards,
    locks: {},
    prepared: {},
    coordinating: {},
    finished: {},
  };
}

function fresh(since: number): Shard {
  return { state: 'serving', other: null, since, data: EMPTY_TABLE, sessions: {} };
}

/** Whether the shard is arriving, leaving, or still has a copy at its old owner. */
export function isMoving({ state, other }: Shard): boolean {
  return state !== 'serving' || other !== null;
}

/** Whether any shard is moving, in which case the next configuration must wait. */
export function inTransit({ shards }: Pick<GroupMachine, 'shards'>): boolean {
  return Object.values(shards).some(isMoving);
}

type Waiting = Pick<GroupMachine, 'config' | 'pending' | 'group'>;

/** Whether the next configuration moves, splits or merges this shard. If so, no new transaction may start on it. */
export function losesShard({ config, pending, group }: Waiting, shard: ShardId): boolean {
  if (pending === null || config.owners[shard] !== group) return false;
  const { owners, change } = pending;
  return owners[shard] !== group || change?.shard === shard || change?.other === shard;
}

/** The prepared transactions that block the next configuration. */
export function blockersOf(machine: Waiting & Pick<GroupMachine, 'locks'>): readonly string[] {
  const locks = Object.entries(machine.locks).filter(([key]) => losesShard(machine, shardOf(machine.config, key)));
  return [...new Set(locks.map(([, tid]) => tid))];
}

/** Called whenever a transaction ends, in case it was the last one blocking the next configuration. */
export function tryNextConfig(work: MachineDraft): void {
  const { machine } = work;
  const { pending, config, group } = machine;
  if (pending === null || (work.on('moves-wait-for-prepared') && blockersOf(machine).length > 0)) return;
  machine.pending = null;
  machine.config = pending;
  reshape(work, pending);
  const pulls: ShardId[] = [];
  const leaves: ShardId[] = [];
  pending.owners.forEach((owner, shard) => {
    const was = config.owners[shard] ?? null;
    const here = work.shard(shard);
    const since = pending.num;
    if (owner === group && was !== group && here === null) {
      if (was !== null) pulls.push(shard);
      const isThere = was === null || !work.on('install-before-serve');
      work.setShard(shard, isThere ? fresh(since) : { ...fresh(since), state: 'pulling', other: was });
    } else if (owner !== group && owner !== null && here?.state === 'serving') {
      leaves.push(shard);
      work.setShard(shard, { ...here, state: 'leaving', other: owner, since });
    }
  });
  work.emit({ event: 'config-applied', config: pending.num, was: config.num, pulls, leaves });
}

/** Splits or merges a range in place, reassigning its data between shards. */
function reshape(work: MachineDraft, { change, owners, num }: Config): void {
  if (change === null || owners[change.shard] !== work.machine.group) return;
  const { shard, other } = change;
  const here = work.shard(shard);
  const there = work.shard(other);
  if (here === null) return;
  if (change.type === 'split') {
    const entries = Object.entries(toObject(here.data));
    const data = (stays: boolean) =>
      tableOf(Object.fromEntries(entries.filter(([key]) => (work.shardOf(key) === shard) === stays)));
    work.setShard(shard, { ...here, data: data(true) });
    work.setShard(other, { ...fresh(num), data: data(false), sessions: here.sessions });
  } else if (there !== null) {
    const sessions = merged(here.sessions, there.sessions);
    work.setShard(shard, { ...here, data: tableOf({ ...toObject(here.data), ...toObject(there.data) }), sessions });
    work.dropShard(other);
  }
}

/** A client has one operation at a time, so its higher sequence number supersedes the lower one. */
function merged(a: Sessions, b: Sessions): Sessions {
  const later = Object.entries(b).filter(([client, done]) => done.seq > (a[client]?.seq ?? 0));
  return { ...a, ...Object.fromEntries(later) };
}

/** Handlers for the log entries that change configurations and move shards. */
export const SHARD_COMMANDS: CommandHandlers<'config' | 'install' | 'delete' | 'settle'> = {
  /** Applies the next configuration, or defers it until the prepared transactions have ended. */
  config(work, { config }) {
    const { machine } = work;
    const due = work.on('configs-in-order')
      ? config.num === machine.config.num + 1 && !inTransit(machine)
      : config.num > machine.config.num;
    if (!due || machine.pending !== null) return;
    machine.pending = config;
    tryNextConfig(work);
    if (machine.pending !== null) work.emit({ event: 'config-waits', config: config.num, tids: blockersOf(machine) });
  },

  /** Installs the old owner's data, which is now on a majority of this group's disks. */
  install(work, { shard, config, data, sessions: moved }) {
    const here = work.shard(shard);
    if (here?.state !== 'pulling' || here.since !== config) return;
    const sessions = work.on('sessions-move-with-shard') ? moved : {};
    work.setShard(shard, { ...here, state: 'serving', data: tableOf(data), sessions });
    work.emit({ event: 'installed', shard, config, of: here.other!, keys: Object.keys(data).length });
  },

  /** Deletes the copy, now that the new owner has the shard. */
  delete(work, { shard, config }) {
    const here = work.shard(shard);
    if (here?.state !== 'leaving' || here.since !== config) return;
    work.dropShard(shard);
    work.emit({ event: 'deleted', shard, config, to: here.other! });
  },

  /** Completes the move, now that the old copy is deleted. */
  settle(work, { shard, config }) {
    const here = work.shard(shard);
    if (here?.state !== 'serving' || here.other === null || here.since !== config) return;
    work.setShard(shard, { ...here, other: null });
    work.emit({ event: 'settled', shard, config });
  },
};
