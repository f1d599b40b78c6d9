import { expect, test } from 'vitest';
import { boxAt, isFree, outlineOf } from '#ui/run/stage/geometry/free-space.ts';
import { areaOf, roomOf } from '#ui/run/stage/geometry/layout.ts';
import { routeOf } from '#ui/run/stage/geometry/route.ts';
import { layoutWhole } from '#ui/run/stage/ground/ground-layout.ts';
import { positionOf, seatLabels, type SeatRequest, type Seats } from './seats.ts';

const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
const cast = { servers, clients: [], resource: null };
const layout = layoutWhole(roomOf({ width: 864, height: 572 }, false), { cast, shape: 'circle', hasValues: false });
const nodes = layout.servers.flatMap((place) => outlineOf(place, layout.crown, 60));
const SIZE = { width: 120, height: 46 };

function broadcast(from: string): SeatRequest[] {
  return servers
    .filter((to) => to !== from)
    .map((to) => ({
      id: from + to,
      route: routeOf(layout, from, to),
      sizes: [SIZE],
      stop: null,
      progress: 0,
      kind: from,
      isBackground: false,
    }));
}
const seat = (requests: readonly SeatRequest[], previous: Seats = new Map()): Seats =>
  seatLabels(requests, previous, nodes, areaOf(layout));

test('labels cover no node and no other label, however far each message has come', () => {
  const requests = [...broadcast('n1'), ...broadcast('n3').slice(0, 2)];
  const seats = seat(requests);
  const ways = requests.map(({ id, route }) =>
    [0, 0.25, 0.5, 0.75, 1].map((progress) => boxAt(positionOf(route, seats.get(id)!, progress), SIZE)),
  );
  ways.forEach((way, i) =>
    expect(way.every((box) => isFree(box, [...nodes, ...ways.slice(0, i).flat()], areaOf(layout)))).toBe(true),
  );
});

test('a label keeps its seat while other messages come and go', () => {
  const [, ...rest] = broadcast('n1');
  const before = seat(broadcast('n1'));
  const after = seat([...broadcast('n2').slice(0, 2), ...rest], before);
  expect(rest.map(({ id }) => after.get(id))).toEqual(rest.map(({ id }) => before.get(id)));
});

test('an older label that is in the way of the round becomes a dot instead of moving', () => {
  const [request] = broadcast('n1');
  const old = { ...request!, id: 'old', stop: 0.5 };
  const only = boxAt(positionOf(old.route, seat([old]).get('old')!, 0), { width: 124, height: 50 });
  const seats = seatLabels([{ ...old, isBackground: true }, request!], seat([old]), nodes, only);
  expect([seats.get('old'), seats.get(request!.id)?.form]).toEqual([null, 0]);
});

test('a label stops short of its arrowhead', () => {
  const request = { ...broadcast('n1')[0]!, sizes: [{ width: 150, height: 70 }] };
  const own = seatLabels([request], new Map(), [], areaOf(layout)).get(request.id)!;
  const box = boxAt(positionOf(request.route, own, 1), request.sizes[0]!);
  expect(isFree(box, [boxAt(request.route.to, { width: 10, height: 10 })], areaOf(layout))).toBe(true);
});

test('a label stops where it is when something appears ahead of it', () => {
  const request = broadcast('n1')[1]!;
  const before = seat([request]);
  const at = (seats: Seats, progress: number) => positionOf(request.route, seats.get(request.id)!, progress);
  const after = seatLabels([request], before, [boxAt(at(before, 1), { width: 4, height: 4 })], areaOf(layout));
  expect(at(after, 1)).toEqual(at(before, 0));
});

test('above six messages, equal ones share a label', () => {
  const labelled = [...seat([...broadcast('n1'), ...broadcast('n3')])].filter(([, own]) => own !== null);
  expect(labelled.map(([id]) => id)).toEqual(['n1n2', 'n3n1']);
});
