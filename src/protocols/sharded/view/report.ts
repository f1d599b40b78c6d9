/** Reports a node's state in the literature's terms, for the command line and exports. */
import { toObject } from '#base/key-table.ts';
import { mergeOwn } from '#base/own.ts';
import type { Plain } from '#model/protocol.ts';
import { memoryOf, writtenOf } from '#protocols/shared/kit/verify/records.ts';
import { clientReport } from '#protocols/shared/kit/view/report.ts';
import type { RaftDisk } from '#protocols/raft/node/group.ts';
import { memberReport } from '#protocols/raft/view/group.ts';
import type { ShardedRecord } from '#protocols/sharded/verify/records.ts';
import { isLeader } from '#protocols/sharded/node/group-log.ts';
import { logCommandText, ownersText } from '#protocols/sharded/node/log-text.ts';
import type { ClientState, Machine, Replica, Shard } from '#protocols/sharded/node/state.ts';
import { shardedCommands } from '#protocols/sharded/text/commands.ts';

/** For a server that is down, this reports what is on its disk. */
export function shardedReport(record: ShardedRecord): { readonly [field: string]: Plain } {
  const client = clientReport(record, shardedCommands, (asker) => ({
    config: (asker as ClientState | null)?.map?.num ?? null,
  }));
  if (client !== null) return client;
  const state = memoryOf(record);
  const disk = writtenOf(record);
  const groups = Object.keys(state?.groups ?? disk?.groups ?? {});
  const leads = groups.filter((group) => isLeader(state?.groups[group]));
  const parts = groups.map((group) => [group, partOf(state?.groups[group], disk?.groups[group])]);
  return {
    status: record.status,
    role: state === null ? 'down' : leads.length > 0 ? 'leader' : 'follower',
    leads: leads.join(' ') || null,
    groups: Object.fromEntries(parts) as Plain,
  };
}

/** One field per group, such as `g1 leader`, with the shards and the data of the groups that store any. */
export function briefShardedReport(record: ShardedRecord): { readonly [field: string]: Plain } {
  const groups = Object.entries(memoryOf(record)?.groups ?? {});
  const roles = Object.fromEntries(
    groups.map(([group, replica]) => [group, isLeader(replica) ? 'leader' : 'follower']),
  );
  const shards = groups.flatMap(([, { machine }]) =>
    machine.kind === 'controller' ? [] : Object.entries(machine.shards),
  );
  if (shards.length === 0) return roles;
  const served = shards.filter(([, { state }]) => state === 'serving').map(([shard]) => shard);
  return { ...roles, serves: served.join(' ') || null, store: mergeOwn(shards.map(([, { data }]) => toObject(data))) };
}

function partOf(replica: Replica | undefined, disk: RaftDisk | undefined): Plain {
  return {
    ...memberReport(replica?.raft, disk, logCommandText),
    ...(replica === undefined ? {} : machineReport(replica.machine)),
  };
}

function machineReport(machine: Machine): { readonly [field: string]: Plain } {
  if (machine.kind === 'controller')
    return {
      configs: machine.configs.map((config) => ({ num: config.num, by: config.by, owners: ownersText(config) })),
    };
  const { config, pending, shards, locks, prepared, coordinating } = machine;
  return {
    config: config.num,
    pending: pending?.num ?? null,
    shards: Object.fromEntries(Object.entries(shards).map(([shard, here]) => [shard, stateOf(here)])),
    store: mergeOwn(Object.values(shards).map(({ data }) => toObject(data))),
    locks,
    prepared: Object.keys(prepared),
    coordinating: Object.fromEntries(Object.entries(coordinating).map(([tid, { phase }]) => [tid, phase])),
  };
}

/** `serving`, `pulling from g1`, `leaving to g2`, `serving, copy at g1`. */
function stateOf({ state, other }: Shard): string {
  return other === null
    ? state
    : `${state}${{ pulling: ' from', leaving: ' to', serving: ', copy at' }[state]} ${other}`;
}
