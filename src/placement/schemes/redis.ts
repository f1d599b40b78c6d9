/** Redis Cluster (its specification, "Key distribution model"): 16384 slots by CRC16, assigned by the administrator. */
import { crc16 } from '#placement/hashes/checksums.ts';
import type { Member, Placement, Scheme } from '#placement/placement.ts';
import { indexBytes, inOrderFrom, slotPlacement } from './slots.ts';

export const REDIS_SLOTS = 16384;

/**
 * Returns the part of a key that is hashed. A non-empty hash tag between the first { and the next } lets related keys
 * stay together.
 */
export function hashTag(key: string): string {
  const open = key.indexOf('{');
  const close = open < 0 ? -1 : key.indexOf('}', open + 1);
  return close > open + 1 ? key.slice(open + 1, close) : key;
}

export function redisSlot(key: string): number {
  return crc16(hashTag(key)) % REDIS_SLOTS;
}

/** Contiguous ranges as `redis-cli --cluster create` computes them, in single precision. */
function contiguous(count: number): Int32Array {
  const owners = new Int32Array(REDIS_SLOTS);
  const each = Math.fround(REDIS_SLOTS / count);
  let cursor = 0;
  let first = 0;
  for (let i = 0; i < count && first < REDIS_SLOTS; i += 1) {
    const last = i === count - 1 ? REDIS_SLOTS - 1 : Math.max(first, Math.round(Math.fround(cursor + each) - 1));
    owners.fill(i, first, last + 1);
    first = last + 1;
    cursor = Math.fround(cursor + each);
  }
  return owners;
}

/**
 * The slots after `redis-cli --cluster rebalance --cluster-use-empty-masters`, with a weight of 0 for masters that leave.
 * The master with the largest surplus gives its lowest slots to the one that lacks the most. Ties follow the order of
 * the members, which in a real cluster is the order in which redis-cli lists them.
 */
function rebalance({ figure, members: earlier }: Placement, members: readonly Member[]): Int32Array {
  if (figure.shape !== 'slots') return contiguous(members.length);
  const ids = new Set([...members, ...earlier].map(({ id }) => id));
  const indices = new Map([...ids].map((id, index) => [id, index]));
  const owners = figure.owners.map((owner) => indices.get(earlier[owner]!.id)!);
  if (ids.size === members.length && ids.size === earlier.length) return owners;

  const share = Math.floor(REDIS_SLOTS / members.length);
  const masters = [...ids].map((_, index) => ({
    index,
    slots: [] as number[],
    target: index < members.length ? share : 0,
  }));
  owners.forEach((owner, slot) => masters[owner]!.slots.push(slot));
  const surplus = ({ slots, target }: (typeof masters)[number]): number => slots.length - target;
  // The slots that rounding leaves over go in turn to the masters that have nothing to give.
  const takers = masters.slice(0, members.length).filter((master) => surplus(master) <= 0);
  for (let i = 0; i < REDIS_SLOTS % members.length; i += 1) takers[i % takers.length]!.target += 1;

  masters.sort((a, b) => surplus(a) - surplus(b));
  const released = masters.toReversed().flatMap((master) => master.slots.slice(0, Math.max(0, surplus(master))));
  for (const master of masters)
    for (const slot of released.splice(0, Math.max(0, -surplus(master)))) owners[slot] = master.index;
  return owners;
}

export const redis: Scheme = {
  id: 'redis',
  source: 'Redis Cluster specification',
  shape: 'slots',
  weights: false,
  leaves: 'any',
  onFailure: 'keep',
  singleCopy: true,
  settings: [],
  build(members, settings, given) {
    const count = members.length;
    const owners = given?.before == null ? contiguous(count) : rebalance(given.before, members);
    return slotPlacement({
      scheme: redis,
      members,
      settings,
      owners,
      slot: redisSlot,
      walk: (_, slot) => inOrderFrom(owners[slot]!, count),
      steps: (key, slot) => [
        ...(hashTag(key) === key ? [] : [{ step: 'tag', with: { key, tag: hashTag(key) }, at: null }]),
        { step: 'hash', with: { key: hashTag(key), hash: 'crc16', value: String(crc16(hashTag(key))) }, at: null },
        { step: 'modulo', with: { count: REDIS_SLOTS, slot }, at: slot },
        { step: 'table', with: { slot, member: members[owners[slot]!]!.id }, at: slot },
      ],
      bytes: REDIS_SLOTS * indexBytes(count),
    });
  },
};
