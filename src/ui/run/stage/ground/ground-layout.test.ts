import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { linksBetween } from '#kernel/partitions.ts';
import type { World } from '#model/world.ts';
import { isFree, outlineOf } from '#ui/run/stage/geometry/free-space.ts';
import { areaOf, roomOf, type Layout } from '#ui/run/stage/geometry/layout.ts';
import type { Groups } from '#ui/run/stage/links/groups.ts';
import { chipsIn, type Entry } from '#ui/run/stage/nodes/chips.ts';
import { stageStrings } from '#ui/run/stage/strings/en.ts';
import { rightOf } from '#ui/run/stage/geometry/route.ts';
import { layoutHealed, layoutTorn, layoutWhole, type Plan } from './ground-layout.ts';
import { sideLabelOf, type Member } from './side-label.ts';
import { latestSidesOf, sidesOf, type Cast } from './sides.ts';

const names = (letter: string, count: number): string[] => Array.from({ length: count }, (_, i) => `${letter}${i + 1}`);
const castOf = (servers: number, clients: number, resource: string | null = null): Cast => ({
  servers: names('n', servers),
  clients: names('c', clients),
  resource,
});
const cutBetween = (groups: Groups): World['links'] =>
  Object.fromEntries(linksBetween(groups).map((id) => [id, { cut: true, held: false, latency: null, loss: null }]));

/** The stage on a desktop, in a small window, above the timeline and on a phone. */
const ROOMS = [
  { width: 864, height: 572 },
  { width: 660, height: 388 },
  { width: 780, height: 260 },
  { width: 366, height: 290 },
].map((size) => roomOf(size, false));

const anyPlan = fc
  .tuple(
    fc.integer({ min: 1, max: 8 }),
    fc.integer({ min: 0, max: 5 }),
    fc.constantFrom('circle', 'star', 'rows', 'chain'),
    fc.boolean(),
  )
  .map(([servers, clients, shape, hasValues]): Plan => ({
    cast: castOf(servers, clients, shape === 'rows' ? 'n9' : null),
    shape,
    hasValues: hasValues && shape !== 'rows',
  }));

/** The nodes that cover another node or a slot, or stick out of the stage. */
function misplaced(layout: Layout): readonly string[] {
  const places = Object.values(layout.places);
  const boxesOf = (ids: typeof places) => ids.flatMap((place) => outlineOf(place, layout.crown, layout.tagWidth));
  return places
    .filter((place) => {
      const others = [...boxesOf(places.filter((other) => other !== place)), ...layout.slots.values()];
      return !boxesOf([place]).every((box) => isFree(box, others, areaOf(layout)));
    })
    .map(({ id }) => id);
}

test('no node covers another, a slot or the title', { tags: 'slow' }, async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...ROOMS), anyPlan, (room, plan) => {
      expect(misplaced(layoutWhole(room, plan))).toEqual([]);
    }),
    { numRuns: 40 },
  );
});

test('on a magnified stage, the tags stay clear of the labels of the sides', () => {
  const room = roomOf({ width: 1169, height: 772 }, false);
  const plan: Plan = { cast: castOf(5, 0), shape: 'circle', hasValues: false };
  const sides = [plan.cast.servers.slice(0, 3), plan.cast.servers.slice(3)];
  const { servers, crown, tagWidth } = layoutTorn(room, plan, sides, layoutWhole(room, plan));
  const bottoms = servers.flatMap((place) => outlineOf(place, crown, tagWidth)).map(({ bottom }) => bottom);
  // A label is 14 units high, and its baseline is 16 units above the edge.
  expect(Math.max(...bottoms)).toBeLessThan(room.height - 30);
});

test('in a partition, every node is on the ground of its side', { tags: 'slow' }, async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...ROOMS), anyPlan, fc.nat(), (room, plan, bits) => {
      const nodes = [...plan.cast.servers, ...plan.cast.clients];
      const groups = [0, 1].map((side) => nodes.filter((_, i) => ((bits >> i) & 1) === side));
      const layout = layoutTorn(room, plan, sidesOf(plan.cast, cutBetween(groups)), layoutWhole(room, plan));
      expect(misplaced(layout)).toEqual([]);
      for (const { left, right, nodes: own } of layout.grounds ?? [])
        for (const { x, halfWidth } of own.map((id) => layout.places[id]!))
          expect([x - halfWidth >= left, x + halfWidth <= right]).toEqual([true, true]);
    }),
    { numRuns: 25 },
  );
});

test('five servers with two clients are centred, and get their own grounds at every size', () => {
  const plan: Plan = { cast: castOf(5, 2), shape: 'circle', hasValues: false };
  const sides = [
    ['n1', 'n2', 'c1'],
    ['n3', 'n4', 'n5', 'c2'],
  ];
  for (const room of ROOMS) {
    const whole = layoutWhole(room, plan);
    expect(whole.places['n1']!.x).toBeCloseTo(room.width / 2);
    expect(layoutTorn(room, plan, sides, whole).grounds?.map(({ nodes }) => nodes)).toEqual(sides.toReversed());
  }
});

test.each([
  ['circle', 3],
  ['circle', 5],
  ['star', 2],
  ['star', 4],
] as const)(
  'on the smallest stages, a %s of %i has room for a tear around any server and its client',
  (shape, size) => {
    const plan: Plan = { cast: castOf(size, 2), shape, hasValues: shape === 'star' };
    for (const room of [296, 366].map((width) => roomOf({ width, height: 240 }, false))) {
      const whole = layoutWhole(room, plan);
      expect(misplaced(whole)).toEqual([]);
      for (const alone of plan.cast.servers) {
        const sides = [
          [alone, 'c2'],
          [...plan.cast.servers.filter((id) => id !== alone), 'c1'],
        ];
        const torn = layoutTorn(room, plan, sides, whole);
        expect([torn.grounds?.length, misplaced(torn)]).toEqual([2, []]);
      }
    }
  },
);

test.each([3, 5])('a tear around one of %i servers keeps their heights, and their order on each side', (size) => {
  const plan: Plan = { cast: castOf(size, 1), shape: 'circle', hasValues: false };
  const room = ROOMS[0]!;
  const whole = layoutWhole(room, plan);
  for (const alone of plan.cast.servers) {
    const others = plan.cast.servers.filter((id) => id !== alone);
    const torn = layoutTorn(room, plan, [[alone], [...others, 'c1']], whole);
    const fromLeft = ({ places }: Layout) => others.toSorted((a, b) => places[a]!.x - places[b]!.x);
    expect(fromLeft(torn)).toEqual(fromLeft(whole));
    for (const id of plan.cast.servers) {
      // The labels of the sides take some room at the bottom.
      expect(Math.abs(torn.places[id]!.y - whole.places[id]!.y)).toBeLessThan(30);
      expect(Math.abs(torn.places[id]!.x - whole.places[id]!.x)).toBeLessThan(room.width / 3);
    }
  }
});

test('servers and clients keep their places when a partition heals', () => {
  const plan: Plan = { cast: castOf(5, 2), shape: 'circle', hasValues: false };
  const sides = [
    ['n1', 'n2', 'c1'],
    ['n3', 'n4', 'n5', 'c2'],
  ];
  const moments = [{}, cutBetween(sides), {}, {}].map((links) => ({ world: { links } as World }));
  expect([0, 1, 3].map((seq) => latestSidesOf(plan.cast, moments, seq))).toEqual([null, sides, sides]);
  const whole = layoutWhole(ROOMS[0]!, plan);
  const torn = layoutTorn(ROOMS[0]!, plan, sides, whole);
  const { places, grounds } = layoutHealed(torn, whole);
  expect([places, grounds?.length]).toEqual([torn.places, 1]);
  expect(places).not.toEqual(whole.places);
});

test('a message between two points that coincide still has a side for its label', () => {
  const { x, y } = rightOf({ x: 5, y: 5 }, { x: 5, y: 5 });
  expect(Math.hypot(x, y)).toBe(1);
});

test('three servers on a low phone have room for the tag “promised 1:n1”', () => {
  const plan: Plan = { cast: castOf(3, 2), shape: 'circle', hasValues: false };
  expect(layoutWhole(roomOf({ width: 366, height: 220 }, false), plan).tagWidth).toBeGreaterThanOrEqual(96);
});

test('a client belongs to the only side that it reaches, to none if it reaches two, and else to its own', () => {
  const links = {
    ...cutBetween([
      ['n1', 'c1'],
      ['n2', 'n3'],
    ]),
    ...cutBetween([['c3'], names('n', 3)]),
  };
  expect(sidesOf(castOf(3, 3), links)).toEqual([['n1', 'c1'], ['n2', 'n3'], ['c3']]);
});

test('a resource that both sides reach does not join them', () => {
  const groups = [
    ['n1', 'c1'],
    ['n2', 'n3', 'c2'],
  ];
  expect(sidesOf(castOf(3, 2, 'n4'), cutBetween(groups))).toEqual(groups);
});

test('a side has a majority only if enough of its voters are running', () => {
  const servers = names('n', 6);
  const label = (
    side: readonly string[],
    down: string,
    voters: Member['voters'],
    status: 'down' | 'paused' = 'down',
  ): string => {
    const members = servers.map((id): Member => ({ id, voters, record: { status: id === down ? status : 'up' } }));
    const { count, rest } = sideLabelOf(side, servers, members, stageStrings.en);
    return count + rest;
  };
  expect(label(['n1', 'n2', 'n3', 'c1'], '', names('n', 5))).toBe('3 of 5 · a majority');
  expect(label(['n1', 'n2', 'n3'], 'n2', names('n', 5))).toBe('2 of 5 up · no majority');
  expect(label(['n1', 'n2'], 'n1', names('n', 3), 'paused')).toBe('1 of 3 up · no majority');
  expect(label(['n4', 'n5', 'n6'], '', names('n', 5))).toBe('2 of 5 · no majority');
  expect(label(['n1', 'n2', 'n3'], '', undefined)).toBe('3 of 6 servers');
});

test('values that do not fit in their slot are counted, and a long one continues on the next row', () => {
  const slot = { left: 0, right: 104, top: 0, bottom: 50, side: 'right' } as const;
  const texts = (values: readonly Entry[]): string[] =>
    chipsIn(slot, values, [], ROOMS[1]!.type).map(({ text }) => text);
  const values = ['a', 'b', 'c', 'd', 'e'].map((key): Entry => ({ text: `${key} = 1`, state: 'settled' }));
  expect(texts(values)).toEqual(['+2', 'c = 1', 'd = 1', 'e = 1']);
  expect(texts([{ text: 'holds x, token 4294967299', state: 'settled' }])).toEqual(['holds x', 'token 4294967299']);
});

test.each([
  [820, 460],
  [864, 572],
])('on a stage of %i by %i, two clients leave room beside the resource and at the edges', (width, height) => {
  const plan: Plan = { cast: castOf(3, 2, 'n4'), shape: 'rows', hasValues: false };
  const { c1, c2, n4 } = layoutWhole(roomOf({ width, height }, false), plan).places;
  expect(Math.min(c1!.x - c1!.halfWidth, width - c2!.x - c2!.halfWidth)).toBeGreaterThanOrEqual(20);
  expect(n4!.x - n4!.halfWidth - (c1!.x + c1!.halfWidth)).toBeGreaterThan(100);
});
