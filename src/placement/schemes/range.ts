/**
 * Range partitioning (Bigtable, OSDI 2006, §5; HBase; CockroachDB). Sorted keys are divided into ranges that split when
 * they grow and merge when they shrink. Ranges are assigned to members with as few moves as possible. Keys are compared
 * by UTF-16 code units, like JavaScript strings.
 */
import { countWhile } from '#base/binary-search.ts';
import { rebalanced } from '#placement/balance.ts';
import { utf8 } from '#placement/hashes/utf8.ts';
import type { RebalanceInput, LookupStep, Member, Placement, Scheme } from '#placement/placement.ts';
import { firstUp, indexBytes, inOrderFrom, lookupEnd } from './slots.ts';

/** Range i is [bounds[i], bounds[i + 1]), and bounds[0] is ''. Owners are names, or null if unassigned. */
export interface Ranges {
  readonly bounds: readonly string[];
  readonly owners: readonly (string | null)[];
}

export const ONE_RANGE: Ranges = { bounds: [''], owners: [null] };

/** The range that holds a key: the last whose bound is not above it. */
export function rangeOf(bounds: readonly string[], key: string, look: (at: number) => void = () => undefined): number {
  let low = 0;
  let high = bounds.length;
  while (high - low > 1) {
    const middle = (low + high) >>> 1;
    look(middle);
    if (bounds[middle]! <= key) low = middle;
    else high = middle;
  }
  return low;
}

/**
 * Repeatedly splits ranges with more than `most` keys at their median. Both halves keep the owner. A single key is
 * never split, however often it is requested. `sorted` must be in ascending order.
 */
export function split({ bounds, owners }: Ranges, sorted: readonly string[], most: number): Ranges {
  const next: { bounds: string[]; owners: (string | null)[] } = { bounds: [], owners: [] };
  const cut = (bound: string, from: number, to: number, owner: string | null): void => {
    const middle = to - from > most ? medianCut(sorted, from, to) : -1;
    if (middle < 0) {
      next.bounds.push(bound);
      next.owners.push(owner);
      return;
    }
    cut(bound, from, middle, owner);
    cut(sorted[middle]!, middle, to, owner);
  };
  const starts = [...bounds.map((bound) => lowerBound(sorted, bound)), sorted.length];
  for (const [i, bound] of bounds.entries()) cut(bound, starts[i]!, starts[i + 1]!, owners[i]!);
  return next;
}

/** Returns the first index of the median key in sorted[from … to), or of the next key, or -1 if all keys are equal. */
function medianCut(sorted: readonly string[], from: number, to: number): number {
  const median = sorted[(from + to) >>> 1]!;
  const start = lowerBound(sorted, median);
  if (start > from) return start;
  let next = start;
  while (next < to && sorted[next] === median) next += 1;
  return next < to ? next : -1;
}

/**
 * Merges neighbours with fewer than `least` keys in total, from left to right. The range with more keys determines the
 * owner.
 */
export function mergeSmallRanges({ bounds, owners }: Ranges, sorted: readonly string[], least: number): Ranges {
  const kept: { bound: string; owner: string | null; keys: number; most: number }[] = [];
  const starts = [...bounds.map((bound) => lowerBound(sorted, bound)), sorted.length];
  for (const [i, bound] of bounds.entries()) {
    const keys = starts[i + 1]! - starts[i]!;
    const last = kept.at(-1);
    if (last === undefined || last.keys + keys >= least) kept.push({ bound, owner: owners[i]!, keys, most: keys });
    else {
      if (keys > last.most) {
        last.owner = owners[i]!;
        last.most = keys;
      }
      last.keys += keys;
    }
  }
  return { bounds: kept.map(({ bound }) => bound), owners: kept.map(({ owner }) => owner) };
}

/** The first index whose key is not below the bound. */
function lowerBound(sorted: readonly string[], bound: string): number {
  return countWhile(sorted.length, (at) => sorted[at]! < bound);
}

/** Updates the previous ranges for the current keys by merging, splitting and reassigning them. */
export function rebalanceRanges(
  before: Ranges,
  keys: readonly string[],
  ids: readonly string[],
  most: number,
  least: number,
): Ranges {
  const sorted = keys.toSorted((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  const cut = keys.length === 0 ? before : split(mergeSmallRanges(before, sorted, Math.min(least, most)), sorted, most);
  return { bounds: cut.bounds, owners: rebalanced(cut.owners, ids) };
}

export const range: Scheme = {
  id: 'range',
  source: 'Bigtable, OSDI 2006, §5',
  shape: 'ranges',
  weights: false,
  leaves: 'any',
  onFailure: 'skip',
  settings: [
    { key: 'most', kind: 'number', value: 1000, min: 1, max: 1_000_000, unit: '' },
    { key: 'least', kind: 'number', value: 250, min: 0, max: 1_000_000, unit: '' },
  ],
  /** A failed member's keys go to the next members in the list. Without keys there is only one range. */
  build(members, settings, given) {
    const { bounds, owners } = rebalanceRanges(
      rangesBefore(given),
      given?.keys ?? [],
      members.map(({ id }) => id),
      settings['most'] as number,
      settings['least'] as number,
    );
    const indices = new Map(members.map(({ id }, index) => [id, index]));
    const at = Int32Array.from(owners, (id) => indices.get(id!)!);
    const walk = (key: string): Iterable<number> => inOrderFrom(at[rangeOf(bounds, key)]!, members.length);
    const placement: Placement = {
      scheme: range,
      members,
      settings,
      walk,
      assign: (keys, segments) =>
        Int32Array.from(keys, (key, i) => {
          const found = rangeOf(bounds, key);
          if (segments) segments[i] = found;
          const owner = at[found]!;
          return members[owner]!.up ? owner : firstUp(members, walk(key));
        }),
      lookup: (key) => steps(bounds, key, members, walk(key)),
      position: (key) => rangeOf(bounds, key),
      figure: { shape: 'ranges', bounds, owners: at },
      points: () => null,
      bytes: bounds.reduce((sum, bound) => sum + utf8(bound).length, 0) + bounds.length * indexBytes(members.length),
      probes: (keys) =>
        keys.length === 0 ? 0 : keys.reduce((sum, key) => sum + comparisons(bounds, key), 0) / keys.length,
    };
    return placement;
  },
};

function rangesBefore(given: RebalanceInput | undefined): Ranges {
  const before = given?.before;
  if (before == null || before.figure.shape !== 'ranges') return ONE_RANGE;
  const { bounds, owners } = before.figure;
  return { bounds, owners: Array.from(owners, (index) => before.members[index]!.id) };
}

function steps(
  bounds: readonly string[],
  key: string,
  members: readonly Member[],
  walk: Iterable<number>,
): readonly LookupStep[] {
  const compared: LookupStep[] = [];
  const found = rangeOf(bounds, key, (at) => {
    compared.push({ step: 'compare', with: { key, bound: bounds[at]!, before: key < bounds[at]! }, at });
  });
  return [
    ...compared,
    { step: 'range', with: { range: found, from: bounds[found]!, to: bounds[found + 1] ?? null }, at: found },
    ...lookupEnd(members, walk, () => found),
  ];
}

function comparisons(bounds: readonly string[], key: string): number {
  let count = 0;
  rangeOf(bounds, key, () => {
    count += 1;
  });
  return count;
}
