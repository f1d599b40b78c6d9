/**
 * Rendezvous hashing, or highest random weight (Thaler and Ravishankar, "Using name-based mappings to increase hit
 * rates", IEEE/ACM ToN 6(1), 1998). Every member scores every key, and the highest score wins. Weights follow
 * Schindelhauer and Schomaker ("Weighted distributed hash tables", SPAA 2005): −w / ln(h).
 */
import { fmix32 } from '#base/prng.ts';
import type { Words } from '#placement/hashes/words64.ts';
import type { LookupStep, Member, Placement, Scheme } from '#placement/placement.ts';
import { hashOf, hashSetting } from './karger.ts';
import { hashStep, lookupEnd } from './slots.ts';

const place: Words = new Int32Array(2);
/** The number of top scores that a lookup shows. */
const SHOWN = 8;

/** The upper 32 bits of a hash; a score mixes those of a member's name and of a key. */
type Seed = number;

/** The unweighted score of a key at a member, uniform from 0 to 2^32 - 1. */
function score(member: Seed, key: Seed): number {
  return fmix32(member ^ key);
}

/** Scales a score so that each member wins in proportion to its weight. */
function weighted(raw: number, weight: number): number {
  return -weight / Math.log((raw + 0.5) / 0x1_0000_0000);
}

export const rendezvous: Scheme = {
  id: 'rendezvous',
  source: 'Thaler & Ravishankar 1998; Schindelhauer & Schomaker 2005',
  shape: 'scores',
  weights: true,
  leaves: 'any',
  onFailure: 'skip',
  settings: [hashSetting],
  build(members, settings) {
    const hash = hashOf(settings);
    const seed = (text: string): Seed => {
      hash.place(text, place);
      return place[0]!;
    };
    // Sorted by name, so that ties do not depend on the order in which the members are listed.
    const order = Int32Array.from([...members.keys()].sort((a, b) => (members[a]!.id < members[b]!.id ? -1 : 1)));
    const seeds = Int32Array.from(members, ({ id }) => seed(id));
    const even = members.every(({ weight }) => weight === members[0]!.weight);
    const scoreOf = (index: number, key: Seed): number =>
      even ? score(seeds[index]!, key) : weighted(score(seeds[index]!, key), members[index]!.weight);
    const weights = even ? null : Float64Array.from(members, ({ weight }) => weight);
    // Callers usually need only a few replicas, so the ranking is extended in steps.
    function* ranked(key: string): Generator<number> {
      for (let done = 0, count = 3; done < members.length; done = count, count *= 4)
        yield* findBest(count, seed(key), order, seeds, weights).slice(done);
    }
    const placement: Placement = {
      scheme: rendezvous,
      members,
      settings,
      assign: (keys) => assigned(keys.map(seed), members, order, seeds, even),
      walk: ranked,
      lookup: (key) => steps(hashStep(hash, key), members, [...ranked(key)], (index) => scoreOf(index, seed(key))),
      position: (key) => (seed(key) >>> 0) / 0x1_0000_0000,
      figure: { shape: 'scores' },
      points: () => null,
      bytes: members.length * (even ? 4 : 12),
      probes: () => members.length,
    };
    return placement;
  },
};

/** The `count` members with the highest scores in descending order, with ties in the given order. */
function findBest(
  count: number,
  key: Seed,
  order: Int32Array,
  seeds: Int32Array,
  weights: Float64Array | null,
): number[] {
  const best: number[] = [];
  const scores: number[] = [];
  let lowest = -1;
  for (let i = 0; i < order.length; i += 1) {
    const index = order[i]!;
    const raw = score(seeds[index]!, key);
    const found = weights === null ? raw : weighted(raw, weights[index]!);
    if (found <= lowest) continue;
    let rank = Math.min(best.length, count - 1);
    for (; rank > 0 && scores[rank - 1]! < found; rank -= 1) {
      best[rank] = best[rank - 1]!;
      scores[rank] = scores[rank - 1]!;
    }
    best[rank] = index;
    scores[rank] = found;
    if (best.length === count) lowest = scores[count - 1]!;
  }
  return best;
}

/** Finds the best running member for every key. These two loops are the whole cost of the scheme. */
function assigned(
  keys: readonly Seed[],
  members: readonly Member[],
  order: Int32Array,
  seeds: Int32Array,
  even: boolean,
): Int32Array {
  const up = order.filter((index) => members[index]!.up);
  const names = Int32Array.from(up, (index) => seeds[index]!);
  const weights = Float64Array.from(up, (index) => members[index]!.weight);
  return Int32Array.from(keys, (key) => {
    const best = even ? highest(names, key) : heaviest(names, weights, key);
    return best < 0 ? -1 : up[best]!;
  });
}

function highest(names: Int32Array, key: Seed): number {
  let best = -1;
  let most = -1;
  for (let i = 0; i < names.length; i += 1) {
    const found = score(names[i]!, key);
    if (found > most) {
      most = found;
      best = i;
    }
  }
  return best;
}

function heaviest(names: Int32Array, weights: Float64Array, key: Seed): number {
  let best = -1;
  let most = -1;
  for (let i = 0; i < names.length; i += 1) {
    const found = weighted(score(names[i]!, key), weights[i]!);
    if (found > most) {
      most = found;
      best = i;
    }
  }
  return best;
}

function steps(
  first: LookupStep,
  members: readonly Member[],
  ranked: readonly number[],
  scoreOf: (index: number) => number,
): readonly LookupStep[] {
  const scores = ranked.slice(0, SHOWN).map((index): LookupStep => ({
    step: 'score',
    with: { member: members[index]!.id, score: scoreOf(index) },
    at: index,
  }));
  return [
    first,
    { step: 'scores', with: { count: members.length }, at: null },
    ...scores,
    ...lookupEnd(members, ranked, (index) => index),
  ];
}
