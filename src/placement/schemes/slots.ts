/** Shared code for schemes that map a key to a slot and then look up the slot's owner. */
import { valueOf, type Hash } from '#placement/hashes/hashes.ts';
import type { Words } from '#placement/hashes/words64.ts';
import type { LookupStep, Member, Placement, Scheme, Settings } from '#placement/placement.ts';

export interface SlotParts {
  readonly scheme: Scheme;
  readonly members: readonly Member[];
  readonly settings: Settings;
  /** The owner of each slot, as an index into the members. */
  readonly owners: Int32Array;
  slot(key: string): number;
  /** All members, each once, the slot's owner first. */
  walk(key: string, slot: number): Iterable<number>;
  /** Set if the keys of one slot can have different walks. */
  readonly walksByKey?: boolean;
  /** The lookup steps that lead to the slot. The steps that find the serving member are appended. */
  steps(key: string, slot: number): readonly LookupStep[];
  readonly bytes: number;
  /** The mean cost of a lookup over the keys. The default is one table read. */
  readonly probes?: (keys: readonly string[]) => number;
}

export function slotPlacement(parts: SlotParts): Placement {
  const { scheme, members, settings, owners, bytes } = parts;
  const owner = (key: string, slot: number): number => {
    const first = owners[slot]!;
    return members[first]!.up ? first : firstUp(members, parts.walk(key, slot));
  };
  return {
    scheme,
    members,
    settings,
    bytes,
    assign: (keys, segments) =>
      new Int32Array(keys.length).map((_, i) => {
        const slot = parts.slot(keys[i]!);
        if (segments && !parts.walksByKey) segments[i] = slot;
        return owner(keys[i]!, slot);
      }),
    walk: (key) => parts.walk(key, parts.slot(key)),
    lookup(key) {
      const slot = parts.slot(key);
      return [...parts.steps(key, slot), ...lookupEnd(members, parts.walk(key, slot), () => slot)];
    },
    position: (key) => parts.slot(key),
    figure: { shape: 'slots', owners },
    points: () => null,
    probes: parts.probes ?? (() => 1),
  };
}

/** The first member of a walk that is up, or -1 if none is. */
export function firstUp(members: readonly Member[], walk: Iterable<number>): number {
  for (const index of walk) if (members[index]!.up) return index;
  return -1;
}

/**
 * The final steps of every lookup: the failed members of the walk, and then the one that serves the key. `at` gives a
 * member's position in the figure.
 */
export function lookupEnd(
  members: readonly Member[],
  walk: Iterable<number>,
  at: (index: number) => number | null,
): readonly LookupStep[] {
  const steps: LookupStep[] = [];
  for (const index of walk) {
    const { id, up } = members[index]!;
    steps.push({ step: up ? 'owner' : 'down', with: { member: id }, at: at(index) });
    if (up) return steps;
  }
  return [...steps, { step: 'nobody', with: {}, at: null }];
}

/** The members in list order, starting at `first` and wrapping around. */
export function* inOrderFrom(first: number, count: number): Generator<number> {
  for (let i = 0; i < count; i += 1) yield (first + i) % count;
}

/** Yields the distinct members of `walk`, followed by those that it never mentioned. */
export function* eachOnce(walk: Iterable<number>, count: number): Generator<number> {
  const seen = new Set<number>();
  for (const index of walk) {
    if (seen.has(index)) continue;
    seen.add(index);
    yield index;
    if (seen.size === count) return;
  }
  for (let index = 0; index < count; index += 1) if (!seen.has(index)) yield index;
}

/** Computes an unsigned 64-bit number, given in halves, modulo n. n must be less than 2^37. */
export function modulo(high: number, low: number, n: number): number {
  const upper = ((high >>> 0) % n) * 0x1_0000 + (low >>> 16);
  return ((upper % n) * 0x1_0000 + (low & 0xffff)) % n;
}

const place: Words = new Int32Array(2);

/** A key's whole hash modulo n. */
export function hashModulo({ place: hash, bits }: Hash, key: string, n: number): number {
  hash(key, place);
  return bits === 64 ? modulo(place[0]!, place[1]!, n) : (place[0]! >>> (32 - bits)) % n;
}

/** The lookup step that shows a key's hash. */
export function hashStep(hash: Hash, key: string): LookupStep {
  return { step: 'hash', with: { key, hash: hash.id, value: String(valueOf(hash, key)) }, at: null };
}

/** The bytes that a compact table needs for an index into `count` items. */
export function indexBytes(count: number): number {
  return count <= 0x100 ? 1 : count <= 0x1_0000 ? 2 : 4;
}
