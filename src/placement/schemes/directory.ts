/**
 * Keys are hashed into shards, and a table records the owner of each shard (like MongoDB's config servers or
 * Couchbase's vBucket map). The table can follow the load, by moving shards from the most to the least loaded member
 * for as long as that helps enough.
 */
import type { RebalanceInput, Member, Placement, Scheme } from '#placement/placement.ts';
import { hashOf, hashSetting } from './karger.ts';
import { hashModulo, hashStep, indexBytes, inOrderFrom, slotPlacement } from './slots.ts';

/** A shard that moves to another member. */
export interface ShardMove {
  readonly shard: number;
  /** The previous owner, which may have left. */
  readonly from: string;
  readonly to: string;
  readonly load: number;
}

/** The parts of a member that rebalancing uses. */
type Taker = Pick<Member, 'id' | 'weight'>;

/** A directory's placement also lists the shard moves that produced it. */
export interface DirectoryPlacement extends Placement {
  readonly moves: readonly ShardMove[];
  /** The number of requests per shard in the given keys. */
  readonly loads: Float64Array;
}

/** Shard i belongs to members[owners[i]]. */
export interface Directory {
  readonly owners: Int32Array;
  readonly moves: readonly ShardMove[];
}

/**
 * The initial assignment, before loads are known. Each shard in turn goes to the member with the least load for its
 * weight.
 */
export function dealShards(shards: number, members: readonly Taker[]): readonly string[] {
  const counts = new Float64Array(members.length);
  return Array.from({ length: shards }, () => {
    const to = lightest(counts, members, 1);
    counts[to]! += 1;
    return members[to]!.id;
  });
}

/**
 * Rebalances an existing table. Shards of departed members go to whichever member would then be least loaded. After
 * that, while the highest and lowest load per weight differ by more than `threshold` times the mean, the hottest shard
 * that reduces the higher load moves between those two members. There are at most `limit` moves. The loop also ends
 * without a limit, because a move changes no other load.
 */
export function balancedDirectory(
  owners: readonly string[],
  loads: ArrayLike<number>,
  members: readonly Taker[],
  threshold: number,
  limit: number,
): Directory {
  const indices = new Map(members.map(({ id }, index) => [id, index]));
  const table = Int32Array.from(owners, (id) => indices.get(id) ?? -1);
  const load = new Float64Array(members.length);
  table.forEach((owner, shard) => {
    if (owner >= 0) load[owner]! += loads[shard]!;
  });
  const moves: ShardMove[] = [];
  const move = (shard: number, to: number): void => {
    const from = table[shard]!;
    if (from >= 0) load[from]! -= loads[shard]!;
    load[to]! += loads[shard]!;
    table[shard] = to;
    moves.push({
      shard,
      from: from < 0 ? owners[shard]! : members[from]!.id,
      to: members[to]!.id,
      load: loads[shard]!,
    });
  };
  table.forEach((owner, shard) => {
    if (owner < 0) move(shard, lightest(load, members, loads[shard]!));
  });
  const total = load.reduce((sum, one) => sum + one, 0);
  const apart = (threshold * total) / members.reduce((sum, { weight }) => sum + weight, 0);
  for (let made = 0; made < limit; made += 1) {
    const from = heaviest(load, members);
    const to = lightest(load, members, 0);
    const gap = load[from]! / members[from]!.weight - load[to]! / members[to]!.weight;
    const shard = gap > apart ? hottest(table, loads, from, room(load, members, from, to)) : -1;
    if (shard < 0) break;
    move(shard, to);
  }
  return { owners: table, moves };
}

/** The load at which a move stops helping, because the target would become as loaded as the source was. */
function room(load: Float64Array, members: readonly Taker[], from: number, to: number): number {
  return (load[from]! / members[from]!.weight) * members[to]!.weight - load[to]!;
}

/** Returns the member's hottest shard with a load above 0 and under `below`, or -1. */
function hottest(table: Int32Array, loads: ArrayLike<number>, owner: number, below: number): number {
  let best = -1;
  for (let shard = 0; shard < table.length; shard += 1) {
    if (table[shard] === owner && loads[shard]! < below && loads[shard]! > (best < 0 ? 0 : loads[best]!)) best = shard;
  }
  return best;
}

function heaviest(load: Float64Array, members: readonly Taker[]): number {
  let best = 0;
  for (let i = 1; i < load.length; i += 1)
    if (load[i]! / members[i]!.weight > load[best]! / members[best]!.weight) best = i;
  return best;
}

/** Returns the member that would be least loaded after taking `more`. */
function lightest(load: Float64Array, members: readonly Taker[], more: number): number {
  let best = 0;
  for (let i = 1; i < load.length; i += 1)
    if ((load[i]! + more) / members[i]!.weight < (load[best]! + more) / members[best]!.weight) best = i;
  return best;
}

export const directory: Scheme & { build(...given: Parameters<Scheme['build']>): DirectoryPlacement } = {
  id: 'directory',
  source: 'MongoDB: balancer; Couchbase: vBucket map',
  shape: 'slots',
  weights: true,
  leaves: 'any',
  onFailure: 'skip',
  settings: [
    hashSetting,
    { key: 'shards', kind: 'number', value: 256, min: 1, max: 16384, unit: '' },
    { key: 'threshold', kind: 'number', value: 5, min: 0, max: 1000, unit: '%' },
    { key: 'moves', kind: 'number', value: 1000, min: 0, max: 100_000, unit: '' },
  ],
  /** A failed member's keys go to the next members in the list. Without keys, all shards count as equally loaded. */
  build(members, settings, given) {
    const hash = hashOf(settings);
    const shards = settings['shards'] as number;
    const shardOf = (key: string): number => hashModulo(hash, key, shards);
    const loads = new Float64Array(shards);
    for (const key of given?.keys ?? []) loads[shardOf(key)]! += 1;
    const counted = given === undefined || given.keys.length === 0 ? loads.map(() => 1) : loads;
    const { owners, moves } = balancedDirectory(
      tableBefore(given, shards) ?? dealShards(shards, members),
      counted,
      members,
      (settings['threshold'] as number) / 100,
      settings['moves'] as number,
    );
    const placement = slotPlacement({
      scheme: directory,
      members,
      settings,
      owners,
      slot: shardOf,
      walk: (_, shard) => inOrderFrom(owners[shard]!, members.length),
      steps: (key, slot) => [
        hashStep(hash, key),
        { step: 'modulo', with: { count: shards, slot }, at: slot },
        { step: 'table', with: { slot, member: members[owners[slot]!]!.id }, at: slot },
      ],
      bytes: shards * indexBytes(members.length),
    });
    return { ...placement, moves, loads };
  },
};

/** The previous owner of each shard, or null if there was no table of this size. */
function tableBefore(given: RebalanceInput | undefined, shards: number): readonly string[] | null {
  const before = given?.before;
  if (before == null || before.figure.shape !== 'slots' || before.figure.owners.length !== shards) return null;
  return Array.from(before.figure.owners, (index) => before.members[index]!.id);
}
