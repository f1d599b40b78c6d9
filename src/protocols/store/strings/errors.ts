/** Errors in settings and commands. They have their own table so that node workers do not load the other texts. */
import { joinList } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { SettingNames } from '#model/setting-names.ts';
import { errorMaker } from '#protocols/shared/kit/strings/errors.ts';
import type { SettingProblems } from '#protocols/store/node/settings.ts';

const problems: SettingProblems = {
  tooManyNodes: (nodes, limit) =>
    `these settings need ${nodes} nodes, and the limit is ${limit}; use fewer shards (including the spare or added ones), copies or routers`,
  primaryNeedsReplica: (replication, names) =>
    `${names.entry('replication', replication)} needs a replica besides the primary; set ${names.name('copies')} to 2 or more`,
  timeoutBelowPing: (failureTimeout, pingInterval, names) =>
    `with ${names.entry('failureTimeout', failureTimeout)} and ${names.entry('pingInterval', pingInterval)}, the monitor would suspect every node between two pings; make ${names.name('failureTimeout')} the longer one`,
  writesNeedCustom: (workload, names) =>
    `${names.entry('workload', workload)} has its own share of writes; set ${names.entry('workload', 'custom')} to choose one`,
  locksNeedUpdates: (names) =>
    `locks protect read-modify-write requests, which only YCSB F has; set ${names.entry('workload', 'ycsb-f')} or ${names.entry('locks', 'none')}`,
  emptyZones: (zones, copies, routers, names) =>
    `with ${names.entry('copies', copies)} and ${names.entry('routers', routers)}, some of the ${zones} zones would be empty; use fewer zones or more copies`,
  readsNeedRaft: (readFrom, replication, names) =>
    `${names.entry('readFrom', readFrom)} is implemented only for Raft, not for ${names.entry('replication', replication)}; set ${names.entry('replication', 'raft')} or ${names.entry('readFrom', 'leader')}`,
  electionTimeoutTooShort: (timeout, least, zoneLatency, diskLatency, names) => {
    const delays = [
      ...(zoneLatency > 0 ? [`a round trip between zones (${2 * zoneLatency} ms)`] : []),
      ...(diskLatency > 0 ? [`two fsyncs (${2 * diskLatency} ms)`] : []),
    ];
    const why = delays.length > 0 ? `, because a vote takes ${joinList(delays)}` : '';
    return `${names.entry('electionTimeout', timeout)} is too short to elect and keep a leader${why}; set it to ${least} or more, or to 0, which chooses a suitable value`;
  },
  wrongNodes: (expected) => `the store’s nodes follow from its settings, and must be ${expected.join(', ')}`,
};

export const storeErrorStrings = defineStrings('storeError', {
  ...problems,
  notForNode: (text: string, node: string, other: string) =>
    `'${text}' is not a command for ${node}; write: request ${other} ${text}`,
  notAnOperation: (text: string) =>
    `'${text}' is not an operator’s command; storage nodes take slowdown, disk and transfer, lb1 takes drain, disable, enable and weight, and the monitor takes add-shards, rebalance, backup, restore and delete-keys`,
  usage: (forms: readonly string[]) =>
    `expected ${joinList(
      forms.map((form) => `'${form}'`),
      'or',
    )}`,
  diskUsage: (limit: number) =>
    `expected 'disk 500ms', with the time that an fsync takes (whole milliseconds, up to ${limit}), or 'disk off'`,
  noOtherCopy: (names: SettingNames) =>
    `there is no other copy that could take over; set ${names.name('copies')} to 2 or more`,
  rebalanceNeedsDirectory: (names: SettingNames) =>
    `only a directory can follow the load; set ${names.entry('sharding', 'directory')}`,
  tooManyShards: (limit: number) => `at most ${limit} shards can be added`,
  tooFewSpares: (count: number, spares: number, names: SettingNames) =>
    `add-shards ${count} needs ${names.entry('spareShards', count)} or more, but it is ${spares}; change the setting, or put the command in the plan`,
  noDisks: 'the store always starts empty, so its nodes cannot be given a disk',
});

export const storeError = errorMaker(storeErrorStrings);
