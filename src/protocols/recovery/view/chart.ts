/** The chart over time: backups, each timeline's writes and archived log, the replica, and what recoveries cost. */
import { keyCount } from '#base/key-table.ts';
import { joinSentences } from '#base/prose.ts';
import { at, items } from '#base/sequence.ts';
import type { Panel, Statement } from '#model/panels/panels.ts';
import type { Millis } from '#model/protocol.ts';
import type { RecoveryChart, RecoveryItem } from '#model/panels/recovery-chart.ts';
import { statement } from '#protocols/shared/kit/view/panels.ts';
import type { Archive } from '#protocols/recovery/node/state.ts';
import { megabytesOf } from '#protocols/recovery/node/wal.ts';
import type { ViewStrings } from '#protocols/recovery/strings/en-view.ts';
import { indexOfRecord, isMistake, pathTo, type Entry } from '#protocols/recovery/verify/history.ts';
import type { Observed } from '#protocols/recovery/verify/observed.ts';
import { archiveIn, costOf, describeAttempt, diskWithRole, downPeriod, exposedWrites } from './measurements.ts';
import {
  describeArchive,
  lengthOf,
  lossPeriod,
  lostEntries,
  lostWrites,
  outageSince,
  type Cluster,
} from './measurements.ts';

type Chart = RecoveryChart<Statement>;
type Row = Chart['rows'][number];

/** Older writes and timelines scroll out of the picture. */
const [MAX_WRITES, MAX_TIMELINES] = [48, 4];
/** The axis grows in steps, so that it does not move at every event. */
const AXIS_STEP_MS = 250;

interface Scene {
  readonly observed: Observed;
  readonly world: Cluster;
  readonly strings: ViewStrings;
  readonly archive: Archive;
  readonly lost: ReadonlySet<Entry>;
  readonly exposed: ReturnType<typeof exposedWrites>;
  /** How far a segment's bar reaches beyond its first and last write. */
  readonly margin: Millis;
}

export function chartPanel(observed: Observed, world: Cluster, strings: ViewStrings): Panel {
  const { entries, attempts, backups } = observed;
  const shown = items(entries).slice(-MAX_WRITES);
  const isBusy = outageSince(observed) !== null || attempts.at(-1)?.endedAt === null;
  const latest = isBusy
    ? world.now
    : Math.max(shown.at(-1)?.at ?? 0, backups.at(-1)?.at ?? 0, attempts.at(-1)?.endedAt ?? 0);
  const from = entries.length > MAX_WRITES ? shown[0]!.at - 1 : 0;
  const to = Math.max(4, Math.ceil((latest + (latest - from) / 12) / AXIS_STEP_MS)) * AXIS_STEP_MS;
  const lost = new Set(lostEntries(observed));
  const exposed = exposedWrites(observed, world);
  const scene = { observed, world, strings, archive: archiveIn(world), lost, exposed, margin: (to - from) / 70 };
  const opened = attempts.flatMap((attempt) => attempt.opened?.timeline ?? []);
  const timelines = [...new Set([1, ...opened])].slice(-MAX_TIMELINES);
  const rows = [
    backupRow(scene),
    ...timelines.flatMap((timeline) =>
      timelineRows(
        scene,
        timeline,
        shown.filter((one) => one.timeline === timeline),
      ),
    ),
    ...(timelines.length > 2 ? [] : replicaRow(scene)),
    ...recoveryRows(scene),
  ].map((row) => ({ ...row, items: row.items.filter((item) => (item.to ?? item.from) >= from) }));
  const mistake = shown.findLast(isMistake);
  const used = new Set(rows.flatMap((row) => row.items.map(({ kind }) => kind)));
  const legend = Object.entries(strings.chart.legend).map(([kind, text]) => ({
    kind: kind as RecoveryItem['kind'],
    text,
  }));
  return {
    type: 'recovery',
    id: 'recovery',
    title: strings.chart.title,
    summary: summaryOf(scene),
    figures: figuresOf(scene),
    from,
    to,
    rows,
    lines: [targetOf(scene), mistake && { kind: 'mistake' as const, at: mistake.at, label: strings.chart.mistake }]
      .filter((line) => line != null)
      .filter((line) => line.at >= from)
      .toSorted((a, b) => a.at - b.at),
    legend: legend.filter(({ kind }) => used.has(kind)),
  };
}

function backupRow({ observed: { backups }, archive, strings }: Scene): Row {
  const marks = backups.flatMap(({ backup, at: from }): readonly RecoveryItem[] => {
    const megabytes = megabytesOf([backup]);
    const text = strings.backup(backup, megabytes);
    const label = strings.chart.backup(backup.name, megabytes);
    const parent = backups.find((one) => one.backup.id === backup.parent?.id);
    const isStored = archive.backups.some(({ id }) => id === backup.id);
    const { name: short } = backup;
    const mark: RecoveryItem = isStored
      ? { kind: backup.kind === 'incremental' ? 'incremental' : 'backup', from, label, short, text }
      : { kind: 'removed', from, label, short, text: strings.chart.removed(backup.name) };
    return parent === undefined ? [mark] : [{ kind: 'link', from: parent.at, to: from, text }, mark];
  });
  return { label: strings.chart.backups, items: marks };
}

function timelineRows(scene: Scene, timeline: number, writes: readonly Entry[]): readonly Row[] {
  const { observed, strings, lost, exposed } = scene;
  const unsafe = new Set(exposed.writes);
  const marks = writes.map((entry): RecoveryItem => {
    const { change, xid } = entry.record;
    const safety = lost.has(entry) ? 'lost' : unsafe.has(entry) ? 'exposed' : 'write';
    const kind = isMistake(entry) ? 'mistake' : change.type === 'restore-point' ? 'point' : safety;
    return { kind, from: entry.at, label: strings.chart.change(change), text: strings.chart.write(xid, change, kind) };
  });
  const origin = timeline === 1 ? undefined : observed.attempts.find(({ opened }) => opened?.timeline === timeline);
  if (origin !== undefined) {
    const fork = at(observed.entries, origin.reached!.tip);
    const text = strings.chart.fork(timeline, fork?.record.xid ?? 0);
    const start: RecoveryItem = {
      kind: 'opened',
      from: origin.endedAt!,
      label: strings.chart.opens(origin.node),
      text,
    };
    marks.unshift({ kind: 'link', from: fork?.at ?? 0, to: start.from, text }, start);
  }
  const label = strings.chart.timeline(timeline);
  if (origin !== undefined && writes.length === 0) return [{ label, items: marks }];
  return [
    { label, items: marks },
    { label: strings.chart.log, continues: true, items: segmentBars(scene, writes) },
  ];
}

function segmentBars({ observed, archive, strings, margin }: Scene, writes: readonly Entry[]): readonly RecoveryItem[] {
  const starts = writes.filter(
    (entry, index) =>
      entry.record.segment !== writes[index - 1]?.record.segment || entry.era !== writes[index - 1]!.era,
  );
  return starts.map((first, index) => {
    const {
      timeline,
      record: { segment: number },
    } = first;
    const next = starts[index + 1];
    const last = next === undefined ? writes.at(-1)! : writes[writes.indexOf(next) - 1]!;
    const own = archive.segments.filter((one) => one.timeline === timeline && one.number >= number);
    const isStored = own.some(({ records }) => records.some(({ id }) => id === last.record.id));
    const kind = isStored
      ? 'archived'
      : own.length > 0 || observed.removed.segments.includes(number)
        ? 'missing'
        : 'pending';
    const to = next?.era === first.era ? next.at - margin : last.at + margin;
    return { kind, from: first.at - margin, to, label: String(number), text: strings.chart.segment(number, kind) };
  });
}

function replicaRow({ observed: { entries }, world, strings, margin }: Scene): readonly Row[] {
  const db = diskWithRole(world, 'replica')?.db;
  if (db === undefined) return [];
  const endOf = (id: number): Millis => (at(entries, indexOfRecord(entries, id))?.at ?? -margin) + margin;
  const [applied, waiting] = [endOf(db.last.id), db.received.at(-1)];
  const bars: RecoveryItem[] =
    applied > 0 ? [{ kind: 'applied', from: 0, to: applied, text: strings.chart.applied(db.last.xid) }] : [];
  if (waiting !== undefined)
    bars.push({ kind: 'attempt', from: applied, to: endOf(waiting.id), ...strings.chart.delayed(db.received.length) });
  return [{ label: strings.chart.replica, items: bars }];
}

function recoveryRows({ observed, world, strings }: Scene): readonly Row[] {
  const { chart } = strings;
  const [losses, outages, attempts]: [RecoveryItem[], RecoveryItem[], RecoveryItem[]] = [[], [], []];
  const since = outageSince(observed);
  for (const attempt of observed.attempts) {
    const text = describeAttempt(attempt, strings);
    const [loss, down] = [lossPeriod(attempt), downPeriod(attempt)];
    if (loss !== null)
      losses.push({ kind: 'loss', from: loss[0], to: loss[1], label: chart.duration(lengthOf(loss)), text });
    if (down !== null && !attempt.opened!.keepsMistake)
      outages.push({ kind: 'downtime', from: down[0], to: down[1], label: chart.duration(lengthOf(down)), text });
    const [kind, from] = [attempt.result === 'failed' ? 'missing' : 'attempt', attempt.startedAt] as const;
    attempts.push({ kind, from, to: attempt.endedAt ?? world.now, label: attempt.node, text });
  }
  if (since !== null)
    outages.push({ kind: 'downtime', from: since, to: world.now, text: strings.report.outage(since) });
  return [
    { label: chart.recovery, items: attempts },
    { label: chart.rpo, continues: true, items: losses },
    { label: chart.rto, continues: true, items: outages },
  ];
}

/** A time is drawn where it was asked for. Other targets are drawn just after the last record that was replayed. */
function targetOf({ observed: { attempts, entries }, strings, margin }: Scene): Chart['lines'][number] | null {
  const { target, reached = null } = attempts.at(-1) ?? {};
  const time = target?.kind === 'time' ? target.value : reached && (at(entries, reached.tip)?.at ?? 0) + margin;
  if (time === null) return null;
  return { kind: 'target', at: time, label: target!.kind === 'latest' ? strings.chart.endOfLog : strings.chart.target };
}

export function summaryOf(scene: Pick<Scene, 'observed' | 'world' | 'strings' | 'exposed'>): Statement {
  const { observed, world, strings, exposed } = scene;
  const { attempts, entries, tip, downSince, mistakeAt, primary } = observed;
  const attempt = attempts.at(-1);
  const { isAvailable, sentences } = describeArchive(exposed, world, strings);
  const exposure = joinSentences(sentences);
  if (attempt !== undefined && (attempt.endedAt ?? Infinity) >= (outageSince(observed) ?? 0)) {
    const { node, result, opened, reached } = attempt;
    const total = lostWrites(observed).length;
    if (opened !== null && total > opened.lost.length) {
      const rows = keyCount(reached!.rows);
      const latest = strings.conclusion.recovered({ ...opened, node, rows, lost: opened.lost.length });
      return statement('bad', joinSentences([latest, strings.conclusion.lost(total)]));
    }
    const isBad = result === 'failed' || (opened !== null && (opened.lost.length > 0 || opened.keepsMistake));
    return statement(isBad ? 'bad' : opened === null ? 'warn' : 'good', describeAttempt(attempt, strings));
  }
  if (mistakeAt !== null)
    return statement(
      'bad',
      strings.chart.deleted(pathTo(entries, tip).findLast(isMistake)!.record.xid, exposed.hasBackup),
    );
  if (downSince !== null) return statement('warn', joinSentences([strings.chart.down(primary), exposure]));
  return statement(!isAvailable || exposed.writes.length > 0 ? 'warn' : exposed.hasBackup ? 'good' : 'plain', exposure);
}

function figuresOf({ observed, strings: { chart }, lost, exposed }: Scene): Chart['figures'] {
  const latest = observed.attempts.findLast(({ opened }) => opened !== null);
  const { rpoMs, rtoMs } = costOf(latest);
  const show = (time: Millis | null): string => (time === null ? chart.unknown : chart.duration(time));
  return [
    { name: chart.exposed, value: String(exposed.writes.filter((write) => !lost.has(write)).length), isBad: false },
    { name: chart.lost, value: String(lost.size), isBad: lost.size > 0 },
    { name: chart.rpo, value: show(rpoMs), isBad: (rpoMs ?? 0) > 0 },
    { name: chart.rto, value: show(outageSince(observed) === null ? rtoMs : null), isBad: false },
  ];
}
