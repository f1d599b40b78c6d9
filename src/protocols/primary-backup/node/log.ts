/** The log as an immutable value. Index 0 precedes the first entry. */
import type { KeyTable } from '#base/key-table.ts';
import type {
  Branch,
  Candidate,
  Entry,
  Log,
  LogPosition,
  Positions,
  ServerDurable,
  ServerState,
  Span,
} from './state.ts';

export function emptyLog(store: KeyTable<string>): Log {
  return { base: { index: 0, offset: 0, store }, entries: [], history: [] };
}

export function lastIndex({ base, entries }: Log): number {
  return base.index + entries.length;
}

/** Returns undefined if the entry is before the base or beyond the end. */
export function entryAt({ base, entries }: Log, index: number): Entry | undefined {
  return entries[index - base.index - 1];
}

/** The entries after `after`, up to and including `upTo`. `after` must not be before the base. */
export function entriesBetween({ base, entries }: Log, after: number, upTo: number): readonly Entry[] {
  return entries.slice(after - base.index, Math.max(0, upTo - base.index));
}

/** The size in bytes of the log up to an index, which must not be before the base. */
export function offsetAt(log: Log, index: number): number {
  return (entryAt(log, index) ?? log.base).offset;
}

/** The branch of an entry, even one before the base. Returns undefined if the log has no such entry. */
export function branchAt(log: Log, index: number): Branch | undefined {
  return index > lastIndex(log) ? undefined : log.history.findLast(({ start }) => start <= index);
}

export function isInSpans(spans: readonly Span[] | undefined, index: number, branch: string): boolean {
  return spans?.some((span) => span.branch === branch && span.from <= index && index <= span.to) === true;
}

/** Where the log has this entry, or null. An errant write that a new primary brought with it has moved. */
export function locate(log: Log, index: number, branch: string): number | null {
  if (branchAt(log, index)?.id === branch) return index;
  return log.history.find(({ adopts }) => isInSpans(adopts, index, branch))?.start ?? null;
}

/** The parts of the log after `index`. */
export function spansAfter(log: Log, index: number): readonly Span[] {
  return log.history.flatMap(({ id, start, adopts = [] }, place) => {
    const to = endOf(log.history, place, lastIndex(log));
    return to <= index ? [] : [{ branch: id, from: Math.max(start, index + 1), to }, ...(start > index ? adopts : [])];
  });
}

/** A position as one number that orders positions by epoch and then by index. */
export function stampOf(log: Log, index: number): number {
  return (branchAt(log, index)?.epoch ?? 0) * EPOCH_STAMP + index;
}

export const EPOCH_STAMP = 1_000_000_000;

export function appended(log: Log, entries: readonly Entry[]): Log {
  if (entries.length === 0) return log;
  let { history } = log;
  for (const { branch, epoch, index, adopts } of entries)
    if (history.at(-1)?.id !== branch)
      history = [...history, { id: branch, epoch, start: index, ...(adopts && { adopts }) }];
  return { base: log.base, entries: log.entries.concat(entries), history };
}

/** Removes the entries after `index`, which must not be before the base. */
export function truncated(log: Log, index: number): Log {
  if (index >= lastIndex(log)) return log;
  const history = log.history.filter(({ start }) => start <= index);
  return { base: log.base, entries: entriesBetween(log, log.base.index, index), history };
}

/** Replaces the entries up to `index` with `store`, the state after them. */
export function compacted(log: Log, index: number, store: KeyTable<string>): Log {
  const base = { index, offset: offsetAt(log, index), store };
  return { base, entries: log.entries.slice(index - log.base.index), history: log.history };
}

/** The last index up to which this log is equal to another, given the other's history and last index. */
export function commonIndex(log: Log, history: readonly Branch[], last: number): number {
  for (let theirs = history.length - 1; theirs >= 0; theirs -= 1) {
    const ours = log.history.findIndex(({ id }) => id === history[theirs]!.id);
    if (ours >= 0) return Math.min(endOf(log.history, ours, lastIndex(log)), endOf(history, theirs, last));
  }
  return 0;
}

function endOf(history: readonly Branch[], branch: number, last: number): number {
  return (history[branch + 1]?.start ?? last + 1) - 1;
}

/** Goes back from `index` past the empty entries with which new primaries have marked their epochs. */
export function beforeEpochMarks(log: Log, index: number): number {
  const entry = entryAt(log, index);
  const isMark = entry?.command === null && entry.epoch > (branchAt(log, index - 1)?.epoch ?? 1);
  return isMark ? beforeEpochMarks(log, index - 1) : index;
}

/** The position that a member reports in a failover. */
export function candidateOf(id: string, log: Log): Candidate {
  return { id, epoch: log.history.at(-1)?.epoch ?? 0, index: lastIndex(log) };
}

export function comparePositions(a: LogPosition, b: LogPosition): number {
  return a.epoch - b.epoch || a.index - b.index;
}

/** The candidate with the latest epoch and then the longest log. Ties go to the earliest in the list. */
export function mostAdvanced(candidates: readonly Candidate[]): Candidate | undefined {
  return candidates.toSorted((a, b) => comparePositions(b, a))[0];
}

/** The positions of a running server, or of a server that is down, which applies its whole log when it starts. */
export function positionsOf(server: ServerState | ServerDurable): Positions {
  const received = lastIndex(server.log);
  return 'synced' in server
    ? { received, synced: server.synced, applied: server.applied }
    : { received, synced: received, applied: received };
}
