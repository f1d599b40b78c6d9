/**
 * The replicated log as a value: entries by index, the term of each, and the cuts and joins that keep it so. Index 0
 * with term 0 stands before everything (§3.5).
 */
import { commandText } from '#protocols/client/node/members.ts';
import type { Configuration, Entry, Log } from './state.ts';

export const EMPTY_LOG: Log = { base: 0, baseTerm: 0, entries: [] };

export function lastIndex(log: Log): number {
  return log.base + log.entries.length;
}

export function lastTerm(log: Log): number {
  return log.entries.at(-1)?.term ?? log.baseTerm;
}

/** null: compacted away, or beyond the end. */
export function entryAt(log: Log, index: number): Entry | null {
  return log.entries[index - log.base - 1] ?? null;
}

/** null: compacted away, or beyond the end. */
export function termAt(log: Log, index: number): number | null {
  return index === log.base ? log.baseTerm : (log.entries[index - log.base - 1]?.term ?? null);
}

/** At most `limit` entries from `index` on. */
export function entriesFrom(log: Log, index: number, limit: number): readonly Entry[] {
  const start = index - log.base - 1;
  return log.entries.slice(start, start + Math.max(0, limit));
}

export function appended(log: Log, entries: readonly Entry[]): Log {
  return entries.length === 0 ? log : { base: log.base, baseTerm: log.baseTerm, entries: log.entries.concat(entries) };
}

/** Without the entry at `index` and all that follow. */
export function truncatedFrom(log: Log, index: number): Log {
  return { ...log, entries: log.entries.slice(0, Math.max(0, index - log.base - 1)) };
}

/** Without the entries up to `index`, which must be in the log or be its base. */
export function compactedTo(log: Log, index: number): Log {
  if (index <= log.base) return log;
  return { base: index, baseTerm: termAt(log, index)!, entries: log.entries.slice(index - log.base) };
}

/** The first of the given entries that another term stands against, or null (§3.5). */
export function firstConflict(log: Log, entries: readonly Entry[]): Entry | null {
  return entries.find((entry) => (termAt(log, entry.index) ?? entry.term) !== entry.term) ?? null;
}

/**
 * Where two logs may first agree: the largest index up to `index` whose term is at most `term`. Both sides of the
 * conflict hint ask this (§3.5, the optimization that skips a term at a time). Never below the base.
 */
export function agreementBefore(log: Log, index: number, term: number) {
  let candidate = Math.min(index, lastIndex(log));
  while (candidate > log.base && termAt(log, candidate)! > term) candidate -= 1;
  return { index: Math.max(candidate, 0), term: termAt(log, candidate) ?? 0 };
}

/** `put x 1`, `no-op`, `register c1`, `config n1,n2,n3`: what facts and reports call an entry's value. */
export function entryText(entry: Entry, textOf = commandText): string {
  switch (entry.kind) {
    case 'no-op':
      return 'no-op';
    case 'command':
      return textOf(entry.command);
    case 'register':
      return `register ${entry.client}`;
    case 'config':
      return `config ${configText(entry.config)}`;
  }
}

/** `n1,n2,n3`, while joint `n1,n2,n3 -> n3,n4,n5`; learners follow after `+`. */
export function configText({ voters, old, learners }: Configuration): string {
  return `${old === null ? '' : `${old.join()} -> `}${voters.join()}${learners.length === 0 ? '' : ` + ${learners.join()}`}`;
}
