/** The keys to place, either generated from a seed or supplied by the user. */
import { Rng } from '#base/rng.ts';

export type KeyPlan =
  /**
   * `uniform` generates random names, and `sequential` generates `key-0`, `key-1` and so on. `padded` generates
   * `key-00000`, `key-00001` and so on, which sort in the order of their creation.
   */
  | { readonly kind: 'uniform' | 'sequential' | 'padded'; readonly count: number; readonly seed: number }
  /** Skewed requests over `distinct` keys. The key of rank r is requested in proportion to 1 / r^exponent. */
  | {
      readonly kind: 'zipf';
      readonly count: number;
      readonly seed: number;
      readonly distinct: number;
      readonly exponent: number;
    }
  | { readonly kind: 'pasted'; readonly keys: readonly string[]; readonly ring?: GivenRing };

/** Makes a plan an exercise, in which nothing is hashed. The members then have positions too. */
export interface GivenRing {
  readonly size: number;
  /** The position of each key, in order. */
  readonly positions: readonly number[];
}

export function givenRingOf(plan: KeyPlan): GivenRing | undefined {
  return plan.kind === 'pasted' ? plan.ring : undefined;
}

export interface Keys {
  /** The distinct keys. */
  readonly names: readonly string[];
  /** How often each key is requested. */
  readonly asked: Float64Array;
  /** All requests in order, as indices into `names`. Null means that each name is requested once, in order. */
  readonly order: Int32Array | null;
}

/** Generates a plan's keys deterministically. */
export function keysOf(plan: KeyPlan): Keys {
  switch (plan.kind) {
    case 'sequential':
      return once(Array.from({ length: plan.count }, (_, i) => `key-${i}`));
    case 'padded':
      return once(Array.from({ length: plan.count }, (_, i) => `key-${String(i).padStart(5, '0')}`));
    case 'uniform':
      return once(uniform(plan.count, plan.seed));
    case 'zipf':
      return zipf(plan);
    case 'pasted':
      return pasted(plan.keys);
  }
}

const NEWEST = { share: 0.05, most: 500 };

/** How many of the last keys stand for the current writes. It is 0 unless the keys ascend. */
export function countNewest(plan: KeyPlan): number {
  return plan.kind === 'padded' ? Math.min(NEWEST.most, Math.ceil(plan.count * NEWEST.share)) : 0;
}

function once(names: readonly string[]): Keys {
  return { names, asked: new Float64Array(names.length).fill(1), order: null };
}

/** Generates distinct names with eight hexadecimal digits. */
function uniform(count: number, seed: number): readonly string[] {
  const rng = new Rng(seed);
  const names = new Set<string>();
  while (names.size < count) names.add(`k${(rng.below(0x1_0000_0000) >>> 0).toString(16).padStart(8, '0')}`);
  return [...names];
}

/** Samples by inverting the cumulative distribution. Ranks that are never requested are left out. */
function zipf({ count, seed, distinct, exponent }: Extract<KeyPlan, { readonly kind: 'zipf' }>): Keys {
  const rng = new Rng(seed);
  const cumulated = new Float64Array(distinct);
  let sum = 0;
  for (let rank = 0; rank < distinct; rank += 1) cumulated[rank] = sum += 1 / (rank + 1) ** exponent;
  const index = new Int32Array(distinct).fill(-1);
  const names: string[] = [];
  const asked: number[] = [];
  const order = new Int32Array(count);
  for (let i = 0; i < count; i += 1) {
    const rank = firstAbove(cumulated, (rng.below(0x1_0000_0000) / 0x1_0000_0000) * sum);
    if (index[rank] === -1) {
      index[rank] = names.length;
      names.push(`key-${rank + 1}`);
      asked.push(0);
    }
    order[i] = index[rank]!;
    asked[index[rank]!]! += 1;
  }
  return { names, asked: Float64Array.from(asked), order };
}

function firstAbove(cumulated: Float64Array, value: number): number {
  let low = 0;
  let high = cumulated.length - 1;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (cumulated[middle]! > value) high = middle;
    else low = middle + 1;
  }
  return low;
}

function pasted(lines: readonly string[]): Keys {
  const index = new Map<string, number>();
  const asked: number[] = [];
  const order = Int32Array.from(lines, (line) => {
    const at = index.get(line) ?? index.size;
    index.set(line, at);
    asked[at] = (asked[at] ?? 0) + 1;
    return at;
  });
  return {
    names: [...index.keys()],
    asked: Float64Array.from(asked),
    order: index.size === lines.length ? null : order,
  };
}
