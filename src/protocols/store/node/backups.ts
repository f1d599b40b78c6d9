/**
 * The monitor's side of backups, restores and deletions. The shards are copied at different instants, so a backup
 * then fetches the changes that they have made since, and rolls every copy forward to one version. Versions follow the
 * leaders' clocks, so this is the whole store at one instant as long as those clocks agree. Otherwise the shards' parts
 * differ by the clocks' offset. A restore is atomic within a shard but not across shards, so until it ends, users can
 * see restored and unrestored keys side by side. The monitor then flushes the cache.
 */
import type { Env, Millis } from '#model/protocol.ts';
import { refusalFor } from './handover.ts';
import { isChunkKey, ownerOf } from './layout.ts';
import { lastVersionAt, timeOfVersion } from './machine-state.ts';
import type { Backup, MonitorState, MonitorTurn } from './monitor-state.ts';
import { ruleOn } from './notes.ts';
import { storeConfig } from './settings.ts';
import { CACHE } from './topology.ts';
import { askAllShards } from './transfers.ts';
import type { Change, Entry } from './wire.ts';

const BACKUPS_KEPT = 10;

const isContinuous = ({ env }: MonitorState): boolean => storeConfig(env).backup === 'continuous';
const countKeys = (entries: readonly Entry[]): number => entries.filter(([key]) => !isChunkKey(key)).length;
const latestVersion = ({ replies }: MonitorState): number => Math.max(...replies.map(({ version }) => version));

function replay(base: readonly Entry[], changes: readonly Change[], env: Env): readonly Entry[] {
  const table = new Map(base);
  for (const { entries, replaces } of changes) {
    if (replaces !== undefined)
      for (const key of table.keys()) if (refusalFor(replaces, replaces.shard, key, env) === null) table.delete(key);
    for (const [key, value] of entries) {
      if (value === null) table.delete(key);
      else table.set(key, value);
    }
  }
  return [...table];
}

export function beginBackup(turn: MonitorTurn): void {
  turn.state.cut = lastVersionAt(turn.clock);
  askAllShards(turn, (task) => ({ op: 'backup', task }));
}

export function onCopied(turn: MonitorTurn): void {
  const { state } = turn;
  state.base = state.replies;
  beginArchive(turn, Math.max(state.cut, latestVersion(state)));
}

export function beginArchive(turn: MonitorTurn, version = lastVersionAt(turn.clock)): void {
  const { state } = turn;
  const after = state.disk.archive.through;
  state.cut = Math.max(version, after);
  askAllShards(turn, (task) => ({ op: 'archive', task, after, upTo: state.cut }));
}

/** A primary that did not make the copy may have lost part of it, and may not have recorded the changes since. */
function hasNewPrimary({ base, replies }: MonitorState): boolean {
  return base !== null && base.some((copy) => !replies.some(({ tenure }) => tenure === copy.tenure));
}

/** This also completes a backup, if one is in progress. */
export function onArchived(turn: MonitorTurn): void {
  const { state } = turn;
  if (hasNewPrimary(state)) {
    turn.note('restarts-backup', {});
    return beginBackup(turn);
  }
  const { cut, disk, env } = state;
  const base = state.base?.flatMap(({ entries }) => entries!) ?? null;
  // A key keeps its order of versions when it moves to another shard.
  const changes = state.replies.flatMap((reply) => reply.changes!).sort((a, b) => a.version - b.version);
  const entries = base !== null && ruleOn(env, 'consistent-backup') ? replay(base, changes, env) : base;
  const backups = entries === null ? disk.backups : [...disk.backups, { version: cut, entries }].slice(-BACKUPS_KEPT);
  const isNeeded = (segment: readonly Change[]) => (segment.at(-1)?.version ?? 0) > backups[0]!.version;
  const segments = isContinuous(state) ? [...disk.archive.segments, changes].filter(isNeeded) : [];
  const gaps = [...disk.gaps, ...state.replies.flatMap(({ gap }) => gap ?? [])];
  turn.save({ backups, archive: { through: cut, segments }, gaps });
  state.base = null;
  if (entries === null) turn.note('archives-log', { count: changes.length, time: timeOfVersion(cut) });
  else turn.note('ends-backup', { count: countKeys(entries), time: timeOfVersion(cut) });
}

/** True if the restore needs changes that the shards have not yet sent. */
export function needsArchive({ state, clock }: MonitorTurn, to: Millis | null): boolean {
  return to !== null && to <= clock && isContinuous(state) && lastVersionAt(to) > state.disk.archive.through;
}

/** Version 0 is the empty store from which the archive starts, and not a backup that anyone has made. */
function recoveryPoint(state: MonitorState, to: Millis | null): Backup | undefined {
  const { backups, archive } = state.disk;
  if (to === null) return backups.findLast(({ version }) => version > 0);
  const cut = lastVersionAt(to);
  const base = backups.findLast(({ version }) => version <= cut);
  if (base === undefined || !isContinuous(state)) return base;
  const changes = archive.segments.flat().filter(({ version }) => version > base.version && version <= cut);
  return { version: cut, entries: replay(base.entries, changes, state.env) };
}

/** A backup that was made after a gap began does not need the lost changes. */
function isInGap({ disk: { gaps, backups } }: MonitorState, cut: number): boolean {
  const base = backups.findLast(({ version }) => version <= cut)!;
  return gaps.some(({ after, before }) => base.version <= after && after < cut && cut < before);
}

/** Each key goes to the shard that owns it now, which may not be the one that it was copied from. */
export function beginRestore(turn: MonitorTurn, to: Millis | null): void {
  const { state, clock } = turn;
  const { layout, backups } = state.disk;
  if (to !== null && to > clock) return turn.ignoreCommand('no-usable-backup', { reason: 'future' });
  const point = recoveryPoint(state, to);
  if (point === undefined)
    return turn.ignoreCommand('no-usable-backup', {
      reason: to === null || backups.length === 0 ? 'none' : 'too-early',
    });
  if (isInGap(state, point.version)) return turn.ignoreCommand('no-usable-backup', { reason: 'gap' });
  const { version: after, entries: all } = point;
  state.cut = after;
  turn.note('begins-restore', { count: countKeys(all), time: timeOfVersion(after) });
  askAllShards(turn, (task, shard) => {
    return { op: 'restore', task, after, entries: all.filter(([key]) => ownerOf(layout, key) === shard) };
  });
}

export function onRestored(turn: MonitorTurn): void {
  turn.note('ends-restore', { time: timeOfVersion(turn.state.cut) });
  invalidateCache(turn, turn.state.cut);
}

export function onDeleted(turn: MonitorTurn, pattern: string): void {
  turn.note('deletes-keys', { pattern });
  invalidateCache(turn, latestVersion(turn.state));
}

function invalidateCache(turn: MonitorTurn, after: number): void {
  const { state } = turn;
  if (!storeConfig(state.env).cache) return;
  const flush = { type: 'Flush', task: state.disk.tasks, after, upTo: latestVersion(state) } as const;
  turn.save({ flush });
  turn.send(CACHE, flush);
}
