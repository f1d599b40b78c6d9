import { expect, test } from 'vitest';
import { overlap } from '#base/geometry.ts';
import type { RingKey } from '#model/panels/panels.ts';
import { linkId, type World } from '#model/world.ts';
import { murmur3x32 } from '#placement/hashes/murmur3.ts';
import { ringStrings } from '#ui/run/panels/kinds/ring/strings/en.ts';
import { bodyOf } from '#ui/run/stage/geometry/free-space.ts';
import { roomOf } from '#ui/run/stage/geometry/layout.ts';
import { offsetFrom, pointOn, wireOf } from '#ui/run/stage/geometry/route.ts';
import { strokeMeaning } from '#ui/run/stage/interaction/stroke.ts';
import { pairsOf, type Groups } from '#ui/run/stage/links/groups.ts';
import { layoutRing, type Seating } from './layout.ts';
import { marksOf } from './marks.ts';
import { letterOf, partitionRing, type RingPartition } from './partition.ts';

const seats = [0, 78, 188, 238, 284, 133].map((degrees, i) => ({
  node: `n${i + 1}`,
  tokens: [degrees / 360],
  isMember: i < 5,
  isDown: false,
}));
const keys = 'asp deer puma cow elk hog pup hen cat eel pig fly ram fox dog wolf wasp swan crab cod'
  .split(' ')
  .map((label): RingKey => ({ at: murmur3x32(label) / 2 ** 32, label, state: 'agreed', text: '' }));
const figure = { seats, keys, arcs: [], walk: null, change: null };
const DESKTOP = { width: 864, height: 572 };
const LAPTOP = { width: 830, height: 358 };
const NODES = [...seats.map(({ node }) => node), 'c1'];
const SPLITS = Array.from({ length: 63 }, (_, i) =>
  [0, 1].map((side) => NODES.filter((_node, bit) => (((i + 1) >> bit) & 1) === side)),
);

function draw(groups: Groups, size = LAPTOP, seating: Seating = seats) {
  const cuts = groups.flatMap((side, i) =>
    side.flatMap((a) =>
      groups
        .toSpliced(i, 1)
        .flat()
        .map((b) => linkId(a, b)),
    ),
  );
  const links = Object.fromEntries(cuts.map((id) => [id, { cut: true }])) as World['links'];
  const ring = layoutRing(roomOf(size, false), seating, ['c1']);
  return { dial: ring.dial, whole: ring.layout, ...partitionRing(ring, seating, links, ringStrings.en.partition) };
}

const split = (text: string): Groups => text.split(' | ').map((side) => side.split(' '));
const sorted = (groups: Groups): readonly string[] => groups.map((side) => side.toSorted().join()).sort();
const textsOf = ({ labels, list }: RingPartition): readonly string[] => [...labels, ...list].map(({ text }) => text);

/** The sides as the picture shows them. A node that touches the tear is on neither. */
function shownSides({ layout: { tear, places }, badges, islands }: RingPartition): Groups {
  if (tear === undefined && badges.length === 0) {
    const isolated = islands.map((island) => island.places.map(({ id }) => id));
    return [...isolated, Object.keys(places).filter((id) => !isolated.flat().includes(id))];
  }
  if (tear === undefined)
    return [0, 1].map((i) => badges.flatMap(({ side, place }) => (side === i && place ? [place.id] : [])));
  return [-1, 1].map((sign) =>
    Object.keys(places).filter((id) => sign * offsetFrom(tear.line, places[id]!) > places[id]!.halfHeight + tear.reach),
  );
}

test('neighbours are cut off by a straight tear, and their client moves to their side', () => {
  const groups = split('n1 n2 n6 | n3 n4 n5 c1');
  const drawn = draw(groups);
  expect(sorted(shownSides(drawn))).toEqual(sorted(groups));
  expect(textsOf(drawn)).toEqual(['2 of 5 servers', '3 of 5 servers']);
  const unmoved = { ...drawn, layout: { ...drawn.layout, places: drawn.whole.places } };
  expect(sorted(shownSides(unmoved))).not.toEqual(sorted(groups));
});

test('a line across the ring is a partition, although it does not reach the spare server', () => {
  const { dial, whole } = draw([]);
  const line = [-1, 1].map((end) => ({ x: dial.centre.x + 130 * end, y: dial.centre.y + 70 * end }));
  const { spares: _, ...withoutSpares } = whole;
  expect(strokeMeaning(line, withoutSpares, {})?.choice.type).toBe('cut');
  expect(strokeMeaning(line, whole, {})?.choice).toEqual({
    type: 'partition',
    groups: split('n1 n2 n6 c1 | n3 n4 n5'),
  });
});

test('servers that are not neighbours share a letter, and only isolated ones have a torn edge', () => {
  const together = draw(split('n1 n3 | n2 n4 n5 n6 c1'));
  expect(together.badges.flatMap(({ side, place }) => (letterOf(side) === 'A' && place ? [place.id] : []))).toEqual([
    'n1',
    'n3',
  ]);
  expect(textsOf(together)).toEqual(['Sides of the partition', 'n1, n3', 'n2, n4, n5, n6, c1']);
  expect(together.islands).toEqual([]);
  expect(draw(split('n1 | n3 | n2 n4 n5 n6 c1')).islands).toMatchObject([
    { places: [{ id: 'n1' }] },
    { places: [{ id: 'n3' }] },
  ]);
});

test.each(['n4 | n1 n2 n3 n5 n6 c1', 'n1 | n3 | n2 n4 n5 n6 c1'])('on a phone, %s has only torn edges', (text) => {
  const drawn = draw(split(text), { width: 366, height: 260 });
  expect([drawn.layout.tear, drawn.badges, textsOf(drawn)]).toEqual([undefined, [], []]);
  expect(sorted(shownSides(drawn))).toEqual(sorted(split(text)));
});

test('isolated servers keep their letters if a note refers to them', () => {
  const drawn = draw(split('n1 | n3 | n2 n4 n5 n6'));
  expect(textsOf(drawn).join(' ')).toMatch(/c1 reaches .*A, B and C.*Sides/);
  expect(drawn.badges).not.toEqual([]);
});

test.each(['n1 n2 | n3 n4 n5', 'n1 n3 | n2 n4 n5'])('nodes that reach both sides of %s say so', (text) => {
  const drawn = draw(split(text));
  expect(drawn.sides).toEqual(split(text));
  expect(textsOf(drawn).join(' ')).toContain('c1 reaches both sides n6 reaches both sides');
});

test.each([DESKTOP, LAPTOP, { width: 366, height: 240 }, { width: 366, height: 260 }])(
  'at $height px, every split shows its sides, keeps the members in place and covers no name',
  { tags: 'slow' },
  (size) => {
    for (const groups of SPLITS) {
      const drawn = draw(groups, size);
      const { dial, whole, layout, taken, list } = drawn;
      const name = groups.join(' | ');
      expect(sorted(shownSides(drawn)), name).toEqual(sorted(groups));
      expect(layout.servers.slice(0, 5)).toEqual(whole.servers.slice(0, 5));
      expect(list.length > 0, name).toBe(layout.tear === undefined && groups.every((side) => side.length > 1));
      const names = marksOf(dial, figure, drawn).keys.flatMap(({ label }) => label?.box ?? []);
      const boxes = [...taken, ...names, ...['n6', 'c1'].map((id) => bodyOf(layout.places[id]!))];
      expect(
        boxes.filter((a, i) => boxes.slice(0, i).some((b) => overlap(a, b) > 1)),
        name,
      ).toEqual([]);
    }
  },
);

test.each([3, 4, 5, 6, 7, 8, 9])(
  'with %i servers, no tear runs between two nodes of one side',
  { tags: 'slow' },
  (count) => {
    const ids = Array.from({ length: count }, (_, i) => `n${i + 1}`);
    let tears = 0;
    for (const tokens of [1, 3, 16]) {
      const seating = ids.map((node) => ({
        node,
        isMember: true,
        tokens: Array.from({ length: tokens }, (_, i) => murmur3x32(`${node}-${i}`) / 2 ** 32),
      }));
      for (let bits = 1; bits < 2 ** (count - 1); bits++) {
        const groups = [0, 1].map((side) =>
          ['c1', ...ids].filter((_, i) => (((2 * bits + (bits % 3 === 0 ? 1 : 0)) >> i) & 1) === side),
        );
        const drawn = draw(groups, LAPTOP, seating);
        expect(sorted(shownSides(drawn))).toEqual(sorted(groups));
        const { tear, places } = drawn.layout;
        if (tear === undefined) continue;
        tears++;
        for (const [a, b] of groups.flatMap(pairsOf))
          expect(
            offsetFrom(tear.line, pointOn(wireOf(drawn.layout, a, b), 0.5)) * offsetFrom(tear.line, places[a]!),
          ).toBeGreaterThan(0);
      }
    }
    expect(tears).toBeGreaterThan(count);
  },
);

test('on a desktop, every key keeps its name in every split', { tags: 'slow' }, () => {
  const unnamed = SPLITS.flatMap((groups) => {
    const drawn = draw(groups, DESKTOP);
    return marksOf(drawn.dial, figure, drawn).keys.flatMap(({ key, label }) =>
      label ? [] : `${key.label}: ${groups.join(' | ')}`,
    );
  });
  expect(unnamed).toEqual([]);
});
