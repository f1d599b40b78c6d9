/**
 * Maglev hashing (Eisenbud et al., "Maglev: a fast and reliable software network load balancer", NSDI 2016, §3.4). Each
 * member has its own permutation of the table's slots, and the members take turns claiming their next free one.
 */
import { HASHES, type Hash } from '#placement/hashes/hashes.ts';
import { xxh64Into } from '#placement/hashes/xxh64.ts';
import type { Words } from '#placement/hashes/words64.ts';
import {
  PlacementError,
  type LookupStep,
  type Member,
  type Placement,
  type Scheme,
  type Settings,
} from '#placement/placement.ts';
import { hashOf, hashSetting } from './karger.ts';
import { eachOnce, hashModulo, hashStep, indexBytes, modulo, slotPlacement } from './slots.ts';

/** A member's permutation is (offset + j · skip) mod M for j = 0, 1, … */
export interface Preference {
  readonly offset: number;
  /** 1 to M - 1. */
  readonly skip: number;
}

/**
 * Builds the lookup table (the paper's pseudocode 1), in which slot i belongs to member table[i]. `size` is prime, so
 * that every permutation covers all slots. `sits` says whether a member skips its turn in a round, counted from 1.
 */
export function maglevTable(
  preferences: readonly Preference[],
  size: number,
  sits: (member: number, round: number) => boolean = () => false,
): Int32Array {
  const table = new Int32Array(size).fill(-1);
  const next = preferences.map(({ offset }) => offset % size);
  let filled = 0;
  for (let round = 1; filled < size && preferences.length > 0; round += 1) {
    for (let i = 0; i < preferences.length && filled < size; i += 1) {
      if (sits(i, round)) continue;
      const { skip } = preferences[i]!;
      let slot = next[i]!;
      while (table[slot]! >= 0) slot = (slot + skip) % size;
      table[slot] = i;
      next[i] = (slot + skip) % size;
      filled += 1;
    }
  }
  return table;
}

export function isPrime(number: number): boolean {
  if (number < 2 || (number > 2 && number % 2 === 0)) return false;
  for (let divisor = 3; divisor * divisor <= number; divisor += 2) if (number % divisor === 0) return false;
  return true;
}

const sizeSetting = { key: 'size', kind: 'number', value: 65537, min: 2, max: 5_000_011, unit: '' } as const;

function sizeOf(settings: Settings): number {
  const size = settings['size'] as number;
  if (!isPrime(size)) throw new PlacementError('not-prime', { size });
  return size;
}

/** A placement that looks up a key's hash in the table. Further copies follow `rehash`, or else the table. */
function tabled(
  scheme: Scheme,
  members: readonly Member[],
  settings: Settings,
  owners: Int32Array,
  hash: Hash,
  rehash?: (key: string) => Iterable<number>,
): Placement {
  const size = owners.length;
  return slotPlacement({
    scheme,
    members,
    settings,
    owners,
    slot: (key) => hashModulo(hash, key, size),
    walksByKey: rehash !== undefined,
    walk: (key, slot) => eachOnce(rehash?.(key) ?? along(owners, slot), members.length),
    steps: (key, slot): readonly LookupStep[] => [
      hashStep(hash, key),
      { step: 'modulo', with: { count: size, slot }, at: slot },
      { step: 'table', with: { slot, member: members[owners[slot]!]!.id }, at: slot },
    ],
    bytes: size * indexBytes(members.length),
  });
}

/** The owners of the slots from `slot` onwards, wrapping around. */
function* along(owners: Int32Array, slot: number): Generator<number> {
  for (let i = 0; i < owners.length; i += 1) yield owners[(slot + i) % owners.length]!;
}

export const maglev: Scheme = {
  id: 'maglev',
  source: 'Eisenbud et al., NSDI 2016, §3.4',
  shape: 'slots',
  weights: false,
  leaves: 'any',
  onFailure: 'rebuild',
  settings: [
    hashSetting,
    { key: 'skip', kind: 'choice', value: 'murmur3-128', options: [...HASHES.keys()] },
    sizeSetting,
  ],
  build(members, settings) {
    const size = sizeOf(settings);
    const hash = hashOf(settings);
    const skip = HASHES.get(settings['skip'] as string)!;
    const owners = maglevTable(
      members.map(({ id }) => ({ offset: hashModulo(hash, id, size), skip: hashModulo(skip, id, size - 1) + 1 })),
      size,
    );
    return tabled(maglev, members, settings, owners, hash);
  },
};

const place: Words = new Int32Array(2);

function seeded(text: string, seed: number, count: number): number {
  xxh64Into(place, text, seed);
  return modulo(place[0]!, place[1]!, count);
}

export function envoyPreference(host: string, size: number): Preference {
  return { offset: seeded(host, 0, size), skip: seeded(host, 1, size - 1) + 1 };
}

export const maglevEnvoy: Scheme = {
  id: 'maglev-envoy',
  source: 'Envoy: maglev_lb.cc',
  shape: 'slots',
  weights: true,
  leaves: 'any',
  onFailure: 'rebuild',
  settings: [sizeSetting],
  build(members, settings) {
    const size = sizeOf(settings);
    const sum = members.reduce((total, { weight }) => total + weight, 0);
    // Envoy sorts the hosts by address, as text, so that the table does not depend on their order.
    const order = [...members.keys()].sort((a, b) => (members[a]!.id < members[b]!.id ? -1 : 1));
    const hosts = order.map((index) => members[index]!);
    const weights = Float64Array.from(hosts, ({ weight }) => weight / sum);
    const most = weights.reduce((largest, weight) => Math.max(largest, weight), 0);
    const owed = new Float64Array(members.length);
    // The heaviest member takes every turn, and one with a third of that weight takes every third turn.
    const sits = (member: number, round: number): boolean => {
      if (round * weights[member]! < owed[member]!) return true;
      owed[member]! += most;
      return false;
    };
    const owners = maglevTable(
      hosts.map(({ id }) => envoyPreference(id, size)),
      size,
      sits,
    ).map((host) => order[host]!);
    return tabled(maglevEnvoy, members, settings, owners, HASHES.get('xxh64')!, (key) =>
      attempts(key, owners, members.length),
    );
  },
};

/** Envoy's rule for retries: at attempt a, the hash is XORed with 2^64 − a and looked up again. */
function* attempts(key: string, owners: Int32Array, count: number): Generator<number> {
  const hash: Words = new Int32Array(2);
  xxh64Into(hash, key, 0);
  yield owners[modulo(hash[0]!, hash[1]!, owners.length)]!;
  for (let attempt = 1; attempt < 16 * count; attempt += 1)
    yield owners[modulo(~hash[0]!, hash[1]! ^ -attempt, owners.length)]!;
}
