/** Errors in settings and commands. They have their own table so that node workers do not load the other texts. */
import { defineStrings } from '#model/language.ts';
import { errorMaker } from '#protocols/kit/strings/errors.ts';
import type { SettingProblems } from '#protocols/store/node/settings.ts';

const problems: SettingProblems = {
  tooManyNodes: (nodes, limit) =>
    `these settings need ${nodes} nodes, and the limit is ${limit}; use fewer shards, copies or routers`,
  primaryNeedsReplica: (replication) =>
    `replication=${replication} needs a replica besides the primary; set copies to 2 or more`,
  timeoutBelowPing: (failureTimeout, pingInterval) =>
    `with failureTimeout=${failureTimeout} and pingInterval=${pingInterval}, the monitor would suspect every node between two pings; make failureTimeout the longer one`,
  writesNeedCustom: (workload) => `workload=${workload} has its own share of writes; set workload=custom to choose one`,
  movesNeedDurability: () =>
    'keys cannot be moved with replication=primary-async, because a failover could undo a handover and leave them with two owners or none',
  locksNeedUpdates: () => 'locks protect read-modify-write requests, which only workload=ycsb-f has',
  wrongNodes: (expected) => `the store’s nodes follow from its settings, and must be ${expected.join(', ')}`,
};

export const storeErrorStrings = defineStrings('storeError', {
  ...problems,
  notForNode: (text: string, node: string) =>
    `'${text}' is not a command for ${node}; storage nodes take slowdown, lb1 takes drain, disable, enable and weight, and the monitor takes add-shards, rebalance, backup and restore`,
  monitorUsage: "expected a command like 'add-shards 3', 'rebalance', 'backup' or 'restore'",
  rebalanceNeedsDirectory: 'only a directory can follow the load; set sharding=directory',
  tooFewSpares: (count: number, spares: number) =>
    `add-shards ${count} needs spareShards=${count} or more, but it is ${spares}`,
  noDisks: 'the store always starts empty, so its nodes cannot be given a disk',
});

export const storeError = errorMaker(storeErrorStrings);
