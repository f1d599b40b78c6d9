/** Group membership and key placement, which any node can compute from the scenario and a configuration. */
import type { Env, NodeId } from '#model/protocol.ts';
import type { SettingNames } from '#model/setting-names.ts';
import { crc16 } from '#placement/hashes/checksums.ts';
import { murmur3x32 } from '#placement/hashes/murmur3.ts';
import { rebalanced } from '#placement/balance.ts';
import { ringOf, successor } from '#placement/schemes/ring.ts';
import { settingErrors } from '#protocols/shared/kit/node/setting-error.ts';
import type { Operation } from '#protocols/shared/transactions/node/operations.ts';
import { booleanSetting, numberSetting } from './settings.ts';
import type { Config, GroupId, PlacementKind, ShardId } from './state.ts';

export const CONTROLLER: GroupId = 'g0';

/** What decides the groups and their members. */
export type Membership = Pick<Env, 'servers' | 'config'>;

/** Errors in settings. Their text is defined in the strings file. */
export interface SettingProblems {
  tooFewServers(needed: number, servers: number, names: SettingNames): string;
}

const problem = settingErrors<SettingProblems>();

/**
 * The lab colours by epoch, and here the epoch is the group. Terms of different groups are not comparable, and a
 * message's group is more informative than its term. The controller's colour comes after the others.
 */
export function colourOf(group: GroupId): number {
  return group === CONTROLLER ? CONTROLLERS : Number(group.slice(1));
}

const CONTROLLERS = 5;

/** The inverse of `colourOf`: the number in the group's name. */
export function numberIn(colour: number): number {
  return colour === CONTROLLERS ? 0 : colour;
}

/** The groups that can hold shards: `g1`, `g2` and so on. */
export function dataGroups(env: Membership): readonly GroupId[] {
  return Array.from({ length: numberSetting(env, 'groups') }, (_, i) => `g${i + 1}`);
}

/** All groups, the controller first. */
export function allGroups(env: Membership): readonly GroupId[] {
  return [CONTROLLER, ...dataGroups(env)];
}

/**
 * The servers of a group. Without `ownServers`, each group starts two servers after the previous one, so groups overlap
 * and the load is spread.
 */
export function membersOf(env: Membership, group: GroupId): readonly NodeId[] {
  if (booleanSetting(env, 'ownServers')) return ownMembersOf(env, group);
  const { servers } = env;
  const replicas = Math.min(numberSetting(env, 'replicas'), servers.length);
  const step = replicas === 1 ? 1 : 2;
  const place = Number(group.slice(1)) * step;
  const start = place + Math.floor(place / servers.length);
  return Array.from({ length: replicas }, (_, i) => servers[(start + i) % servers.length]!);
}

/** The data groups are equal in size and take the last servers. The controller keeps the rest, which is at least one. */
function ownMembersOf(env: Membership, group: GroupId): readonly NodeId[] {
  const { servers } = env;
  const groups = numberSetting(env, 'groups');
  if (servers.length <= groups) throw problem('tooFewServers', groups + 1, servers.length);
  const size = Math.min(numberSetting(env, 'replicas'), Math.floor((servers.length - 1) / groups));
  const end = servers.length - (groups - Number(group.slice(1))) * size;
  return servers.slice(group === CONTROLLER ? 0 : end - size, end);
}

/** The server of a group to try after this one. */
export function nextOf(env: Env, group: GroupId, node: NodeId): NodeId {
  const members = membersOf(env, group);
  return members[(members.indexOf(node) + 1) % members.length]!;
}

/** The groups of which this server is a member. */
export function groupsOf(env: Env, node: NodeId): readonly GroupId[] {
  return allGroups(env).filter((group) => membersOf(env, group).includes(node));
}

/** The initial configuration, in which the groups that have joined at the start share the shards. */
export function firstConfig(env: Env): Config {
  const placement = env.config['placement'] as PlacementKind;
  const owners = Array.from({ length: numberSetting(env, 'shards') }, () => null);
  const joined = dataGroups(env).slice(0, numberSetting(env, 'joined'));
  const groups = Object.fromEntries(joined.map((group) => [group, membersOf(env, group)]));
  // Ranges start at evenly spaced points of the alphabet.
  const even = owners.map((_, shard) => ({ shard, from: shard === 0 ? '' : letters(shard / owners.length) }));
  const ranges = placement === 'range' ? even : null;
  const config: Config = { num: 0, placement, groups, owners, ranges, by: '', change: null };
  return { ...config, owners: rebalancedOwners(env, config, joined) };
}

/** The key of up to two letters at the given fraction of the alphabet. */
function letters(share: number): string {
  const place = Math.floor(share * 26 * 26);
  const second = place % 26;
  return String.fromCharCode(97 + Math.floor(place / 26)) + (second === 0 ? '' : String.fromCharCode(97 + second));
}

/** Assigns the shards to these groups according to the placement, with as few moves as it allows. */
export function rebalancedOwners(env: Env, config: Config, groups: readonly GroupId[]): Config['owners'] {
  const { owners, placement } = config;
  if (placement === 'ring') return owners.map((_, shard) => onRing(env, groups, shard / owners.length));
  const live = liveShards(config);
  const had = live.map((shard) => owners[shard]!);
  const shared = rebalanced(had, groups);
  return owners.map((_, shard) => shared[live.indexOf(shard)] ?? null);
}

/** The shards that exist. With range placement, merged shards are excluded. */
export function liveShards({ owners, ranges }: Pick<Config, 'owners' | 'ranges'>): readonly ShardId[] {
  return ranges === null ? owners.map((_, shard) => shard) : ranges.map(({ shard }) => shard);
}

/** The group whose virtual node comes first at or after the given fraction of the ring (Dynamo §6.2, strategy 3). */
function onRing(env: Env, groups: readonly GroupId[], share: number): GroupId | null {
  const points = groups.flatMap((group) =>
    Array.from({ length: numberSetting(env, 'points') }, (_, i) => [murmur3x32(`${group}-${i}`), group] as const),
  );
  const ring = ringOf(points);
  const at = successor(ring, Math.floor(share * TURN));
  return at < 0 ? null : ring.owners[at]!;
}

const TURN = 2 ** 32;

/**
 * Finds a key's shard. `slots` uses Redis Cluster's hash modulo the number of shards, `ring` the arc that contains the
 * key, and `range` the last range that starts at or before it.
 */
export function shardOf({ placement, owners, ranges }: Config, key: string): ShardId {
  if (placement === 'slots') return crc16(key) % owners.length;
  if (placement === 'ring') return Math.floor(ringPosition(key) * owners.length);
  let found = ranges![0]!.shard;
  for (const { shard, from } of ranges!) if (from <= key) found = shard;
  return found;
}

/** A key's position on the ring, in [0, 1). */
export function ringPosition(key: string): number {
  return murmur3x32(key) / TURN;
}

/** Returns null if no group owns the key. */
export function ownerOf(config: Config, key: string): GroupId | null {
  return config.owners[shardOf(config, key)] ?? null;
}

/** The groups in a transaction, starting with the first key's group, which coordinates. Null if a key has no owner. */
export function groupsFor(config: Config, ops: readonly Operation[]): readonly GroupId[] | null {
  const groups = ops.map(({ key }) => ownerOf(config, key));
  return groups.includes(null) ? null : [...new Set(groups as GroupId[])];
}
