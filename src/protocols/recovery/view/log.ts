/** The main picture: the backup, the archive, the servers' logs and the lost writes, on one ruler of log positions. */
import { valueAt } from '#base/key-table.ts';
import { at, items } from '#base/sequence.ts';
import type { LogRulerEntry } from '#model/panels/log-ruler.ts';
import type { LogRulerPanel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { latestOf } from '#protocols/shared/kit/verify/records.ts';
import { statement } from '#protocols/shared/kit/view/panels.ts';
import type { Archive, Backup, Database } from '#protocols/recovery/node/state.ts';
import { timelineOf } from '#protocols/recovery/node/wal.ts';
import type { ViewStrings } from '#protocols/recovery/strings/en-view.ts';
import { indexOfRecord, isMistake, pathTo, type Entry } from '#protocols/recovery/verify/history.ts';
import type { Observed } from '#protocols/recovery/verify/observed.ts';
import { summaryOf } from './chart.ts';
import { archiveIn, exposedWrites, lostEntries, roleOf, TONES, type Cluster } from './measurements.ts';

type Row = LogRulerPanel['rows'][number];

/** The State tab lists the segments of all timelines. */
const MAX_TIMELINES = 2;

interface Scene {
  readonly observed: Observed;
  readonly world: Cluster;
  readonly strings: ViewStrings;
  readonly archive: Archive;
  readonly exposed: ReturnType<typeof exposedWrites>;
}

const rowOf = (owner: Row['owner'], status: string, entries: Row['entries']): Row => ({
  owner,
  status,
  snapshot: 0,
  entries,
  progress: null,
});

/** The log that ends with this record. */
const logUpTo = ({ entries }: Observed, id: number): readonly Entry[] => pathTo(entries, indexOfRecord(entries, id));

export function logPanel(observed: Observed, world: Cluster, strings: ViewStrings): LogRulerPanel {
  const scene = { observed, world, strings, archive: archiveIn(world), exposed: exposedWrites(observed, world) };
  const chain = shownBackups(scene);
  const timelines = [...new Set(scene.archive.segments.map(({ timeline }) => timeline))].sort((a, b) => a - b);
  const shown = shownTimelines(scene, timelines);
  const hidden = timelines.filter((timeline) => !shown.includes(timeline));
  const lost = lostEntries(observed)
    .map((entry) => cellOf(entry, strings, { fate: 'lost' }))
    .toSorted((a, b) => a.index - b.index);
  const { target, reached = null } = observed.attempts.at(-1) ?? {};
  return {
    type: 'log-ruler',
    id: 'log',
    title: strings.log.title,
    summary: summaryOf(scene),
    rows: [
      backupRow(scene, chain),
      ...archiveRows(scene, shown, chain.at(-1)?.end.lsn ?? 0),
      ...Object.keys(world.nodes).flatMap((node) => (isInvolved(scene, node) ? [serverRow(scene, node)] : [])),
      ...(lost.length === 0 ? [] : [rowOf(strings.log.lost, strings.log.lostCount(lost.length), lost)]),
    ],
    lines: hidden.length === 0 ? [] : [statement('muted', strings.log.otherTimelines(hidden))],
    ...(reached !== null && {
      target: {
        index: at(observed.entries, reached.tip)?.record.lsn ?? 0,
        label: target!.kind === 'latest' ? strings.chart.endOfLog : strings.log.target,
      },
    }),
  };
}

function cellOf(entry: Entry, { chart, log }: ViewStrings, marks: Partial<LogRulerEntry> = {}): LogRulerEntry {
  const { lsn, xid, change } = entry.record;
  const label = change.type === 'put' ? `${change.key} = ${change.value}` : chart.change(change);
  return {
    index: lsn,
    epoch: entry.timeline,
    label,
    text: change.type === 'restore-point' ? chart.write(xid, change, 'point') : log.transaction(xid, label),
    acknowledged: false,
    fate: isMistake(entry) ? 'mistake' : null,
    ...marks,
  };
}

/** The backup that the latest restore used, or a newer one, after those that it depends on. Some may have been removed. */
function shownBackups({ observed: { backups, attempts }, archive }: Scene): readonly Backup[] {
  const attempt = attempts.at(-1);
  const isNewest = attempt !== undefined && attempt.startedAt >= (backups.at(-1)?.at ?? 0);
  const chain: Backup[] = [];
  let backup = (isNewest ? attempt.chain.at(-1) : undefined) ?? archive.backups.at(-1);
  for (; backup !== undefined; backup = backups.find((one) => one.backup.id === chain[0]!.parent?.id)?.backup)
    chain.unshift(backup);
  return chain;
}

/** A record that was written during a backup is only in the log that comes with it. */
function backupRow({ observed, archive, strings }: Scene, chain: readonly Backup[]): Row {
  const { log } = strings;
  const last = chain.at(-1);
  if (last === undefined) return rowOf(log.backup, strings.none, []);
  const cells = logUpTo(observed, last.end.id).map((entry) => {
    const { id, name } = chain.find(({ start }) => entry.record.lsn <= start.last.lsn) ?? last;
    if (!archive.backups.some((one) => one.id === id))
      return cellOf(entry, strings, { fate: 'missing', note: log.removed(name) });
    const note = entry.record.lsn > last.start.last.lsn ? log.ownLog : chain.length > 1 ? name : undefined;
    return cellOf(entry, strings, { source: 'backup', note });
  });
  const stored = observed.backups.find(({ backup }) => backup.id === last.id);
  return rowOf(log.backup, stored === undefined ? last.name : log.storedAt(last.name, stored.at), cells);
}

/** The newest timelines, and always the one on which the latest replay ended. */
function shownTimelines({ observed: { attempts, entries } }: Scene, timelines: readonly number[]): readonly number[] {
  const replayed = at(entries, attempts.at(-1)?.reached?.tip ?? -1)?.timeline ?? 0;
  const newest = timelines.slice(-MAX_TIMELINES);
  return timelines.includes(replayed) && !newest.includes(replayed) ? [replayed, ...newest.slice(1)] : newest;
}

/** A timeline's row leaves out what it shares with the rows above. The log up to `backedUp` need not be archived. */
function archiveRows({ observed, archive, strings }: Scene, timelines: readonly number[], backedUp: number) {
  const { log } = strings;
  if (timelines.length === 0) return [rowOf(log.archive, log.noLog, [])];
  const archived = new Set(archive.segments.flatMap(({ records }) => records.map(({ id }) => id)));
  const drawn = new Set<Entry>();
  return timelines.map((timeline) => {
    const own = archive.segments.filter((one) => one.timeline === timeline);
    const { records } = own.reduce((a, b) => (b.number > a.number ? b : a));
    const cells = logUpTo(observed, records.at(-1)!.id).flatMap((entry) => {
      if (drawn.has(entry)) return [];
      drawn.add(entry);
      if (archived.has(entry.record.id)) return [cellOf(entry, strings)];
      return entry.record.lsn > backedUp ? [cellOf(entry, strings, { fate: 'missing', note: log.missing })] : [];
    });
    return rowOf(log.archive, strings.stage.timeline(timeline), cells);
  });
}

/** Idle spares are left out, and so are a replica and a stopped primary that a recovery has left behind. */
function isInvolved({ observed: { primary, attempts }, world: { nodes } }: Scene, node: NodeId): boolean {
  if (node === primary || node === attempts.at(-1)?.node) return true;
  const server = latestOf(nodes[node]);
  const role = roleOf(server);
  if (role === 'spare' || role === 'archive') return false;
  if (role !== 'replica') return nodes[node]!.status !== 'down';
  const timeline = attempts.findLast(({ opened }) => opened !== null)?.opened!.timeline ?? 1;
  return timelineOf(server!.db.history) >= timeline;
}

function serverRow(scene: Scene, node: NodeId): Row {
  const { world, strings } = scene;
  const record = world.nodes[node]!;
  const server = latestOf(record);
  const role = roleOf(server);
  const isDown = record.status === 'down' && record.boots > 0;
  const hasData = server !== null && role !== 'spare';
  const epoch = hasData && role !== 'recovering' ? timelineOf(server.db.history) : null;
  return rowOf(
    { node, tone: isDown ? 'down' : TONES[role], epoch },
    isDown ? strings.log.down : server === null ? '' : strings.roles[role],
    hasData ? serverCells(scene, node, server.db) : [],
  );
}

function serverCells({ observed, strings, exposed }: Scene, node: NodeId, db: Database): readonly LogRulerEntry[] {
  const { log } = strings;
  const restore = observed.attempts.findLast((one) => one.node === node && one.chain.length > 0);
  const copied = restore?.chain.at(-1)!.start.last.lsn ?? 0;
  const replayed = restore?.reached ? (at(observed.entries, restore.reached.tip)?.record.lsn ?? 0) : Infinity;
  const atRisk = new Set(node === observed.primary ? exposed.writes : []);
  const path = logUpTo(observed, db.last.id);
  const applied = path.map((entry) => {
    const { lsn, change } = entry.record;
    if (isMistake(entry)) return cellOf(entry, strings);
    if (restore === undefined || lsn > replayed)
      return cellOf(entry, strings, atRisk.has(entry) ? { fate: 'at-risk', note: log.atRisk } : {});
    if (lsn <= copied) return cellOf(entry, strings, { source: 'backup', note: log.copied });
    // With a rule switched off, replay can pass a record without applying it.
    const isSkipped =
      change.type === 'put' &&
      valueAt(path.at(-1)!.rows, change.key) === change.value &&
      valueAt(db.rows, change.key) !== change.value;
    const marks = isSkipped ? ({ fate: 'missing', note: log.skipped } as const) : null;
    return cellOf(entry, strings, marks ?? { source: 'replay', note: log.replayed });
  });
  const received = new Set(db.received.map(({ id }) => id));
  const delayed = items(observed.entries).filter(({ record }) => received.has(record.id));
  return [...applied, ...delayed.map((entry) => cellOf(entry, strings, { source: 'stream', note: log.delayed }))];
}
