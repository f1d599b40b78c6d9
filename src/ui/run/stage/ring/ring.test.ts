import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { boxAround, overlap } from '#base/geometry.ts';
import { textWidth } from '#base/text-width.ts';
import type { RingKey } from '#model/panels/panels.ts';
import type { RingSeat, WalkStop } from '#model/panels/server-ring.ts';
import { murmur3x32 } from '#placement/hashes/murmur3.ts';
import { bodyOf } from '#ui/run/stage/geometry/free-space.ts';
import { roomOf } from '#ui/run/stage/geometry/layout.ts';
import { clockwise, dialOf } from './dial.ts';
import { layoutRing } from './layout.ts';
import { marksOf, tagBox, type RingFigure } from './marks.ts';
import { distanceTo } from './text.ts';

const DESKTOP = { width: 864, height: 572 };
const SIZES = [DESKTOP, { width: 660, height: 380 }, { width: 366, height: 330 }];

function figureOf(tokens: readonly (readonly number[])[], keys: readonly number[] = []): RingFigure {
  return {
    seats: tokens.map((own, index): RingSeat => ({
      node: `n${index + 1}`,
      tokens: own,
      isMember: true,
      isDown: false,
    })),
    keys: keys.map((at, index): RingKey => ({ at, label: `key${index}`, state: 'agreed', text: '' })),
    arcs: [],
    walk: null,
    change: null,
  };
}

const turn = fc.integer({ min: 0, max: 999 }).map((at) => at / 1_000);
const oneTokenEach = fc.uniqueArray(turn, { minLength: 1, maxLength: 9 }).map((all) => all.map((at) => [at]));

test('servers with room sit exactly at their tokens, clockwise from the top', () => {
  const figure = figureOf([[0], [0.25], [0.5]]);
  const dial = dialOf(DESKTOP, figure.seats);
  const { centre, radius } = dial;
  const offsets = dial.seats.map(({ x, y }) => [x - centre.x, y - centre.y].map((px) => Math.round(px / radius) + 0));
  expect(offsets).toEqual([
    [0, -1],
    [1, 0],
    [0, 1],
  ]);
  expect(marksOf(dial, figure).ticks).toEqual([]);
});

test('crowded servers are pushed apart in their order, and stay on the stage', async () => {
  await fc.assert(
    fc.property(oneTokenEach, fc.constantFrom(...SIZES), (tokens, size) => {
      const { seats, seatRadius } = dialOf(size, figureOf(tokens).seats);
      expect(seats.toSorted((a, b) => a.turn - b.turn)).toEqual(seats.toSorted((a, b) => a.token - b.token));
      const distances = seats.flatMap((a, i) => seats.slice(0, i).map((b) => Math.hypot(a.x - b.x, a.y - b.y)));
      expect(Math.min(...distances)).toBeGreaterThan(2 * seatRadius);
      const margins = seats.flatMap(({ x, y }) => [x, y, size.width - x, size.height - y]);
      expect(Math.min(...margins)).toBeGreaterThan(seatRadius);
    }),
    { seed: 1, numRuns: 60 },
  );
});

test('every token at which no server is drawn gets a tick', () => {
  const figure = figureOf([[0.1], [0.11], [0.12, 0.6, 0.8]]);
  const dial = dialOf(DESKTOP, figure.seats);
  expect(marksOf(dial, figure).ticks.map(({ node, at }) => `${node} ${at}`)).toEqual([
    'n1 0.1',
    'n2 0.11',
    'n3 0.12',
    'n3 0.8',
  ]);
  expect(dial.seats[2]!.turn).toBe(0.6);
});

test('the caption in the middle is wrapped on a phone', () => {
  const change = { newcomer: 'n1', keys: [], count: '12 of 22', caption: 'keys have a new replica' };
  const figure = { ...figureOf([[0], [0.25], [0.5]], [0.1]), change };
  const linesAt = (size: typeof DESKTOP) => marksOf(dialOf(size, figure.seats), figure).middle.map(({ text }) => text);
  expect(linesAt(DESKTOP)).toEqual(['12 of 22', 'keys have a new replica']);
  expect(linesAt({ width: 366, height: 230 })).toEqual(['12 of 22', 'keys have', 'a new replica']);
});

test('every key lies on the ring, and no label covers a server or another label', async () => {
  await fc.assert(
    fc.property(oneTokenEach, fc.array(turn, { maxLength: 30 }), fc.constantFrom(...SIZES), (tokens, at, size) => {
      const figure = figureOf(tokens, at);
      const dial = dialOf(size, figure.seats);
      const { keys } = marksOf(dial, figure);
      const boxes = keys.flatMap(({ label }) => label?.box ?? []);
      for (const { x, y } of keys) expect(Math.hypot(dial.centre.x - x, dial.centre.y - y)).toBeCloseTo(dial.radius);
      const distances = dial.seats.flatMap((seat) => boxes.map((box) => distanceTo(box, seat)));
      expect(Math.min(...distances)).toBeGreaterThan(dial.seatRadius);
      expect(boxes.filter((a, i) => boxes.slice(0, i).some((b) => overlap(a, b) > 0))).toEqual([]);
    }),
    { seed: 1, numRuns: 60 },
  );
});

test('the walk crosses the top of the ring, and its numbers do not cover each other', () => {
  const stop = (node: string, at: number, order: number): WalkStop => ({
    node,
    at,
    order,
    isFallback: false,
    reason: '',
    value: { text: '', state: 'none' },
  });
  const stops = [stop('n1', 0.1, 1), stop('n2', 0.101, 2), stop('n3', 0.5, 3)];
  const figure = { ...figureOf([[0.1], [0.101], [0.5]]), walk: { key: 'x', at: 0.9, stops } };
  const dial = dialOf(DESKTOP, figure.seats);
  const [first, second, third] = marksOf(dial, figure).walk!.stops;
  expect([first!.along, third!.along]).toEqual([clockwise(0.9, 0.1), clockwise(0.9, 0.5)]);
  expect(Math.hypot(first!.x - second!.x, first!.y - second!.y)).toBeGreaterThan(2 * dial.numberRadius);
  expect([first!.token === null, third!.token === null]).toEqual([false, true]);
});

test.each(SIZES)('clients and spare servers stay clear of the ring and of each other at $width px', (size) => {
  const seats = figureOf([[0], [0.2], [0.5], [0.7], [0.4]]).seats.map((seat, i) => ({ ...seat, isMember: i < 4 }));
  for (const clients of [['c1'], ['c1', 'c2', 'c3', 'c4', 'c5']]) {
    const { dial, layout } = layoutRing(roomOf(size, false), seats, clients);
    const boxes = [...clients, 'n5'].map((id) => bodyOf(layout.places[id]!));
    expect(Math.min(...boxes.map((box) => distanceTo(box, dial.centre)))).toBeGreaterThan(dial.walkRadius);
    expect(boxes.filter((a, i) => boxes.slice(0, i).some((b) => overlap(a, b) > 0))).toEqual([]);
  }
});

test('when a server joins, it takes its seat and no other node moves', () => {
  const { seats } = figureOf([[0], [0.2], [0.5], [0.21]]);
  const placesWith = (members: number) =>
    layoutRing(
      roomOf(DESKTOP, false),
      seats.map((seat, i) => ({ ...seat, isMember: i < members })),
      ['c1'],
    ).layout.places;
  const [before, after] = [placesWith(3), placesWith(4)];
  expect(Object.keys(after).filter((id) => after[id]!.x !== before[id]!.x || after[id]!.y !== before[id]!.y)).toEqual([
    'n4',
  ]);
});

test('all twenty keys of the story are labelled on a desktop, before and after the join', { tags: 'slow' }, () => {
  const names = 'asp deer puma cow elk hog pup hen cat eel pig fly ram fox dog wolf wasp swan crab cod'.split(' ');
  const keys = names
    .toSorted()
    .map((label): RingKey => ({ at: murmur3x32(label) / 2 ** 32, label, state: 'agreed', text: '' }));
  const figure = figureOf([0, 78, 188, 238, 284, 133].map((degrees) => [degrees / 360]));
  const unlabelled: string[] = [];
  for (let height = 420; height <= 640; height += 4)
    for (const members of [5, 6]) {
      const seats = figure.seats.map((seat, i) => ({ ...seat, isMember: i < members }));
      const { dial } = layoutRing(roomOf({ width: 867, height }, false), seats, ['c1']);
      const marks = marksOf(dial, { ...figure, seats, keys });
      unlabelled.push(...marks.keys.flatMap(({ key, label }) => (label === null ? `${key.label} at ${height}` : [])));
    }
  expect(unlabelled).toEqual([]);
});

test.each([
  [296, 1],
  [336, 3],
  [366, 5],
])('on a phone’s stage of %i px with %i clients, neighbouring servers stay apart', (width, count) => {
  const seats = [0, 1, 2, 3, 4].map((i) => ({ node: `n${i + 1}`, tokens: [i / 5], isMember: true }));
  const clients = Array.from({ length: count }, (_, i) => `c${i + 1}`);
  const { dial } = layoutRing(roomOf({ width, height: 240 }, false), seats, clients);
  expect(dial.radius).toBeGreaterThan(3 * dial.seatRadius);
});

test('the label of a request’s key stays clear of the scenario’s title', () => {
  const room = roomOf({ width: 830, height: 358 }, false);
  const figure = figureOf([[0], [0.22], [0.52], [0.66], [0.79]]);
  const { dial } = layoutRing(room, figure.seats, ['c1']);
  for (let at = 0; at < 1; at += 0.01) {
    const { box } = marksOf(dial, { ...figure, walk: { key: 'user42', at, stops: [] } }).walk!.label;
    expect(overlap(box, { left: 0, top: 0, right: 400, bottom: room.top })).toBe(0);
  }
});

test('the scenario’s title covers neither the dot of a key nor a named stop', () => {
  const room = roomOf({ width: 820, height: 460 }, false);
  const figure = figureOf([[0.97, 0.4], [0.25], [0.5], [0.7]]);
  const { dial } = layoutRing(room, figure.seats, ['c1']);
  const stop = { node: 'n1', order: 1, at: 0.97 } as WalkStop;
  for (const at of [0.95, 0.96, 0.965]) {
    const { dot, stops } = marksOf(dial, { ...figure, walk: { key: 'g', at, stops: [stop] } }).walk!;
    expect([boxAround(dot, 5), stops[0]!.box].map((box) => overlap(box, dial.title!))).toEqual([0, 0]);
  }
});

test.each([358, 420, 600])(
  'on a stage %i px high, the top server is below the label of a rule that is off',
  (height) => {
    const room = roomOf({ width: 830, height }, false);
    const { dial } = layoutRing(room, figureOf([[0], [0.3], [0.6]]).seats, ['c1'], true);
    expect(dial.seats[0]!.y - dial.seatRadius).toBeGreaterThanOrEqual(room.top);
  },
);

test('a numbered stop makes way for its server’s tag', () => {
  const figure = figureOf([[0], [0.5]]);
  const dial = dialOf(DESKTOP, figure.seats);
  const stop: WalkStop = {
    node: 'n2',
    at: 0.5,
    order: 1,
    isFallback: false,
    reason: '',
    value: { text: '', state: 'none' },
  };
  const walk = { key: 'x', at: 0.25, stops: [stop] };
  const tag = tagBox(dial, 'n2', 'clock +5 s');
  const covered = [[], [tag]].map(
    (tags) => overlap(marksOf(dial, { ...figure, walk, tags }).walk!.stops[0]!.box, tag) > 0,
  );
  expect(covered).toEqual([true, false]);
});

test('on a phone, a client’s card has room for the shopping cart', () => {
  const room = roomOf({ width: 366, height: 264 }, false);
  const { layout } = layoutRing(room, figureOf([[0], [0.5]]).seats, ['c1', 'c2'], false, true);
  expect(2 * layout.clients[0]!.halfWidth - 6).toBeGreaterThan(textWidth('milk+eggs+bread', room.type.min));
});
