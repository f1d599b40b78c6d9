/**
 * A common misreading of the hash ring: each server has one point at the SHA-1 of its name, and a key goes to "the
 * nearest server". Written literally in Python, it subtracts strings and fails with a type error (`written`). The
 * intended version takes the smallest numeric difference, so the circle becomes a line and a server gets keys from both
 * sides. Going clockwise instead would give Karger's ring.
 */
import { countWhile } from '#base/binary-search.ts';
import { clockwiseGap, turnShare, type Circle } from './circle.ts';
import { HASHES } from '#placement/hashes/hashes.ts';
import { onePointPerMember } from './karger.ts';
import { PlacementError, type Figure, type LookupStep, type Scheme } from '#placement/placement.ts';
import { RingPlacement } from './ring-placement.ts';

const hash = HASHES.get('sha1')!;

class NearestPlacement extends RingPlacement {
  protected override point(): number {
    return this.nearest(this.circle);
  }

  /** The point closest to the current position on either side, or -1 if there are no points. */
  private nearest(circle: Circle): number {
    const above = this.firstAbove(circle);
    return this.nearer(circle, above - 1, above);
  }

  private firstAbove({ high, low }: Circle): number {
    const [placeHigh, placeLow] = [this.place[0]!, this.place[1]!];
    return countWhile(high.length, (i) => high[i]! < placeHigh || (high[i] === placeHigh && low[i]! < placeLow));
  }

  /** Either point may be past its end of the line. */
  private nearer({ high, low }: Circle, below: number, above: number): number {
    if (above === high.length) return below;
    if (below < 0) return above;
    const [placeHigh, placeLow] = [this.place[0]!, this.place[1]!];
    const gap = clockwiseGap(high[below]!, low[below]!, placeHigh, placeLow);
    return clockwiseGap(placeHigh, placeLow, high[above]!, low[above]!) < gap ? above : below;
  }

  override assign(keys: readonly string[]): Int32Array {
    const alive = this.only((owner) => this.members[owner]!.up);
    return Int32Array.from(keys, (key) => {
      this.find(key);
      return alive.owners[this.nearest(alive)] ?? -1;
    });
  }

  private only(keep: (owner: number) => boolean): Circle {
    const kept = (_: number, i: number) => keep(this.circle.owners[i]!);
    return {
      high: this.circle.high.filter(kept),
      low: this.circle.low.filter(kept),
      owners: this.circle.owners.filter(keep),
    };
  }

  /** Orders the members by their distance from the key. */
  override *walk(key: string): Generator<number> {
    this.find(key);
    const [high, low] = [this.place[0]!, this.place[1]!];
    const { circle } = this;
    let above = this.firstAbove(circle);
    let below = above - 1;
    while (below >= 0 || above < circle.owners.length) {
      this.place[0] = high;
      this.place[1] = low;
      const point = this.nearer(circle, below, above);
      if (point === above) above += 1;
      else below -= 1;
      yield circle.owners[point]!;
    }
  }

  /** Arcs end midway between servers, and at the end of the line. */
  override get figure(): Figure {
    const { high, low, owners } = this.circle;
    const at = Array.from(high, (upper, i) => turnShare(upper, low[i]!));
    return {
      shape: 'ring',
      positions: Float64Array.from(at, (here, i) =>
        i + 1 < at.length ? (here + at[i + 1]!) / 2 : 1 - Number.EPSILON / 2,
      ),
      owners,
    };
  }

  /** A lookup compares all servers. */
  override probes(_keys: readonly string[]): number {
    return this.members.length;
  }
}

/** The literal version of the code, in which every lookup fails. */
class FailingPlacement extends RingPlacement {
  override assign(keys: readonly string[]): Int32Array {
    if (keys.length > 0 && this.members.length > 0) throw new PlacementError('seed-fails');
    return new Int32Array(keys.length).fill(-1);
  }

  override walk(_key: string): Iterable<number> {
    throw new PlacementError('seed-fails');
  }

  override lookup(key: string): readonly LookupStep[] {
    this.find(key);
    const first = this.members[0];
    return first === undefined
      ? [...this.located(key), ...this.asked([], key)]
      : [...this.located(key), { step: 'seed-fails', with: { member: first.id }, at: null }];
  }
}

export const seedRing: Scheme = {
  id: 'seed-ring',
  source: 'a mistaken reading of Karger et al., STOC 1997: the least |hash(node) − hash(key)|',
  shape: 'ring',
  weights: false,
  leaves: 'any',
  onFailure: 'skip',
  settings: [{ key: 'reading', kind: 'choice', value: 'nearest', options: ['nearest', 'written'] }],
  build(members, settings) {
    const parts = { scheme: seedRing, members, settings, hash, circle: onePointPerMember(members, hash) };
    return settings['reading'] === 'written' ? new FailingPlacement(parts) : new NearestPlacement(parts);
  },
};

export const seedRingClockwise: Scheme = {
  id: 'seed-ring-clockwise',
  source: 'Karger et al., STOC 1997, one point per node',
  shape: 'ring',
  weights: false,
  leaves: 'any',
  onFailure: 'skip',
  settings: [],
  build: (members, settings) =>
    new RingPlacement({ scheme: seedRingClockwise, members, settings, hash, circle: onePointPerMember(members, hash) }),
};
