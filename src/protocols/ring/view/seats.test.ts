/** Tests the picture of the servers on the ring against runs of the scenarios. */
import { expect, test } from 'vitest';
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { RingPanel } from '#model/panels/panels.ts';
import type { ServerRing } from '#model/panels/server-ring.ts';
import type { Moment } from '#model/world.ts';
import ring from '#protocols/ring/index.ts';
import type { ScenarioId } from '#protocols/ring/scenarios/scenarios.ts';

function runUntil(id: ScenarioId, until: number) {
  const { scenario } = ring.scenarios.find((preset) => preset.id === id)!;
  let checkState = initialCheckState(ring, scenario);
  const run: Moment[] = [];
  for (const moment of play(ring.protocol, scenario, clockScheduler(scenario), 100_000)) {
    if (moment.world.now > until) break;
    if (run.length > 0) checkState = checkMoment(ring, checkState, moment, run.at(-1)!.world);
    run.push(moment);
  }
  return { run, world: run.at(-1)!.world, observed: checkState.observed };
}

function pictureAt(id: ScenarioId, until: number): RingPanel & ServerRing {
  const { run, observed } = runUntil(id, until);
  const panel = ring.views.en.panels(run.at(-1)!, observed, run)[0] as RingPanel;
  return { ...panel, ...panel.servers! };
}

const keysOn = ({ columns }: ServerRing, id: string): string[] =>
  columns.flatMap(({ key, cells }) => (id in cells ? `${key} ${cells[id]!.state}` : []));
const stopsOf = ({ walk }: ServerRing): string[] =>
  walk!.stops.map(({ order, node, reason, value }) => `${order} ${node}, ${reason}: ${value.text}, ${value.state}`);
const movesOf = ({ arcs }: RingPanel): unknown[] => arcs.flatMap(({ move }) => move ?? []);
const MOVING = ['elk', 'hog', 'pup', 'hen'];

test('the servers have their given positions, and the spare one is not a member', () => {
  const picture = pictureAt('add-a-server', 50);
  expect(picture.seats.map(({ tokens }) => Math.round(tokens[0]! * 360))).toEqual([0, 78, 188, 238, 284, 133]);
  expect(picture.seats.map(({ node }) => keysOn(picture, node).length)).toEqual([3, 4, 7, 3, 3, 0]);
  expect(picture.seats.filter(({ isMember }) => !isMember)).toMatchObject([{ node: 'n6' }]);
  expect([picture.change, picture.walk, movesOf(picture)]).toEqual([null, null, []]);
});

test('a join moves one arc and its four keys', () => {
  const picture = pictureAt('add-a-server', 120);
  expect(movesOf(picture)).toEqual([{ from: 'n3', to: 'n6' }]);
  expect(picture.change).toMatchObject({
    newcomer: 'n6',
    count: '4 of 20',
    comparison: { ring: 4, modulo: 17, all: 20 },
  });
  expect(keysOn(picture, 'n6')).toEqual(MOVING.map((key) => `${key} coming`));
  expect(picture.rows).toEqual(['n1', 'n2', 'n6', 'n3', 'n4', 'n5']);
});

test('only the next spare server is drawn', () => {
  const { seats } = pictureAt('clockwise-write', 50);
  expect(seats.filter(({ isOffstage }) => isOffstage).map(({ node }) => node)).toEqual(['n7', 'n8']);
});

test('a finished join stays marked during later operations', () => {
  const reading = pictureAt('add-a-server', 310);
  expect(movesOf(reading)).toEqual([{ from: 'n3', to: 'n6' }]);
  expect(keysOn(reading, 'n6')).toEqual(MOVING.map((key) => `${key} moved`));
  expect(keysOn(reading, 'n3').slice(0, 5)).toEqual([...MOVING.map((key) => `${key} dropped`), 'cat stored']);
  expect(stopsOf(reading)).toEqual(['1 n6, first replica after elk: elk = 5, stored']);
});

test('a write walks to its replicas, and its value is pending until it is acknowledged', () => {
  expect(stopsOf(pictureAt('clockwise-write', 120))).toEqual([
    '1 n3, first replica after x: x = 1, pending',
    '2 n4, second replica: on its way, none',
    '3 n5, third replica: on its way, none',
  ]);
  const { walk, summary } = pictureAt('clockwise-write', 150);
  expect(walk!.stops.map(({ value }) => value.state)).toEqual(['stored', 'stored', 'stored']);
  expect(summary).toEqual(['x belongs on n3, n4 and n5.', 'A write needs W = 2 copies.']);
});

test('the walk continues to the servers that stand in for crashed replicas', () => {
  const picture = pictureAt('replicas-down', 240);
  expect(picture.seats.filter(({ isDown }) => isDown).map(({ node }) => node)).toEqual(['n4', 'n5']);
  expect(stopsOf(picture)).toEqual([
    '1 n3, first replica after x: x = 1, stored',
    '2 n4, second replica: no copy, none',
    '3 n5, third replica: no copy, none',
    '2 n6, stands in for n4: x = 1, stored',
    '3 n1, stands in for n5: x = 1, stored',
  ]);
});

test('the switch offers one to three copies, each with majority quorums', () => {
  const { copies } = pictureAt('add-a-server', 50);
  expect(copies.map(({ isChosen, config }) => [isChosen, config])).toEqual([
    [true, { copies: 1, readQuorum: 1, writeQuorum: 1 }],
    [false, { copies: 2, readQuorum: 2, writeQuorum: 2 }],
    [false, { copies: 3, readQuorum: 2, writeQuorum: 2 }],
  ]);
});

type Case = readonly [id: ScenarioId, until: number, node: string, text: string];

const stopAt = (id: ScenarioId, until: number, node: string) =>
  pictureAt(id, until).walk!.stops.find((stop) => stop.node === node)!;

test.each<Case>([
  ['hints-count', 511, 'n3', 'keeps hints for n1 and n2'],
  ['hint-dropped', 750, 'n1', 'deleted its hint for n3'],
  ['plain-vectors', 210, 'n3', 'wrongly overwrote x = red'],
  ['last-arrival', 410, 'n1', 'wrongly overwrote x = 2'],
  ['clock-skew', 430, 'n2', 'discarded “new” (timestamp 410)'],
  ['strict-refuses', 810, 'n3', 'gave up with 1 of 2 responses'],
  ['write-quorum-off', 110, 'n3', 'acknowledged with 1 of 2 copies'],
  ['read-quorum-off', 210, 'n1', 'waited for only 1 of 2 responses'],
  ['new-then-old', 490, 'n2', 'in the read’s quorum'],
  ['smart-client', 110, 'n3', 'asked directly by c1'],
])('in %s at %i ms, the row of %s says: %s', (id, until, node, text) => {
  expect(stopAt(id, until, node).remark).toBe(text);
});

test.each<Case>([
  ['persist-off', 140, 'n2', 'not on disk'],
  ['clock-skew', 430, 'n2', 'timestamp 5110'],
  ['shopping-cart', 2_140, 'n1', 'was milk | milk+eggs+bread'],
  ['hints-stay', 600, 'n1', 'hint for n4'],
  ['names-reused', 2_310, 'n1', 'version n1:1'],
  ['names-reused', 2_310, 'n3', 'version n1:1'],
])('in %s at %i ms, the copy on %s says: %s', (id, until, node, text) => {
  expect(stopAt(id, until, node).value.note).toBe(text);
});

test.each([
  ['plain-vectors', 210, 'c2’s write of “blue” had not seen “red”.'],
  ['context-ignored', 310, 'c2’s write of “blue” had not seen “white”.'],
  ['clock-skew-siblings', 640, '“new” descends from “old”, so the clocks do not matter.'],
  ['add-a-server', 150, 'n6 has joined, and now serves reads.'],
] as const)('in %s at %i ms, the summary says: %s', (id, until, text) => {
  expect(pictureAt(id, until).summary[1]).toBe(text);
});

test('the rows show a write that has lost to a wrong clock, once it is acknowledged', () => {
  const rowsAt = (id: ScenarioId, until: number) =>
    pictureAt(id, until).walk!.stops.map(({ copy, remark }) => [copy!.state, remark]);
  expect(rowsAt('clock-skew', 800)).toEqual(Array(3).fill(['lost', 'beats “new” (timestamp 410)']));
  expect(rowsAt('clock-skew', 415).flat()).not.toContain('lost');
  expect(rowsAt('clock-skew-siblings', 800).flat()).not.toContain('lost');
});

test('a version whose number was reused is in conflict, and is not called stale', () => {
  expect(stopAt('names-reused', 2_310, 'n3').copy!.state).toBe('conflict');
});

test('the first story has no notes, and an ordinary overwrite has no remark', () => {
  for (const until of [120, 140, 400])
    expect(pictureAt('clockwise-write', until).walk!.stops.filter(({ remark, value }) => remark || value.note)).toEqual(
      [],
    );
  expect(pictureAt('put-and-get', 750).walk!.stops.filter(({ remark }) => remark)).toEqual([]);
});

test('a copy that awaits its update is stale only if the write was acknowledged', () => {
  expect(stopAt('read-repair', 935, 'n4').copy!.state).toBe('stale');
  expect(stopAt('put-and-get', 725, 'n4').copy!.state).toBe('coming');
});

test('a copy that lacks only a concurrent version names it, and is not called stale', () => {
  expect(stopAt('partition-siblings', 1_220, 'n4')).toMatchObject({
    copy: { state: 'conflict' },
    value: { text: 'x = right', note: 'lacks sibling “left”' },
  });
});

test.each([
  ['serve-unready', 630],
  ['joining-not-written', 700],
] as const)('in %s, a key is not on its way before its holder knows the new ring', (id, until) => {
  expect(keysOn(pictureAt(id, until), 'n5')).toEqual(['w missing']);
});

test('a copy that is lost in a crash was not overwritten', () => {
  expect(stopAt('persist-off', 300, 'n1')).toMatchObject({ remark: '', value: { text: 'no copy', note: '' } });
});

test('a deleted hint or copy stays in its row', () => {
  expect(pictureAt('hinted-handoff', 1_800).columns[0]!.cells['n1']).toMatchObject({
    state: 'dropped',
    formerHome: 'n4',
  });
  expect(keysOn(pictureAt('dropped-early', 637), 'n2')).toEqual(['y dropped']);
});

test('a server that two writes ask stands in for the one that reaches it', () => {
  expect(stopAt('partition-siblings', 615, 'n1').reason).toBe('stands in for n3');
});

test.each<readonly [ScenarioId, number, string]>([
  ['strict-refuses', 740, 'A read needs R = 2 responses.'],
  ['strict-refuses', 810, 'A write needs W = 2 copies.'],
  ['stale-share', 150, 'A read needs R = 1 response. Stale reads: 1 of 1.'],
  ['new-then-old', 490, 'Another read has already returned x = 2.'],
  ['shopping-cart', 2_140, 'c1 wrote milk+eggs → milk → milk+eggs+bread.'],
  ['shopping-cart', 900, 'A write needs W = 2 copies.'],
  ['merkle', 432, 'n2 and n3 compared 4 levels of their hash trees.'],
  ['hash-names-only', 492, 'The hash trees of n2 and n4 matched.'],
  ['serve-unready', 630, 'It has 1 live copy on its replicas.'],
  ['older-ring', 745, 'n1 went back from ring version 5 to 4.'],
])('in %s at %i ms, the summary says: %s', (id, until, text) => {
  expect(pictureAt(id, until).summary[1]).toBe(text);
});

const stage = (await ring.stageView!()).en;

test.each<Case>([
  ['preference-lists', 110, 'n3', 'rack b'],
  ['clock-skew', 110, 'n3', 'clock +5 s'],
  ['older-ring', 745, 'n1', 'ring v4'],
])('in %s at %i ms, the tag of %s says: %s', (id, until, node, text) => {
  const { world, observed } = runUntil(id, until);
  expect(stage.server(world.nodes[node]!, node, observed).detail).toBe(text);
});

test.each<Case>([
  ['read-quorum-off', 210, 'c2', 'no value'],
  ['merkle', 432, 'n3', 'f = 6'],
])('in %s at %i ms, a message to %s says: %s', (id, until, node, text) => {
  const packets = runUntil(id, until).world.packets.filter(({ to }) => to === node);
  expect(packets.map(({ message }) => stage.message(message)?.text)).toContain(text);
});
