/**
 * Tests what each scheme guarantees when members join and leave, and what all schemes guarantee about lookups.
 * @module-tag slow
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Rng } from '#base/rng.ts';
import { built } from './build.ts';
import { liveHolders, placeCopies } from './copies.ts';
import { replicasOf } from './replicas.ts';
import { md5 } from './hashes/digests.ts';
import { jump } from './schemes/jump.ts';
import { disruptionOf } from './measures.ts';
import { digestModulo, mod, seedMd5 } from './schemes/modulo.ts';
import { member, PlacementError, type Member, type Placement, type Scheme, type Settings } from './placement.ts';
import { rendezvous } from './schemes/rendezvous.ts';
import { SCHEMES } from './schemes/schemes.ts';

const nodes = (count: number): readonly Member[] => Array.from({ length: count }, (_, i) => member(`node-${i}`));
/** Random keys from a fixed seed. */
const STREWN = (() => {
  const rng = new Rng(5);
  return Array.from({ length: 20_000 }, () => `k${rng.below(2 ** 31)}`);
})();

function moved(
  scheme: Scheme,
  keys: readonly string[],
  from: readonly Member[],
  to: readonly Member[],
  settings: Settings = {},
) {
  const [before, after] = [from, to].map((members) => ({
    members,
    owners: built(scheme, members, settings).assign(keys),
  }));
  return disruptionOf(before!, after!);
}

/**
 * A tolerance of four standard deviations for keys that each move with probability `share`. One seed in 16,000 exceeds
 * it, and ours is fixed.
 */
const near = (share: number, keys: number): number => 4 * Math.sqrt((share * (1 - share)) / keys);

describe('from n members to n + 1', () => {
  test.each([
    { scheme: mod, n: 1 },
    { scheme: mod, n: 4 },
    { scheme: mod, n: 100 },
    { scheme: seedMd5, n: 3 },
    { scheme: seedMd5, n: 10 },
  ])('$scheme.id moves n/(n+1) of the keys, n = $n', ({ scheme, n }) => {
    expect(Math.abs(moved(scheme, STREWN, nodes(n), nodes(n + 1)).share - n / (n + 1))).toBeLessThan(
      near(n / (n + 1), STREWN.length),
    );
  });

  test('MD5 modulo n matches the measured results, such as 99.04% of 100,000 keys moving from 100 to 101', () => {
    const digests = Array.from({ length: 100_000 }, (_, i) => md5(`key-${i}`));
    for (const [from, to, share] of [
      [100, 101, 0.9904],
      [3, 4, 0.7494],
      [4, 5, 0.8011],
      [10, 11, 0.9088],
      [4, 8, 0.5033],
    ] as const) {
      const changed =
        digests.filter((digest) => digestModulo(digest, from) !== digestModulo(digest, to)).length / digests.length;
      expect(changed.toFixed(4)).toBe(share.toFixed(4));
      // In theory, one more server moves n/(n+1) of the keys, and twice as many servers move half.
      const expected = to === from + 1 ? from / to : 0.5;
      expect(Math.abs(share - expected)).toBeLessThan(near(expected, digests.length));
    }
  });

  test.each([1, 2, 10, 100])('jump moves 1/(n+1), all to the last bucket, n = %i', (n) => {
    const { share, pairs, least } = moved(jump, STREWN, nodes(n), nodes(n + 1));
    expect(Math.abs(share - 1 / (n + 1))).toBeLessThan(near(1 / (n + 1), STREWN.length));
    expect(least).toBeCloseTo(1 / (n + 1), 12);
    expect(pairs.every(({ to }) => to === `node-${n}`)).toBe(true);
  });

  test.each([1, 2, 10, 100])('rendezvous moves 1/(n+1), n = %i', (n) => {
    expect(Math.abs(moved(rendezvous, STREWN, nodes(n), nodes(n + 1)).share - 1 / (n + 1))).toBeLessThan(
      near(1 / (n + 1), STREWN.length),
    );
  });
});

const weights = fc.constantFrom(0.5, 1, 2, 3.7);
const weighted = fc
  .uniqueArray(fc.record({ id: fc.string({ minLength: 1, maxLength: 6 }), weight: weights }), {
    selector: ({ id }) => id,
    minLength: 1,
    maxLength: 12,
  })
  .map((parts) => parts.map(({ id, weight }) => member(id, { weight })));
const few = STREWN.slice(0, 300);
const some = few.slice(0, 20);

describe('rendezvous', () => {
  test('a leave or failure moves no other member’s keys, and a join moves keys only to the new member', async () => {
    await fc.assert(
      fc.property(weighted, fc.nat(), (members, pick) => {
        const gone = members[pick % members.length]!;
        const rest = members.filter((one) => one !== gone);
        fc.pre(rest.length > 0);
        const failed = members.map((one) => (one === gone ? { ...one, up: false } : one));
        for (const after of [rest, failed])
          expect(moved(rendezvous, few, members, after)).toMatchObject({ fromSurvivors: 0 });
        expect(moved(rendezvous, few, rest, members).pairs.every(({ to }) => to === gone.id)).toBe(true);
      }),
      { numRuns: 40 },
    );
  });

  test('raising a weight moves keys only to that member', async () => {
    await fc.assert(
      fc.property(weighted, fc.nat(), (members, pick) => {
        const heavier = members.map((one, i) =>
          i === pick % members.length ? { ...one, weight: one.weight * 1.5 } : one,
        );
        expect(
          moved(rendezvous, few, members, heavier).pairs.every(({ to }) => to === members[pick % members.length]!.id),
        ).toBe(true);
      }),
      { numRuns: 40 },
    );
  });

  test('owners do not depend on the order of the members', async () => {
    await fc.assert(
      fc.property(weighted, (members) => {
        const back = members.toReversed();
        const [one, other] = [members, back].map((list) =>
          [...built(rendezvous, list).assign(few)].map((owner) => list[owner]!.id),
        );
        expect(other).toEqual(one);
      }),
      { numRuns: 20 },
    );
  });

  test('weights of 1, 2 and 3 give shares of 1/6, 2/6 and 3/6', () => {
    const members = [1, 2, 3].map((weight) => member(`node-${weight}`, { weight }));
    const owners = built(rendezvous, members).assign(STREWN);
    for (const index of [0, 1, 2]) {
      const share = owners.filter((owner) => owner === index).length / STREWN.length;
      expect(Math.abs(share - (index + 1) / 6)).toBeLessThan(near((index + 1) / 6, STREWN.length));
    }
  });
});

describe.each(SCHEMES.map((scheme) => [scheme.id, scheme] as const))('%s', (_, scheme) => {
  const built7 = (parts: (index: number) => Partial<Member> = () => ({})): Placement =>
    built(
      scheme,
      nodes(7).map((one, i) => ({ ...one, ...parts(i) })),
      scheme.id === 'range' ? { most: 20, least: 5 } : {},
      { keys: few, before: null },
    );

  test('a walk lists every member once, and the lookup ends at the member that serves the key', () => {
    for (const placement of [built7(), built7((i) => ({ up: i % 3 !== 1 })), built7((i) => ({ up: i === 4 }))]) {
      // Load-aware schemes place a key according to the earlier ones, so ask them about one key at a time.
      const owners =
        scheme.id === 'bounded' ? Int32Array.from(some, (key) => placement.assign([key])[0]!) : placement.assign(some);
      const found = some.map((key) => [...placement.walk(key)]);
      expect(found.map((walk) => walk.toSorted((a, b) => a - b))).toEqual(some.map(() => [0, 1, 2, 3, 4, 5, 6]));
      const tried = found.map((walk) => (scheme.onFailure === 'keep' ? walk.slice(0, 1) : walk));
      expect([...owners]).toEqual(tried.map((walk) => walk.find((index) => placement.members[index]!.up) ?? -1));
      expect(some.map((key) => placement.lookup(key).at(-1))).toMatchObject(
        [...owners].map((owner) =>
          owner < 0 ? { step: 'not-replaced' } : { step: 'owner', with: { member: placement.members[owner]!.id } },
        ),
      );
    }
  });

  test('placing many keys at once gives each the replicas that it has on its own', () => {
    const placement = built7((i) => ({ up: i !== 2 }));
    const keys = few.slice(0, 100);
    const copies = placeCopies(placement, keys, 3, 'nothing');
    expect(keys.map((_, i) => liveHolders(copies, i))).toEqual(
      keys.map((key) => replicasOf(placement, key, 3, 'nothing')),
    );
  });

  test('if no member is up, keys have no owner and the lookup reports that', () => {
    const placement = built7(() => ({ up: false }));
    expect([...placement.assign(few.slice(0, 3))]).toEqual([-1, -1, -1]);
    expect(placement.lookup('key').at(-1)).toMatchObject({ step: 'nobody' });
  });

  test('a key’s position in the figure matches its lookup steps', () => {
    const placement = built7();
    const { figure } = placement;
    const end = figure.shape === 'slots' || figure.shape === 'ranges' ? figure.owners.length : 1;
    for (const key of some) {
      const at = placement.position(key);
      const steps = placement.lookup(key);
      expect(
        [at, ...steps.flatMap(({ at: looked }) => looked ?? [])].every(
          (place) => place >= 0 && place < (figure.shape === 'scores' ? 7 : end),
        ),
      ).toBe(true);
      if (figure.shape === 'slots' || figure.shape === 'ranges')
        expect(placement.members[figure.owners[at]!]!.id).toBe(steps.at(-1)!.with['member']);
    }
    expect(placement.bytes).toBeGreaterThanOrEqual(0);
    expect(placement.probes(few)).toBeGreaterThan(0);
  });

  test('a single member owns all keys, whatever its name', () => {
    for (const id of ['__proto__', '10.0.1.1:11211', '数', ' ']) {
      const placement = built(scheme, [member(id)], {}, { keys: some, before: null });
      expect(new Set(placement.assign(some))).toEqual(new Set([0]));
    }
  });

  test('rejects an empty member list, duplicate names and invalid weights', () => {
    for (const members of [
      [],
      [member('a'), member('a')],
      [member('a', { weight: 0 })],
      [member('a', { weight: Number.NaN })],
    ]) {
      expect(() => built(scheme, members)).toThrow(PlacementError);
    }
  });
});
