/**
 * Jump consistent hash (Lamping and Veach, "A fast, minimal memory, consistent hash algorithm", arXiv:1406.2294).
 * Buckets are numbered, nothing is stored, and only the last bucket can leave.
 */
import { fmix32 } from '#base/prng.ts';
import { multiply, type Words } from '#placement/hashes/words64.ts';
import {
  PlacementError,
  type LookupStep,
  type Member,
  type Placement,
  type Scheme,
  type Settings,
} from '#placement/placement.ts';
import { hashOf, hashSetting } from './karger.ts';
import { eachOnce, hashStep, slotPlacement } from './slots.ts';

/** The generator's 64-bit state. */
const state: Words = new Int32Array(2);
const FACTOR = [0x27bb2ee6, 0x87b0b0fd] as const; // 2862933555777941757

/**
 * Returns the bucket of an unsigned 64-bit key, given in halves. If `path` is given, it receives every bucket that the
 * key jumps to. Those are its buckets in smaller clusters, and the last is the result.
 */
export function jumpBucket(high: number, low: number, buckets: number, path: number[] | null = null): number {
  state[0] = high;
  state[1] = low;
  let bucket = -1;
  let next = 0;
  while (next < buckets) {
    bucket = next;
    path?.push(bucket);
    multiply(state, 0, ...FACTOR);
    state[1] = state[1]! + 1; // the product's lowest bits
    if (state[1] === 0) state[0] = state[0]! + 1;
    next = Math.floor((bucket + 1) * (0x8000_0000 / ((state[0]! >>> 1) + 1)));
  }
  return bucket;
}

const KEY: Words = new Int32Array(2);

/** Returns the key as a number, as in the paper, or null if it is to be hashed. */
function numberOf({ keys }: Settings, key: string): bigint | null {
  if (keys === 'hashed') return null;
  const number = /^\d{1,20}$/.test(key) ? BigInt(key) : -1n;
  if (number >= 0n && number < 1n << 64n) return number;
  if (keys === 'numbers') throw new PlacementError('not-a-number', { key });
  return null;
}

/** Writes the key's number or its hash to KEY. */
function keyInto(settings: Settings, key: string): void {
  const number = numberOf(settings, key);
  if (number === null) return hashOf(settings).place(key, KEY);
  KEY[0] = Number(number >> 32n) | 0;
  KEY[1] = Number(number & 0xffff_ffffn) | 0;
}

/**
 * The paper has no fallback for a failed bucket. We rehash the key repeatedly, which spreads that bucket's load over
 * all the others. Any buckets that never come up follow in order.
 */
function* again(high: number, low: number, count: number): Generator<number> {
  yield jumpBucket(high, low, count);
  for (let attempt = 1; attempt < 16 * count; attempt += 1)
    yield jumpBucket(fmix32(high ^ attempt), fmix32(low + attempt), count);
}

export const jump: Scheme = {
  id: 'jump',
  source: 'Lamping & Veach, arXiv:1406.2294',
  shape: 'slots',
  weights: false,
  leaves: 'last',
  onFailure: 'skip',
  settings: [hashSetting, { key: 'keys', kind: 'choice', value: 'auto', options: ['auto', 'hashed', 'numbers'] }],
  build(members, settings): Placement {
    const count = members.length;
    const slot = (key: string): number => {
      keyInto(settings, key);
      return jumpBucket(KEY[0]!, KEY[1]!, count);
    };
    const jumps = (key: string): readonly number[] => {
      const path: number[] = [];
      keyInto(settings, key);
      jumpBucket(KEY[0]!, KEY[1]!, count, path);
      return path;
    };
    return slotPlacement({
      scheme: jump,
      members,
      settings,
      owners: Int32Array.from(members.keys()),
      slot,
      bytes: 0,
      walksByKey: true,
      walk: (key) => {
        keyInto(settings, key);
        return eachOnce(again(KEY[0]!, KEY[1]!, count), count);
      },
      steps: (key) => [
        start(settings, key),
        ...jumps(key).map((bucket, i, path) => jumped(bucket, path[i - 1] ?? null, members)),
      ],
      probes: (keys) => (keys.length === 0 ? 0 : keys.reduce((sum, key) => sum + jumps(key).length, 0) / keys.length),
    });
  },
};

function start(settings: Settings, key: string): LookupStep {
  return numberOf(settings, key) === null
    ? hashStep(hashOf(settings), key)
    : { step: 'number', with: { key }, at: null };
}

function jumped(bucket: number, from: number | null, members: readonly Member[]): LookupStep {
  return { step: from === null ? 'bucket' : 'jump', with: { bucket, from, member: members[bucket]!.id }, at: bucket };
}
