import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { overlap, type Box, type Size } from '#base/geometry.ts';
import { contains, isFree, outlineOf } from '#ui/run/stage/geometry/free-space.ts';
import { areaOf, roomOf } from '#ui/run/stage/geometry/layout.ts';
import { placeCounters } from '#ui/run/stage/nodes/counters.ts';
import type { Figure } from '#ui/run/stage/nodes/figures.ts';
import type { Site } from './contents.ts';
import { layoutSites, type SiteLayout } from './layout.ts';
import { partitionSites, placeSideLabel } from './partition.ts';
import { labelServers } from './server-labels.ts';

const DESKTOP = { width: 868, height: 592 };
const PHONE = { width: 366, height: 264 };
/** The stage on a desktop, in a low window, in a small one, above the timeline and on two phones. */
const STAGES = [
  DESKTOP,
  { width: 830, height: 358 },
  { width: 660, height: 388 },
  { width: 780, height: 260 },
  PHONE,
  { width: 366, height: 380 },
];
const NAMES = ['Frankfurt', 'Dublin', 'Virginia', 'Oregon', 'Tokyo'];

/** `counts` has the number of servers in each site, and `clients` the index of each client's site. */
function sitesOf(counts: readonly number[], clients: readonly number[] = [0], names = NAMES): readonly Site[] {
  return counts.map((count, site) => ({
    name: names[site]!,
    servers: Array.from({ length: count }, (_, i) => `${NAMES[site]!.slice(0, 3).toLowerCase()}-${i + 1}`),
    clients: clients.flatMap((at, i) => (at % counts.length === site ? [`c${i + 1}`] : [])),
  }));
}

const place = (size: Size, sites: readonly Site[], hasValues = false) =>
  layoutSites(roomOf(size, false), sites, hasValues);

const grown = ({ left, right, top, bottom }: Box): Box => ({
  left: left - 1,
  right: right + 1,
  top: top - 1,
  bottom: bottom + 1,
});

/** Lists whatever covers something else, or is not where it belongs. */
function flawsOf({ layout, boxes, lines }: SiteLayout, sites: readonly Site[]): readonly string[] {
  const parts = sites.flatMap(({ name, servers, clients }, index) => [
    { name, within: boxes[index]!, boxes: [boxes[index]!.title] },
    ...[...servers, ...clients].map((id) => ({
      name: id,
      within: boxes[index]!,
      boxes: [
        ...outlineOf(layout.places[id]!, layout.crown, Math.min(46, layout.tagWidth)),
        ...[layout.slots.get(id) ?? []].flat(),
      ],
    })),
  ]);
  const labels = lines.flatMap(({ ends, label }) =>
    label ? [{ name: ends.join('–'), within: areaOf(layout), boxes: [label] }] : [],
  );
  const siteBoxes = boxes.map((box) => ({ name: `the box of ${box.name}`, within: areaOf(layout), boxes: [box] }));
  const misplaced = [[...parts, ...labels], siteBoxes].flatMap((all) =>
    all.filter((one) => {
      const others = all.filter((other) => other !== one).flatMap((other) => other.boxes);
      return one.boxes.some((box) => !isFree(box, [], one.within) || others.some((other) => overlap(box, other) > 1));
    }),
  );
  const touches = (name: string, point: { x: number; y: number }) =>
    contains(grown(boxes.find((box) => box.name === name)!), point);
  const loose = lines.filter(({ ends, from, to }) => !touches(ends[0], from) || !touches(ends[1], to));
  return [...misplaced.map(({ name }) => name), ...loose.map(({ ends }) => `the line ${ends.join('–')}`)];
}

describe('layoutSites', () => {
  const USUAL = [
    [1, 1],
    [3, 2],
    [1, 1, 1],
    [2, 2, 1],
    [3, 3, 3],
    [2, 2, 2, 1],
    [1, 1, 1, 1, 1],
    [2, 2, 2, 2, 1],
  ];

  test.each(USUAL.map((counts) => [counts]))(
    '%j has no overlaps, and every round trip between neighbours has a place',
    (counts) => {
      for (const size of STAGES) {
        const sites = sitesOf(counts);
        const placed = place(size, sites);
        expect(flawsOf(placed, sites), JSON.stringify(size)).toEqual([]);
        const unlabelled = placed.lines.filter(({ label, isDiagonal }) => label === null && !isDiagonal);
        expect(unlabelled, JSON.stringify(size)).toEqual([]);
      }
    },
  );

  test('any cluster fits any stage without overlaps', { tags: 'slow' }, async () => {
    const counts = fc
      .tuple(fc.integer({ min: 2, max: 5 }), fc.array(fc.nat(4), { minLength: 2, maxLength: 9, size: 'max' }))
      .map(([count, homes]) =>
        Array.from({ length: count }, (_, site) => homes.filter((at) => at % count === site).length),
      );
    const names = fc.constantFrom(
      NAMES,
      ['a', 'b', 'c', 'd', 'e'],
      NAMES.map((name) => `${name}-primary-data-centre-1`),
    );
    const cluster = fc.tuple(counts, fc.array(fc.nat(4), { maxLength: 5 }), names).map((parts) => sitesOf(...parts));
    await fc.assert(
      fc.property(cluster, fc.constantFrom(...STAGES), fc.boolean(), (sites, size, hasValues) => {
        expect(flawsOf(place(size, sites, hasValues), sites)).toEqual([]);
      }),
      { numRuns: 300 },
    );
  });

  test('the check reports a server that is moved onto its neighbour', () => {
    const sites = sitesOf([2, 2, 1]);
    const placed = place(DESKTOP, sites);
    const { places } = placed.layout;
    const moved = { ...places, 'fra-2': { ...places['fra-2']!, x: places['fra-1']!.x + 10 } };
    expect(flawsOf({ ...placed, layout: { ...placed.layout, places: moved } }, sites)).toEqual(['fra-1', 'fra-2']);
  });

  test('three regions have full-size servers on a desktop, and nine servers keep their tags on a phone', () => {
    expect(place(DESKTOP, sitesOf([2, 2, 1])).layout.servers[0]!.halfWidth).toBeGreaterThanOrEqual(41);
    expect(place(PHONE, sitesOf([3, 3, 3])).layout.tagWidth).toBeGreaterThan(0);
  });

  test('only the lines between sites that are not neighbours are diagonals', () => {
    const diagonalsOf = (counts: readonly number[]) =>
      place(DESKTOP, sitesOf(counts)).lines.filter(({ isDiagonal }) => isDiagonal);
    expect(diagonalsOf([1, 1, 1])).toEqual([]);
    expect(diagonalsOf([1, 1, 1, 1]).map(({ ends }) => ends.join())).toEqual(['Frankfurt,Virginia', 'Dublin,Oregon']);
    expect(diagonalsOf([1, 1, 1, 1, 1])).toHaveLength(5);
  });
});

test('labelServers drops what a site shares only if the names do not fit otherwise', () => {
  const sites = sitesOf([2, 1]).map((site) => ({
    ...site,
    servers: site.servers.map((id) => `etcd-${site.name}-${id.at(-1)}`),
  }));
  const labelsOn = (size: Size) => [...labelServers(sites, place(size, sites).layout).values()];
  expect(labelsOn(DESKTOP)).toEqual(['Frankfurt-1', 'Frankfurt-2', 'Dublin-1']);
  expect(labelsOn(PHONE)).toEqual(['1', '2', '1']);
});

describe('partitionSites', () => {
  const sites = sitesOf([2, 2, 1]);
  const partition = (text: string) =>
    partitionSites(
      sites,
      text.split(' | ').map((side) => side.split(' ')),
    );

  test('tears the sites that are cut off from most servers, although their client makes them as many nodes', () => {
    const { torn, islandSides, labelled } = partition('fra-1 fra-2 c1 | dub-1 dub-2 vir-1');
    expect(torn).toEqual(['Frankfurt']);
    expect(islandSides).toEqual([['dub-1', 'dub-2', 'vir-1']]);
    expect([...labelled.keys()]).toEqual(['Dublin', 'Frankfurt']);
  });

  test('leaves a line through a site to the islands', () => {
    const { torn, islandSides, labelled } = partition('fra-1 fra-2 dub-1 c1 | dub-2 vir-1');
    expect([torn, labelled.size, islandSides.length]).toEqual([[], 0, 2]);
  });

  test('shows a torn site and an isolated server at once', () => {
    const { torn, islandSides } = partition('fra-1 dub-1 dub-2 c1 | fra-2 | vir-1');
    expect(torn).toEqual(['Virginia']);
    expect(islandSides.slice(1)).toEqual([['fra-2']]);
  });
});

test('a site that is too narrow for its side’s label has it outside its box', () => {
  const label = { count: '1 of 5', rest: ' · no majority' };
  for (const size of STAGES) {
    const { boxes, layout } = place(size, sitesOf([2, 2, 1]));
    const placed = placeSideLabel(boxes[2]!, label, boxes, areaOf(layout))!;
    expect(placed.rest).toBe(label.rest);
    expect(isFree(placed, boxes, areaOf(layout))).toBe(true);
  }
});

test.each([[[2, 2, 1]], [[1, 2, 2]], [[3, 3, 1]], [[3, 2]]])(
  'in %j on a desktop, a counter covers no site’s box',
  (counts) => {
    const counter = { unit: 'ack', nodes: [], need: 3, of: 5 };
    const { layout, boxes, lines } = place(DESKTOP, sitesOf(counts));
    const taken = [
      ...boxes.map(({ title }) => title),
      ...lines.flatMap(({ label }) => label ?? []),
      ...Object.values(layout.places).flatMap((one) => outlineOf(one, layout.crown, layout.tagWidth)),
    ];
    for (const server of layout.servers) {
      const figure = { id: server.id, place: server, look: {}, summary: { counter } } as unknown as Figure;
      const [placed] = placeCounters([figure], null, layout, taken);
      const covered = boxes.filter((box) => overlap(box, placed!) > 0);
      expect(covered, server.id).toEqual([]);
    }
  },
);
