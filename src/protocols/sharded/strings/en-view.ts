/** English labels for nodes, messages, panels and the legend. */
import { plural, quantity } from '#base/english.ts';
import { shortList } from '#model/strings/en-phrases.ts';
import type { LegendMark } from '#model/view.ts';
import { raftGroupStrings } from '#protocols/raft/strings/group.ts';
import { asTyped } from '#protocols/shared/kit/strings/texts.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';

const raft = raftGroupStrings.en;
/** Groups have no learners and no snapshots, and votes are not shown. */
const { learning: _, ...legend } = raft.view.legend;

/** `shard 3`, `shards 3 and 7`. */
export const shardsText = (shards: readonly number[]) => `${plural(shards.length, 'shard')} ${list(shards, 'none')}`;

const led = (leader: string | null) => (leader === null ? 'no leader' : `leader ${leader}`);

export const englishView = {
  none: '–',
  nobody: 'no group',
  controller: 'controller',
  theController: 'the controller',
  roles: {
    leads: (groups: readonly string[]) => `leads ${list(groups)}`,
    follows: 'follower',
    seeks: (groups: readonly string[]) => `candidate in ${list(groups)}`,
    down: 'down',
  },
  inGroup: (group: string, field: string) => `${group} ${field}`,
  fields: {
    ...asTyped('currentTerm', 'votedFor', 'log', 'role', 'leader', 'commitIndex', 'shards', 'locks', 'transactions'),
    config: 'configuration',
    configs: 'configurations',
    leaders: 'known leaders',
  },
  labels: {
    Pull: 'pull',
    Shard: 'shard',
    Delete: 'delete',
    Deleted: 'deleted',
    Prepare: 'prepare',
    Vote: 'vote',
    Decide: 'decide',
    Ack: 'ack',
    Query: 'config?',
    Configuration: 'config',
  },
  wrongGroup: (config: number) => `wrong group, config ${config}`,
  panels: {
    ring: { title: 'Placement', empty: 'No configuration is known.' },
    groups: { title: 'Groups', empty: 'There are no groups.' },
    shards: { title: 'Shards', empty: 'No group has a shard.' },
    configs: { title: 'Configurations', empty: 'No configuration is known.' },
    transactions: { title: 'Cross-group transactions', empty: 'No running server knows of an open transaction.' },
  },
  logs: { tab: 'Logs', title: (group: string) => (group === 'g0' ? 'Log of the controller g0' : `Log of ${group}`) },
  columns: {
    ...asTyped('group', 'servers', 'leader', 'term', 'config', 'shards', 'requests', 'number', 'shard', 'state'),
    ...asTyped('contents', 'transaction', 'coordinator', 'participants', 'phase', 'keys'),
    by: 'command',
    owners: 'shards of each group',
  },
  states: {
    serving: 'served',
    pulling: (from: string) => `fetching from ${from}`,
    leaving: (to: string) => `moving to ${to}, copy kept`,
    owes: (to: string) => `served; ${to} still has a copy`,
  },
  phases: {
    voting: (missing: readonly string[]) =>
      missing.length === 0 ? 'all have prepared' : `waiting for ${list(missing)}`,
    committed: (missing: readonly string[]) =>
      missing.length === 0 ? 'committed' : `committed; not acknowledged by ${list(missing)}`,
  },
  grid: {
    group: (group: string) => `group ${group}`,
    shard: (shard: number) => `shard ${shard}`,
    config: (num: number) => `configuration ${num}`,
    violation: 'violation',
    spare: 'not joined',
    outages: { electing: 'no leader yet', noLeader: 'no leader', noMajority: 'no majority', paused: 'leader paused' },
    served: 'served',
    unavailable: 'unavailable',
    awaitsLeader: 'needs a leader',
    assigned: 'assigned',
    waiting: 'waiting',
    notServed: 'not served',
    oldCopy: 'old copy',
    servedTwice: 'served twice',
    gone: 'data lost',
    lost: (keys: readonly string[]) => `lost ${shortList(keys)}`,
    pulling: (from: string) => `moving from ${from}`,
    leaving: (to: string) => `moving to ${to}`,
    movedFrom: (from: string) => `moved from ${from}`,
    locked: (key: string) => `${key}, locked`,
    transaction: 'transaction',
    from: (client: string) => `from ${client}`,
    earlier: { label: 'earlier', remark: 'transaction' },
    coordinator: 'coordinator',
    prepared: 'prepared',
    outcomes: { commit: 'committed', abort: 'aborted' },
  },
  ring: {
    owner: (group: string, leader: string | null) =>
      leader === null ? `${group}, no leader` : `${group}, leader ${leader}`,
    ownerText: (group: string, leader: string | null, shards: number, requests: number) =>
      `${group}: ${quantity(shards, 'shard')}, ${quantity(requests, 'request')}; ${led(leader)}`,
    arc: (shard: number, group: string | null, leader: string | null, requests: number, range: string | null) =>
      `shard ${shard}${range === null ? '' : ` (keys from ${range === '' ? 'the start' : range})`}: ${group === null ? 'no group' : `${group}, ${led(leader)}`}; ${quantity(requests, 'request')}`,
    moving: (shard: number, from: string, to: string) => `shard ${shard} is moving from ${from} to ${to}`,
    stale: (shard: number, group: string, owner: string, config: number) =>
      `shard ${shard} is still served by ${group}, but configuration ${config} assigns it to ${owner}`,
  },
  lines: {
    waits: (group: string, config: number, tids: readonly string[]) =>
      `${group} will apply configuration ${config} when ${list(tids)} ${plural(tids.length, 'is', 'are')} decided.`,
    behind: (group: string, config: number, newest: number) =>
      `${group} has configuration ${config}; the newest is ${newest}.`,
    noLeader: (group: string) => `${group} has no leader, so its shards are unavailable.`,
  },
  raft,
  outcomes: { commit: 'commit', abort: 'abort' },
  legend: {
    ...legend,
    leading: 'leads a group',
    following: 'follower in all its groups',
    arc: 'a shard, in the colour of its group',
    settled: 'served by its owner',
    moving: 'moving to another group',
    stale: 'belongs to another group in the newest configuration',
    agreed: 'a key',
  } satisfies { readonly [M in LegendMark]?: string },
};

export type ViewStrings = typeof englishView;
