/**
 * Tests the geometry of real runs on the stage of a window of 1366 × 650 px.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { replayToBranch } from '#app/narration/rounds/tell-run.ts';
import { boxAround, overlap } from '#base/geometry.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { RingPanel } from '#model/panels/panels.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import { ringStrings } from '#ui/run/panels/kinds/ring/strings/en.ts';
import { bodyOf, isFree } from '#ui/run/stage/geometry/free-space.ts';
import { roomOf } from '#ui/run/stage/geometry/layout.ts';
import { placeCounters } from '#ui/run/stage/nodes/counters.ts';
import type { Figure } from '#ui/run/stage/nodes/figures.ts';
import { layoutRing } from './layout.ts';
import { marksOf } from './marks.ts';
import { partitionRing } from './partition.ts';
import { distanceTo } from './text.ts';

const ring = await plugins.find(({ name }) => name === 'ring')!.load();
const ROOM = roomOf({ width: 830, height: 358 }, false);
const STAGE = { left: 0, top: 0, right: ROOM.width, bottom: ROOM.height };

/** The different pictures of a run: after each line of its plan, and after each event with one of these effects. */
function picturesOf(scenario: Scenario, until: number, changes = ['invoke', 'persist']) {
  const length = [...play(ring.protocol, scenario, clockSchedulerUntil(scenario, until), 3_000)].length - 1;
  const { moments, checkStates } = replayToBranch(ring, { version: 1, scenario, script: [], length });
  const seen = new Set<string>();
  return moments.flatMap((moment, seq) => {
    const isRoutine = moment.choice?.type === 'deliver' || moment.choice?.type === 'fire';
    if (isRoutine && !moment.effects.some(({ type }) => changes.includes(type))) return [];
    const panel = ring.views.en.panels(moment, checkStates[seq]!.observed, moments)[0] as RingPanel | undefined;
    if (panel?.servers === undefined) return [];
    const { seats, walk, change } = panel.servers;
    const { links } = moment.world;
    const id = JSON.stringify([seats, links, panel.keys.length, walk?.key, walk?.stops.map(({ node }) => node)]);
    if (seen.has(id)) return [];
    seen.add(id);
    const whole = layoutRing(ROOM, seats, scenario.clients, scenario.off.length > 0);
    const partition = partitionRing(whole, seats, links, ringStrings.en.partition);
    return [
      { ...partition, dial: whole.dial, marks: marksOf(whole.dial, { ...panel, seats, walk, change }, partition) },
    ];
  });
}

function overlapsIn({
  layout,
  labels,
  list,
  marks: { walk, keys },
}: ReturnType<typeof picturesOf>[number]): readonly string[] {
  const texts = [
    ...labels,
    ...list,
    ...keys.flatMap(({ label }) => label ?? []),
    ...(walk === null ? [] : [walk.label, ...walk.stops, { text: 'the key', box: boxAround(walk.dot, 5) }]),
    ...layout.clients.map((place) => ({ text: place.id, box: bodyOf(place) })),
  ];
  return texts.flatMap(({ text, box }, i) =>
    [
      ...texts.slice(0, i).flatMap((other) => (overlap(box, other.box) > 0 ? [other.text] : [])),
      // The corners of a stop's box are rounded.
      ...layout.servers.flatMap((place) => (distanceTo(box, place) < place.halfWidth - 4 ? [place.id] : [])),
      ...(isFree(box, [], STAGE) ? [] : ['the edge']),
    ].map((other) => `${text} overlaps ${other}`),
  );
}

test.each(ring.scenarios)('$id has no overlaps, and its partitions are straight tears', ({ scenario, until }) => {
  const pictures = picturesOf(scenario, until);
  expect(pictures).not.toEqual([]);
  expect(pictures.flatMap(overlapsIn)).toEqual([]);
  const split = pictures.filter(({ sides }) => sides.length === 2 && scenario.config['tokens'] === 1);
  expect(split.filter(({ layout }) => layout.tear === undefined).map(({ sides }) => sides)).toEqual([]);
});

function hashedRing(count: number, tokens: number, copies: number) {
  const servers = Array.from({ length: count }, (_, i) => `n${i + 1}`);
  const keys = 'x y z w a b c d cart user42'.split(' ');
  const plan = parsePlan(keys.map((key, i) => `${10 + 70 * i}ms request c1 put ${key} 1`).join('\n'));
  return picturesOf(
    { ...ring.scenarios[0]!.scenario, servers, config: { tokens, copies, syncEvery: 0 }, plan },
    700,
    [],
  );
}

test.each([3, 4, 5, 6, 7, 8, 9])('%i servers have no overlaps with 1, 3 or 16 tokens', (count) => {
  for (const tokens of [1, 3, 16])
    for (const copies of new Set([3, count]))
      expect(hashedRing(count, tokens, copies).flatMap(overlapsIn), `${tokens} tokens, N = ${copies}`).toEqual([]);
});

test('among virtual nodes, the stops are named, and two in one place would be found', () => {
  const picture = hashedRing(4, 3, 3).find(({ marks }) => marks.walk !== null)!;
  const walk = picture.marks.walk!;
  expect(walk.stops.map(({ text }) => text)).toEqual(['1 n3', '2 n4', '3 n2']);
  const stops = walk.stops.with(2, { ...walk.stops[2]!, box: walk.stops[1]!.box });
  expect(overlapsIn({ ...picture, marks: { ...picture.marks, walk: { ...walk, stops } } })).toEqual([
    '3 n2 overlaps 2 n4',
  ]);
});

test.each(['clockwise-write', 'partition-siblings'])(
  'in %s, every counter is outside the ring, with its heading',
  (name) => {
    const { scenario, until } = ring.scenarios.find(({ id }) => id === name)!;
    for (const { dial, layout, marks, taken, tears } of picturesOf(scenario, until))
      for (const place of layout.servers.slice(0, 5)) {
        const summary = { counter: { nodes: [place.id], need: 2, of: 3, unit: 'ack' } };
        const obstacles = [
          ...marks.taken,
          ...taken,
          ...tears,
          ...Object.values(layout.places).map((one) => bodyOf(one)),
        ];
        const [counter] = placeCounters(
          [{ id: place.id, place, summary } as unknown as Figure],
          null,
          layout,
          obstacles,
        );
        expect(distanceTo(counter!, dial.centre)).toBeGreaterThan(dial.walkRadius);
        expect(counter!.form.fontSize, place.id).toBeGreaterThan(0);
      }
  },
);
