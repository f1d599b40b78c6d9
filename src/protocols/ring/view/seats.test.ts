/** Tests the picture of the servers on the ring against runs of the stories. */
import { expect, test } from 'vitest';
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { RingPanel } from '#model/panels.ts';
import type { ServerRing } from '#model/server-ring.ts';
import type { Moment } from '#model/world.ts';
import ring from '#protocols/ring/index.ts';
import type { ScenarioId } from '#protocols/ring/scenarios/scenarios.ts';

function pictureAt(id: ScenarioId, until: number): RingPanel & ServerRing {
  const { scenario } = ring.scenarios.find((preset) => preset.id === id)!;
  let checkState = initialCheckState(ring, scenario);
  const run: Moment[] = [];
  for (const moment of play(ring.protocol, scenario, clockScheduler(scenario), 100_000)) {
    if (moment.world.now > until) break;
    if (run.length > 0) checkState = checkMoment(ring, checkState, moment, run.at(-1)!.world);
    run.push(moment);
  }
  const panel = ring.views.en.panels(run.at(-1)!, checkState.observed, run)[0] as RingPanel;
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

test('a replica lists the hints that it keeps for the others', () => {
  expect(pictureAt('hints-count', 511).walk!.stops.map(({ hints }) => hints)).toEqual([['n1', 'n2'], [], []]);
});
