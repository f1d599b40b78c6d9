/**
 * Tests the placement tool's statistics for every scheme, and their caching.
 * @module-tag slow
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { member } from '#placement/placement.ts';
import { SCHEMES } from '#placement/schemes/schemes.ts';
import { keysOf, type KeyPlan } from './keys.ts';
import { changed, newMembers, membersAfter, rosterOf, type Change, type Plan } from './plan.ts';
import { StatsCalculator, type PlacementStats } from './stats.ts';

const plan = (parts: Partial<Plan> = {}): Plan => ({
  members: newMembers([], 4),
  changes: [],
  keys: { kind: 'sequential', count: 500, seed: 1 },
  replicas: 2,
  apart: 'nothing',
  panes: [{ scheme: 'ring', settings: {} }],
  ...parts,
});
const statsFor = (given: Plan, at = given.changes.length, follow: string | null = null): PlacementStats => {
  const [stats] = new StatsCalculator(() => 0).computeStats({ plan: given, at, follow });
  if (stats === undefined || 'id' in stats) throw new Error(`no survey: ${JSON.stringify(stats)}`);
  return stats;
};

describe('keys', () => {
  test('are distinct, of the requested number, and determined by the seed', () => {
    const uniform = (seed: number): readonly string[] => keysOf({ kind: 'uniform', count: 2_000, seed }).names;
    expect(new Set(uniform(1)).size).toBe(2_000);
    expect(uniform(1)).toEqual(uniform(1));
    expect(uniform(2)).not.toEqual(uniform(1));
    expect(keysOf({ kind: 'sequential', count: 3, seed: 1 }).names).toEqual(['key-0', 'key-1', 'key-2']);
  });

  test('follow Zipf: the first rank gets 1 / (1 + 1/2 + …) of the requests, and none is missing', () => {
    const { names, asked, order } = keysOf({ kind: 'zipf', count: 50_000, seed: 3, distinct: 100, exponent: 1 });
    const harmonic = Array.from({ length: 100 }, (_, i) => 1 / (i + 1)).reduce((sum, one) => sum + one, 0);
    const share = asked[names.indexOf('key-1')]! / 50_000;
    // Five standard deviations of a share of 0.193 in 50,000 draws.
    expect(Math.abs(share - 1 / harmonic)).toBeLessThan(5 * Math.sqrt((share * (1 - share)) / 50_000));
    expect(asked.reduce((sum, one) => sum + one, 0)).toBe(50_000);
    expect(order).toHaveLength(50_000);
  });

  test('that were pasted twice are requested twice', () => {
    const { names, asked, order } = keysOf({ kind: 'pasted', keys: ['a', 'b', 'a', '__proto__'] });
    expect([names, [...asked], [...order!]]).toEqual([
      ['a', 'b', '__proto__'],
      [2, 1, 1],
      [0, 1, 0, 2],
    ]);
  });
});

describe('a sequence of changes', () => {
  const changes: readonly Change[] = [
    { type: 'add', member: member('x') },
    { type: 'fail', id: 'n1' },
    { type: 'weigh', id: 'n2', weight: 3 },
    { type: 'move', id: 'n3', rack: 'r1', zone: 'z1' },
    { type: 'remove', id: 'x' },
    { type: 'restore', id: 'n1' },
  ];

  test('is applied up to the given point', () => {
    const changedPlan = plan({ changes });
    expect(membersAfter(changedPlan, 1).map(({ id }) => id)).toEqual(['n1', 'n2', 'n3', 'n4', 'x']);
    expect(membersAfter(changedPlan, 4)).toEqual([
      member('n1', { up: false }),
      member('n2', { weight: 3 }),
      member('n3', { rack: 'r1', zone: 'z1' }),
      member('n4'),
      member('x'),
    ]);
    expect(membersAfter(changedPlan, 6).map(({ id, up }) => [id, up])).toEqual([
      ['n1', true],
      ['n2', true],
      ['n3', true],
      ['n4', true],
    ]);
  });

  test('lists all past members in order of joining, and gives a new member an unused name', () => {
    const changedPlan = plan({ changes });
    expect(rosterOf(changedPlan)).toEqual(['n1', 'n2', 'n3', 'n4', 'x']);
    expect(newMembers(rosterOf(changedPlan), 2).map(({ id }) => id)).toEqual(['n5', 'n6']);
  });

  test('does not add an existing member again', () => {
    const members = newMembers([], 2);
    expect(changed(members, { type: 'add', member: member('n1', { weight: 9 }) })).toBe(members);
  });
});

const keyPlans: readonly KeyPlan[] = [
  { kind: 'sequential', count: 300, seed: 1 },
  { kind: 'uniform', count: 300, seed: 5 },
  { kind: 'zipf', count: 400, seed: 2, distinct: 60, exponent: 1.2 },
  { kind: 'pasted', keys: ['a', 'b', 'a'] },
];
/** This scheme fails in its `written` form, which has its own test. */
const working = SCHEMES.filter(({ id }) => id !== 'seed-ring');

test.each(working)(
  '$id: the statistics count every request once, at the member that the placement names',
  async ({ id: scheme, onFailure }) => {
    await fc.assert(
      fc.property(
        fc.constantFrom(...keyPlans),
        fc.integer({ min: 1, max: 6 }),
        fc.array(fc.constantFrom<Change['type']>('add', 'fail', 'remove'), { maxLength: 3 }),
        (keys, count, kinds) => {
          const changes = kinds.map((type, i): Change =>
            type === 'add' ? { type, member: member(`m${i}`) } : { type: type as 'fail' | 'remove', id: `n${i + 2}` },
          );
          const given = plan({ members: newMembers([], count), keys, changes, panes: [{ scheme, settings: {} }] });
          const stats = statsFor(given, undefined, 'some key');
          const { names, asked } = keysOf(keys);
          expect(stats.balance.loads.reduce((sum, one) => sum + one, 0)).toBe(
            asked.reduce((sum, one, key) => sum + (stats.owners[key]! < 0 ? 0 : one), 0),
          );
          expect(stats.owners.filter((owner) => owner < 0)).toHaveLength(stats.loss?.everyCopy ?? 0);
          expect(stats.owners).toHaveLength(names.length);
          expect(stats.members).toEqual(membersAfter(given, changes.length));
          for (const owner of stats.owners) if (owner >= 0) expect(stats.places).toContain(owner);
          const keeps = onFailure === 'keep';
          if (changes.length > 0 && !(keeps && kinds.at(-1) === 'fail')) {
            // If replicas are kept, the same keys move as without the failures.
            const { owners, before } = keeps
              ? statsFor({ ...given, changes: changes.filter(({ type }) => type !== 'fail') })
              : stats;
            expect(stats.moves!.moved).toBe([...owners].filter((owner, i) => owner !== before![i]).length);
            expect(stats.moves!.keys).toBe(names.length);
          } else expect(stats.moves).toBeNull();
          const { owner, replicas } = stats.followed!;
          expect(replicas[0] ?? -1).toBe(owner);
          expect(new Set(replicas).size).toBe(replicas.length);
        },
      ),
      { numRuns: 6 },
    );
  },
);

test('cached results equal those of a fresh worker', () => {
  const old = new StatsCalculator(() => 0);
  const change = (i: number): Change => ({ type: 'add', member: member(`m${i}`) });
  const panes = [
    { scheme: 'directory', settings: {} },
    { scheme: 'ring', settings: { points: 8 } },
  ] as const;
  const questions = [
    { plan: plan({ panes: [panes[0], panes[1]], changes: [change(1)] }), at: 1 },
    { plan: plan({ panes: [panes[0], panes[1]], changes: [change(1), change(2)] }), at: 2 },
    { plan: plan({ panes: [panes[0], panes[1]], changes: [change(3), change(2)] }), at: 2 },
    { plan: plan({ panes: [panes[1]], changes: [change(3)] }), at: 0 },
    { plan: plan({ panes: [panes[1]], keys: { kind: 'pasted', keys: ['z'] }, changes: [change(3)] }), at: 1 },
    { plan: plan({ panes: [panes[0]], members: newMembers([], 2), changes: [change(3)] }), at: 1 },
  ];
  for (const question of questions)
    expect(old.computeStats({ ...question, follow: 'k' })).toEqual(
      new StatsCalculator(() => 0).computeStats({ ...question, follow: 'k' }),
    );
});

test('every change is compared with hash mod N, which moves four fifths of the keys from 4 to 5 nodes', () => {
  const stats = statsFor(
    plan({ keys: { kind: 'uniform', count: 20_000, seed: 1 }, changes: [{ type: 'add', member: member('n5') }] }),
  );
  expect(stats.moves!.modulo).toBeCloseTo(0.8, 1);
  expect(stats.moves!.even).toBeCloseTo(0.2, 12);
  expect(stats.moves!.needless).toBe(0);
});

test('no scheme moves fewer keys than the minimum, and a ring moves exactly that', () => {
  const keys: KeyPlan = { kind: 'uniform', count: 5_000, seed: 1 };
  const joins = plan({ keys, changes: [{ type: 'add', member: member('n5') }] });
  for (const { id: scheme } of working) {
    const { moves } = statsFor({ ...joins, panes: [{ scheme, settings: {} }] });
    expect(moves!.least, scheme).toBeLessThanOrEqual(moves!.share);
  }
  for (let points = 1; points <= 10; points += 1) {
    const { moves } = statsFor({ ...joins, panes: [{ scheme: 'ring', settings: { points } }] });
    expect(moves!.least).toBe(moves!.share);
  }
});

test('the measured and the expected histogram both count every node that is up', () => {
  const { histogram, members } = statsFor(
    plan({
      members: newMembers([], 50),
      keys: { kind: 'uniform', count: 5_000, seed: 2 },
      panes: [{ scheme: 'ring', settings: { points: 20 } }],
    }),
  );
  expect(histogram.members.reduce((sum, one) => sum + one, 0)).toBe(members.length);
  expect(histogram.expected!.members.reduce((sum, one) => sum + one, 0)).toBeCloseTo(50, 0);
  expect(statsFor(plan({ members: newMembers([], 9), keys: keyPlans[2]! })).histogram.expected).toBeNull();
  expect(
    statsFor(plan({ changes: [{ type: 'fail', id: 'n1' }] })).histogram.members.reduce((sum, one) => sum + one, 0),
  ).toBe(3);
});

test('an error in one pane is reported and does not affect the other', () => {
  const [wrong, right] = new StatsCalculator(() => 0).computeStats({
    plan: plan({
      members: newMembers([], 2),
      panes: [
        { scheme: 'seed-ring', settings: { reading: 'written' } },
        { scheme: 'mod', settings: {} },
      ],
    }),
    at: 0,
    follow: null,
  });
  expect(wrong).toMatchObject({ id: 'seed-fails' });
  expect(right).toHaveProperty('owners');
});

test('copies are on different racks and never on a node that is down', () => {
  const given = plan({
    members: newMembers([], 9, 3),
    replicas: 3,
    apart: 'rack',
    changes: [{ type: 'fail', id: 'n4' }],
  });
  for (let i = 0; i < 30; i += 1) {
    const { followed, members } = statsFor(given, 1, `key-${i}`);
    const chosen = followed!.replicas.map((place) => members[place]!);
    expect(new Set(chosen.map(({ rack }) => rack)).size).toBe(3);
    expect(chosen.every(({ up }) => up)).toBe(true);
  }
});

test('the scheme is built only once for each step of the plan', () => {
  let times = 0;
  const calculator = new StatsCalculator(() => (times += 1));
  const given = plan({ changes: [{ type: 'add', member: member('x') }] });
  calculator.computeStats({ plan: given, at: 1, follow: null });
  const before = times;
  calculator.computeStats({ plan: given, at: 0, follow: 'a' });
  calculator.computeStats({ plan: { ...given, replicas: 4 }, at: 1, follow: null });
  expect(times).toBe(before);
  expect(before).toBeGreaterThan(0);
});
