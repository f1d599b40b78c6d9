/**
 * Mirrokni, Thorup and Zadimoghaddam, "Consistent hashing with bounded loads", arXiv:1608.01350. No member of the ring
 * stores more than (1 + ε) times the mean, and a full member forwards keys to the next. The keys are the paper's balls,
 * and are placed in the order given.
 */
import { comparisons } from './circle.ts';
import { hashOf, hashSetting, kargerCircle, pointsSetting } from './karger.ts';
import type { LookupStep, Member, Scheme } from '#placement/placement.ts';
import { RingPlacement, type RingParts } from './ring-placement.ts';

/** Each member's capacity: ⌈(1 + ε) · count · its share of the total weight⌉, or 0 if it is down. */
export function capacities(members: readonly Member[], count: number, epsilon: number): number[] {
  const total = members.reduce((sum, { weight, up }) => sum + (up ? weight : 0), 0);
  // The small offset keeps a rounding error from pushing an integer up to the next one.
  return members.map(({ weight, up }) => (up ? Math.ceil(((1 + epsilon) * count * weight) / total - 1e-9) : 0));
}

class BoundedPlacement extends RingPlacement {
  private readonly epsilon: number;
  /** The member that stores each existing key. */
  private readonly homes: ReadonlyMap<string, number>;
  private readonly loads: Int32Array;
  private readonly count: number;

  constructor(parts: RingParts, epsilon: number, keys: readonly string[]) {
    super(parts);
    this.epsilon = epsilon;
    const { owners, loads } = this.put(keys);
    const homes = new Map<string, number>();
    for (const [i, key] of keys.entries()) if (!homes.has(key)) homes.set(key, owners[i]!);
    this.homes = homes;
    this.loads = loads;
    this.count = keys.length;
  }

  /** Places the keys in order, each on the first member of its walk that has room, and counts the points passed. */
  private put(keys: readonly string[]): { owners: Int32Array; loads: Int32Array; passed: number } {
    const ring = this.circle.owners;
    const most = capacities(this.members, keys.length, this.epsilon);
    const loads = new Int32Array(this.members.length);
    const owners = new Int32Array(keys.length).fill(-1);
    let passed = 0;
    if (!this.members.some(({ up }) => up)) return { owners, loads, passed };
    for (let i = 0; i < keys.length; i += 1) {
      this.find(keys[i]!);
      let point = this.point();
      while (loads[ring[point]!]! >= most[ring[point]!]!) {
        point = point + 1 === ring.length ? 0 : point + 1;
        passed += 1;
      }
      const owner = ring[point]!;
      owners[i] = owner;
      loads[owner] = loads[owner]! + 1;
    }
    return { owners, loads, passed };
  }

  override assign(keys: readonly string[]): Int32Array {
    return this.put(keys).owners;
  }

  /** Starts at the member that stores the key, or for a new key at the first member with room. */
  override walk(key: string): Iterable<number> {
    const home = this.home(key);
    this.find(key);
    return this.fromHome(this.follow(this.point()), home);
  }

  /** Iterates over `order` lazily. */
  private *fromHome(order: Iterable<number>, home: number): Generator<number> {
    if (home >= 0) yield home;
    for (const member of order) if (member !== home) yield member;
  }

  private order(key: string): number[] {
    this.find(key);
    return [...this.follow(this.point())];
  }

  /** The capacities once this key is included. */
  private capacitiesWith(key: string): number[] {
    return capacities(this.members, this.count + (this.homes.has(key) ? 0 : 1), this.epsilon);
  }

  private home(key: string): number {
    const home = this.homes.get(key);
    if (home !== undefined) return home;
    const most = this.capacitiesWith(key);
    return this.order(key).find((member) => this.loads[member]! < most[member]!) ?? -1;
  }

  protected override asked(walk: Iterable<number>, key: string): LookupStep[] {
    const home = this.home(key);
    const most = this.capacitiesWith(key);
    const steps: LookupStep[] = [];
    for (const member of this.order(key)) {
      const { id, up } = this.members[member]!;
      if (member === home || home < 0) break;
      steps.push({
        step: up ? 'full' : 'down',
        with: up ? { member: id, load: this.loads[member]!, most: most[member]! } : { member: id },
        at: null,
      });
    }
    return [...steps, ...super.asked(walk, key)];
  }

  override probes(keys: readonly string[]): number {
    return comparisons(this.circle.owners.length) + this.put(keys).passed / Math.max(1, keys.length);
  }
}

export const bounded: Scheme = {
  id: 'bounded',
  source: 'Mirrokni, Thorup, Zadimoghaddam, arXiv:1608.01350',
  shape: 'ring',
  weights: true,
  leaves: 'any',
  onFailure: 'skip',
  settings: [
    hashSetting,
    pointsSetting(1),
    { key: 'epsilon', kind: 'number', value: 0.25, min: 0.01, max: 100, unit: '' },
  ],
  build(members, settings, given) {
    const hash = hashOf(settings);
    // Every member gets the same number of points. Its weight affects only its capacity.
    const circle = kargerCircle(
      members.map((member) => ({ ...member, weight: 1 })),
      hash,
      Number(settings['points']),
    );
    return new BoundedPlacement(
      { scheme: bounded, members, settings, hash, circle },
      Number(settings['epsilon']),
      given?.keys ?? [],
    );
  },
};
