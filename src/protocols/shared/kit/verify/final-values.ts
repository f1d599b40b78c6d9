/** The values that a key can have after a run, judged only by the clients' requests and replies. */
import type { Operation } from '#model/operation.ts';
import type { Millis, Plain } from '#model/protocol.ts';

export interface Write<T> {
  readonly operation: Operation;
  /** Whether it replaces the value, as a put does, or builds on it, as an append does. */
  readonly replaces: boolean;
  readonly value: T;
  /** It was acknowledged, and the settings protect it. Any other write may or may not have taken effect. */
  readonly isCertain: boolean;
  /** A copy of it may have been executed again after its reply. */
  readonly mayRepeat?: boolean;
}

/** A write that may have been the last to replace the value, and the writes that must or may have built on it. */
export interface Ending<T> {
  /** Null if the key may never have been replaced. */
  readonly base: T | null;
  readonly certain: readonly T[];
  readonly uncertain: readonly T[];
}

/**
 * `writes` are in the order of their calls. The first ending is that of the last certain write. A write only counts as
 * later than another if it began at least `margin` after that one's reply.
 */
export function possibleEndings<T>(writes: readonly Write<T>[], margin: Millis = 0): readonly Ending<T>[] {
  const precedes = ({ operation: { returned }, mayRepeat }: Write<T>, { operation: { invoked } }: Write<T>): boolean =>
    returned?.outcome === 'ok' && !mayRepeat && returned.seq <= invoked.seq && returned.at + margin <= invoked.at;
  const last = writes.findLast(({ replaces, isCertain }) => replaces && isCertain);
  const rivals = writes.filter((write) => write.replaces && write !== last && !(last && precedes(write, last)));
  return [last, ...rivals].map((base) => {
    const later = writes.filter((write) => !write.replaces && !(base && precedes(write, base)));
    const isSure = (write: Write<T>) => write.isCertain && (base === undefined || precedes(base, write));
    return {
      base: base?.value ?? null,
      certain: later.filter(isSure).map(({ value }) => value),
      uncertain: later.filter((write) => !isSure(write)).map(({ value }) => value),
    };
  });
}

/** For a key whose writes are puts, deletes (null) and appends: a possible result, unless `result` is one. */
export function correctText(endings: readonly Ending<string | null>[], result: Plain): Plain | undefined {
  const fits = ({ base, certain, uncertain }: Ending<string | null>): boolean => {
    if (typeof result !== 'string') return result === null && base === null && certain.length === 0;
    const rest = result.slice(base?.length);
    return (
      result.startsWith(base ?? '') &&
      rest.length >= certain.join('').length &&
      certain.every((part) => rest.includes(part!)) &&
      consistsOf(rest, [...certain, ...uncertain] as readonly string[])
    );
  };
  const { base, certain } = endings[0]!;
  if (endings.some(fits)) return undefined;
  return certain.length === 0 ? base : [base, ...certain].join('');
}

function consistsOf(text: string, parts: readonly string[]): boolean {
  const ends = new Set([0]);
  for (const end of ends) for (const part of parts) if (text.startsWith(part, end)) ends.add(end + part.length);
  return ends.has(text.length);
}

/** The totals that the amounts of an ending can add up to. The first has only the certain ones. */
export function possibleSums(
  start: number,
  { certain, uncertain }: Pick<Ending<number>, 'certain' | 'uncertain'>,
): ReadonlySet<number> {
  const sums = new Set([certain.reduce((sum, amount) => sum + amount, start)]);
  for (const amount of uncertain) for (const sum of Array.from(sums)) sums.add(sum + amount);
  return sums;
}

/** For siblings or the elements of a set: a possible list, unless `found` has all `required` values and only `written` ones. */
export function correctMembers(
  found: readonly Plain[],
  written: readonly Plain[],
  required: readonly string[],
): readonly string[] | undefined {
  const known = found.filter((value) => written.includes(value));
  const missing = required.filter((value) => !found.includes(value));
  return missing.length === 0 && known.length === found.length ? undefined : [...known.map(String), ...missing].sort();
}

/** A register's siblings as a client receives them. */
export function siblingsResult(values: readonly string[] | undefined): Plain | undefined {
  return values && (values.length > 1 ? values : (values[0] ?? null));
}
