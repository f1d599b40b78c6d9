/** The measures for comparing placements: balance, keys moved by a change, memory and lookup cost. */
import type { Member, Placement } from './placement.ts';

/** The owner of each key, as an index into the members, or -1 for no owner. */
export interface Assigned {
  readonly members: readonly Member[];
  readonly owners: Int32Array;
}

/** How evenly the load is spread over the members that are up, relative to their weights. */
export interface Balance {
  /** The number of keys or requests per member. */
  readonly loads: Float64Array;
  /** The load that each member's weight calls for, or 0 if it is down. */
  readonly targets: Float64Array;
  /** The largest ratio of load to target. It is 1 for an even or empty placement. */
  readonly maxOverMean: number;
  /** Root mean square of (load / target − 1): the coefficient of variation where weights are equal. */
  readonly cv: number;
  /** Mean over maximum, as defined in Dynamo §6.2. It is 1 for an even placement. */
  readonly efficiency: number;
}

/** `asked` is the number of requests per key, and defaults to one each. */
export function balanceOf({ members, owners }: Assigned, asked?: ArrayLike<number>): Balance {
  const loads = new Float64Array(members.length);
  for (let key = 0; key < owners.length; key += 1) if (owners[key]! >= 0) loads[owners[key]!]! += asked?.[key] ?? 1;
  const total = loads.reduce((sum, load, i) => sum + (members[i]!.up ? load : 0), 0);
  const targets = targetShares(members).map((share) => share * total);
  const relative = [...loads].flatMap((load, i) => (targets[i]! > 0 ? [load / targets[i]!] : []));
  if (relative.length === 0) return { loads, targets, maxOverMean: 1, cv: 0, efficiency: 1 };
  const maxOverMean = relative.reduce((most, one) => Math.max(most, one));
  const cv = Math.sqrt(relative.reduce((sum, one) => sum + (one - 1) ** 2, 0) / relative.length);
  return { loads, targets, maxOverMean, cv, efficiency: 1 / maxOverMean };
}

/** Each member's fair share of the load according to its weight, or 0 if it is down. */
export function targetShares(members: readonly Member[]): Float64Array {
  const total = members.reduce((sum, { weight, up }) => sum + (up ? weight : 0), 0);
  return Float64Array.from(members, ({ weight, up }) => (up && total > 0 ? weight / total : 0));
}

/** The keys that move when the members change. */
export interface Disruption {
  readonly keys: number;
  readonly moved: number;
  /** `moved` divided by `keys`, or 0 if there are no keys. */
  readonly share: number;
  /**
   * The fraction that must move on average if all loads match the weights exactly, before and after. Uneven loads can
   * need fewer moves; see `leastBetween`.
   */
  readonly least: number;
  /** How many of the moved keys left a member that is still serving. */
  readonly fromSurvivors: number;
  /** The moves by source and target, largest first. Null means no owner. */
  readonly pairs: readonly { readonly from: string | null; readonly to: string | null; readonly keys: number }[];
}

export function disruptionOf(before: Assigned, after: Assigned): Disruption {
  const keys = before.owners.length;
  const serving = new Set(after.members.filter(({ up }) => up).map(({ id }) => id));
  const counts = new Map<number, number>();
  const width = after.members.length + 1;
  const moved = movedKeys(before, after);
  for (const key of moved) {
    const pair = (before.owners[key]! + 1) * width + after.owners[key]! + 1;
    counts.set(pair, (counts.get(pair) ?? 0) + 1);
  }
  const pairs = [...counts]
    .sort(([a, x], [b, y]) => y - x || a - b)
    .map(([pair, count]) => ({
      from: before.members[Math.floor(pair / width) - 1]?.id ?? null,
      to: after.members[(pair % width) - 1]?.id ?? null,
      keys: count,
    }));
  return {
    keys,
    moved: moved.length,
    share: keys === 0 ? 0 : moved.length / keys,
    least: leastMoved(before.members, after.members),
    fromSurvivors: pairs.reduce(
      (sum, { from, keys: count }) => sum + (from !== null && serving.has(from) ? count : 0),
      0,
    ),
    pairs,
  };
}

/** The indices of the keys whose owner changed, in ascending order. */
export function movedKeys(before: Assigned, after: Assigned): Int32Array {
  const same = matchMembers(before.members, after.members);
  const moved: number[] = [];
  for (let key = 0; key < before.owners.length; key += 1) {
    const owner = before.owners[key]!;
    if (after.owners[key] !== (owner < 0 ? -1 : same[owner]!)) moved.push(key);
  }
  return new Int32Array(moved);
}

/** Each member's index among `others`. It is -2 if it is not there, because -1 means no owner. */
export function matchMembers(members: readonly Member[], others: readonly Member[]): readonly number[] {
  const indices = new Map(others.map(({ id }, index) => [id, index]));
  return members.map(({ id }) => indices.get(id) ?? -2);
}

/**
 * The fewest keys that any placement must move to reach the new loads. It is the sum of all increases, counting unowned
 * keys as one more member.
 */
export function leastBetween(before: Assigned, after: Assigned): number {
  const had = countsByName(before);
  let least = 0;
  for (const [id, has] of countsByName(after)) least += Math.max(0, has - (had.get(id) ?? 0));
  return least;
}

/** Keys without an owner are counted under null. */
function countsByName({ members, owners }: Assigned): ReadonlyMap<string | null, number> {
  const { loads } = balanceOf({ members, owners });
  const unowned = loads.reduce((rest, load) => rest - load, owners.length);
  return new Map<string | null, number>([[null, unowned], ...members.map(({ id }, i) => [id, loads[i]!] as const)]);
}

/**
 * The fraction of keys that must move between two sets of members, which is the sum of the increases in their fair
 * shares.
 */
export function leastMoved(before: readonly Member[], after: readonly Member[]): number {
  const had = new Map(before.map(({ id }, i) => [id, i]));
  const shares = targetShares(before);
  return targetShares(after).reduce(
    (sum, share, i) => sum + Math.max(0, share - (shares[had.get(after[i]!.id) ?? -1] ?? 0)),
    0,
  );
}

/** The four numbers of every scheme, as the command line prints them. */
export interface Measures extends Pick<Balance, 'maxOverMean' | 'cv' | 'efficiency'> {
  /** The memory needed in bytes, excluding names. */
  readonly memory: number;
  /** The mean cost of a lookup, in table reads, comparisons or hashes of members. */
  readonly probes: number;
}

export function measuresOf(placement: Placement, keys: readonly string[], owners: Int32Array): Measures {
  const { maxOverMean, cv, efficiency } = balanceOf({ members: placement.members, owners });
  return { maxOverMean, cv, efficiency, memory: placement.bytes, probes: placement.probes(keys) };
}
