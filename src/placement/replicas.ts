/** Chooses where a key's copies go, by following the placement's walk and avoiding shared failure domains. */
import type { Placement } from './placement.ts';

/** Returns an owner's failure domain, or null if it is unknown. */
export type DomainOf<O> = (owner: O) => string | null;

/**
 * Picks the first `count` owners of a walk from different failure domains, like Cassandra's NetworkTopologyStrategy
 * within one data centre. If there are fewer domains than copies, the skipped owners follow in walk order. With several
 * levels (zones, then racks), the next level applies to the skipped owners once the first is exhausted.
 */
export function spread<O>(walk: Iterable<O>, count: number, ...domains: readonly DomainOf<O>[]): readonly O[] {
  const [domainOf, ...rest] = domains;
  const chosen: O[] = [];
  if (count <= 0) return chosen;
  const passed: O[] = [];
  const seen = new Set<string>();
  for (const owner of walk) {
    const domain = domainOf === undefined ? null : domainOf(owner);
    if (domain !== null && seen.has(domain)) {
      passed.push(owner);
      continue;
    }
    if (domain !== null) seen.add(domain);
    chosen.push(owner);
    if (chosen.length === count) return chosen;
  }
  return [...chosen, ...beside(chosen, passed, count - chosen.length, rest)];
}

/** Picks more copies from the skipped owners, avoiding the finer domains that the chosen ones already occupy. */
function beside<O>(
  chosen: readonly O[],
  passed: readonly O[],
  count: number,
  [domainOf, ...rest]: readonly DomainOf<O>[],
): readonly O[] {
  if (domainOf === undefined) return passed.slice(0, count);
  const taken = new Set(chosen.map(domainOf));
  const fresh = passed.filter((owner) => domainOf(owner) === null || !taken.has(domainOf(owner)));
  const more = spread(fresh, count, domainOf, ...rest);
  const left = passed.filter((owner) => !more.includes(owner));
  return [...more, ...beside([...chosen, ...more], left, count - more.length, rest)];
}

/** How copies are kept apart: by rack, by zone and then rack, or by HDFS's rule. */
export type ReplicaSeparation = 'nothing' | 'rack' | 'zone' | 'hdfs';

interface ReplicaChooser {
  /** The number of copies per key. */
  readonly width: number;
  /** Returns a key's replicas, which include failed members if the scheme keeps them. */
  readonly choose: (key: string) => readonly number[];
}

/** Prepares to choose up to `count` replicas for many keys. Rack names are local to their zone. */
export function createReplicaChooser(placement: Placement, count: number, apart: ReplicaSeparation): ReplicaChooser {
  const { members, scheme } = placement;
  const locations = members.map(({ zone, rack }) => `${zone}/${rack}`);
  const rack = (index: number) => (members[index]!.rack === '' ? null : locations[index]!);
  const zone = (index: number) => (members[index]!.zone === '' ? rack(index) : members[index]!.zone);
  const isEligible = (index: number): boolean => scheme.onFailure === 'keep' || members[index]!.up;
  const eligible = [...members.keys()].filter(isEligible);
  const width = scheme.singleCopy ? 1 : Math.max(1, Math.min(count, eligible.length));

  /** No rule needs more than `width` members of one rack, so a walk can end once it has found `limit` such members. */
  function* candidates(walk: Iterable<number>, limit: number): Generator<number> {
    const seen = new Map<string, number>();
    let found = 0;
    for (const index of walk) {
      const earlier = seen.get(locations[index]!) ?? 0;
      if (!isEligible(index) || earlier === width) continue;
      seen.set(locations[index]!, earlier + 1);
      yield index;
      found += 1;
      if (found === limit) return;
    }
  }
  const limit = [...candidates(eligible, Infinity)].length;
  const choose = (key: string): readonly number[] => {
    const walk = placement.walk(key);
    if (apart === 'nothing') return spread(eligible.length === members.length ? walk : candidates(walk, limit), width);
    if (apart === 'hdfs') return hdfsCopies(candidates(walk, limit), width, (index) => rack(index) ?? '');
    return spread(candidates(walk, limit), width, ...(apart === 'zone' ? [zone, rack] : [rack]));
  };
  return { width, choose };
}

/** Returns the running members that store one of the first `count` copies of a key. */
export function replicasOf(
  placement: Placement,
  key: string,
  count: number,
  apart: ReplicaSeparation,
): readonly number[] {
  const { choose } = createReplicaChooser(placement, count, apart);
  return choose(key).filter((index) => placement.members[index]!.up);
}

/**
 * HDFS's default rule (BlockPlacementPolicyDefault). The first copy goes to the start of the walk (the writer's node),
 * the second to another rack, and the third to the second's rack. Further copies go anywhere, with at most (count - 1)
 * / racks + 2 per rack and never all on one. HDFS breaks ties randomly, and we use the walk's order. Owners with an
 * unknown rack count as one rack.
 */
export function hdfsCopies<O>(walk: Iterable<O>, count: number, rackOf: (owner: O) => string): readonly O[] {
  const all = [...walk];
  const racks = new Set(all.map(rackOf)).size;
  const total = Math.min(count, all.length);
  const bound = racks <= 1 ? total : Math.floor((total - 1) / racks) + 2;
  const most = racks > 1 && bound === total ? bound - 1 : bound;
  const chosen: O[] = [];
  const onRack = (rack: string) => chosen.filter((owner) => rackOf(owner) === rack).length;
  const free = (owner: O) => !chosen.includes(owner) && onRack(rackOf(owner)) < most;
  const wanted: readonly ((owner: O) => boolean)[] = [
    () => true,
    (owner) => onRack(rackOf(owner)) === 0,
    (owner) => chosen.length < 2 || rackOf(owner) === rackOf(chosen[1]!),
  ];
  while (chosen.length < total) {
    const next = all.find((owner) => free(owner) && (wanted[chosen.length] ?? (() => true))(owner)) ?? all.find(free);
    if (next === undefined) return chosen;
    chosen.push(next);
  }
  return chosen;
}
