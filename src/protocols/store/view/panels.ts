/** The tables of the State tab. Those about the cache, locks, deduplication and backups appear when these are in use. */
import { entriesOf } from '#base/persistent-map.ts';
import { at } from '#base/sequence.ts';
import type { TablePanel } from '#model/panels/panels.ts';
import type { ProtocolStrings } from '#model/protocol-strings.ts';
import type { NodeId } from '#model/protocol.ts';
import { tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { timeOfVersion } from '#protocols/store/node/machine-state.ts';
import { believedLeader } from '#protocols/store/node/monitor-state.ts';
import { storeConfig } from '#protocols/store/node/settings.ts';
import { CACHE, MONITOR, shardOfNode } from '#protocols/store/node/topology.ts';
import type { StoreViewStrings } from '#protocols/store/strings/view.ts';
import type { Observed } from '#protocols/store/verify/observer.ts';
import { leaseLeft, monitorDiskOf, shardsOf, stateOf, sumOf, type ShardFacts, type StoreWorld } from './shards.ts';

const MOST_ROWS = 8;

interface Context {
  readonly world: StoreWorld;
  readonly shards: readonly ShardFacts[];
  readonly strings: StoreViewStrings;
}

type Row = TablePanel['rows'][number];
const row = (...cells: Row['cells']): Row => ({ node: null, cells });

export function statePanels(
  world: StoreWorld,
  observed: Observed,
  strings: StoreViewStrings,
  properties: ProtocolStrings['properties'],
): readonly TablePanel[] {
  const { cache, locks, deduplication, backup } = storeConfig(observed);
  const context = { world, shards: shardsOf(observed.config, world), strings };
  return [
    wrongAnswersPanel(observed, strings, properties),
    shardsPanel(context),
    monitorPanel(context),
    ...(cache ? [cachePanel(context)] : []),
    ...(locks === 'none' ? [] : [locksPanel(context)]),
    ...(deduplication ? [deduplicationPanel(context)] : []),
    ...(backup !== 'none' || monitorDiskOf(world)?.backups.length ? [backupsPanel(context)] : []),
  ];
}

function wrongAnswersPanel(
  { answers: { listed, counts } }: Observed,
  strings: StoreViewStrings,
  properties: ProtocolStrings['properties'],
): TablePanel {
  const latest = Array.from({ length: Math.min(MOST_ROWS, listed.length) }, (_, i) =>
    at(listed, listed.length - 1 - i)!,
  );
  const rows = latest.map(({ at: time, property, params }) =>
    row(strings.ms(time), { text: properties[property]!.violation(params), mood: 'bad' }),
  );
  const earlier = sumOf(Object.values(counts)) - rows.length;
  const rest = earlier > 0 ? [row('', strings.earlier(earlier))] : [];
  return tablePanel(strings, 'wrong', ['time', 'problem'], [...rows, ...rest]);
}

function shardsPanel({ shards, strings }: Context): TablePanel {
  const rows = shards.map(({ name, leader, machine, arriving, waiting, isSpare }) => {
    const head = isSpare ? strings.system.spare : (leader ?? ({ text: strings.none, mood: 'bad' } as const));
    return row(name, head, ...[machine.items.size, arriving, waiting].map(strings.number));
  });
  return tablePanel(strings, 'shards', ['shard', 'leader', 'keys', 'arriving', 'waiting'], rows);
}

function monitorPanel({ world, shards, strings }: Context): TablePanel {
  const monitor = stateOf(world, MONITOR, 'monitor');
  const columns = ['part', 'belief', 'truth'] as const;
  if (monitor === null) return tablePanel(strings, 'monitor', columns, []);
  const compare = (name: string, nodes: readonly NodeId[], believed: string | null, actual: string | null) => {
    const belief = strings.health(
      believed,
      nodes.filter((node) => !monitor.beliefs[node]!.isUp),
      [],
    );
    const [down, paused] = (['down', 'paused'] as const).map((status) =>
      nodes.filter((node) => world.nodes[node]!.status === status),
    );
    const truth = strings.health(actual, down!, paused!);
    return row(name, { text: belief, mood: belief === truth ? 'plain' : 'warn' }, truth);
  };
  const others = Object.keys(monitor.beliefs).filter((node) => shardOfNode(node) === null);
  return tablePanel(strings, 'monitor', columns, [
    ...shards.map(({ name, copies, leader }) =>
      compare(name, copies, strings.leads(believedLeader(monitor, copies)), strings.leads(leader)),
    ),
    compare(strings.frontEnd, others, null, null),
  ]);
}

function cachePanel({ world, strings }: Context): TablePanel {
  const cache = stateOf(world, CACHE, 'cache');
  const rows = (cache === null ? [] : [cache]).map(({ entries, hits, misses }) =>
    row(...[entries.size, hits, misses].map(strings.number), strings.percent(hits / Math.max(1, hits + misses))),
  );
  return tablePanel(strings, 'cache', ['keys', 'hits', 'misses', 'hitRate'], rows);
}

function locksPanel({ world, shards, strings }: Context): TablePanel {
  const leases = shards
    .flatMap((shard) => entriesOf(shard.machine.leases).map(([key, lease]) => ({ key, ...lease, shard })))
    .toSorted((a, b) => b.until - a.until);
  const rows = leases
    .slice(0, MOST_ROWS)
    .map(({ key, holder, token, until, shard }) =>
      row(key, holder, String(token), strings.leaseLeft(leaseLeft(world, shard, until))),
    );
  const more = leases.length > MOST_ROWS ? [row('…', '', '', '')] : [];
  return tablePanel(strings, 'locks', ['key', 'holder', 'token', 'lease'], [...rows, ...more]);
}

function deduplicationPanel({ shards, strings }: Context): TablePanel {
  const chunks = shards.flatMap(({ machine }) => entriesOf(machine.chunks));
  const references = sumOf(chunks.map(([, { holders }]) => holders.length));
  const counts = [sumOf(shards.map(({ machine }) => machine.items.size)), references, chunks.length].map(
    strings.number,
  );
  const rows = references === 0 ? [] : [row(...counts, strings.percent(1 - chunks.length / references))];
  return tablePanel(strings, 'deduplication', ['files', 'references', 'chunksStored', 'saved'], rows);
}

function backupsPanel({ world, strings }: Context): TablePanel {
  const { backups = [], archive } = monitorDiskOf(world) ?? {};
  const timeOf = (version: number) => strings.ms(timeOfVersion(version));
  const rows = backups.map(({ version, entries }) =>
    row(strings.snapshot, timeOf(version), strings.entries(entries.length)),
  );
  const changes = sumOf(archive?.segments.map(({ length }) => length) ?? []);
  if (changes > 0) rows.push(row(strings.archivedLog, timeOf(archive!.through), strings.changes(changes)));
  return tablePanel(strings, 'backups', ['backup', 'upTo', 'contents'], rows);
}
