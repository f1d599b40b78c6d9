/**
 * Tests that the round on screen gets its labels and counters on a crowded stage.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { readingOf } from '#app/narration/rounds/stops.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Round } from '#model/story/story.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK } from '#model/trace.ts';
import paxos from '#protocols/paxos/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { nowOf } from '#ui/run/now.ts';
import { boxAt, crosses, outlineOf } from './geometry/free-space.ts';
import { areaOf, roomOf } from './geometry/layout.ts';
import { distance } from './geometry/route.ts';
import { layoutWhole } from './ground/ground-layout.ts';
import { flightsAt } from './messages/flight.ts';
import { pillsOf } from './messages/pills.ts';
import { backgroundOf, seatRequestsOf } from './messages/seat-requests.ts';
import { positionOf, Seating, type Seat } from './messages/seats.ts';
import { collectorsIn, placeCounters } from './nodes/counters.ts';
import { figuresOf } from './nodes/figures.ts';
import { stageStrings } from './strings/en.ts';

/** Steps through a run with motion. Returns the picture at the end of each round, and the labels that jumped. */
async function watch(plugin: ProtocolPlugin, size: number, plan: string, until = 160) {
  const servers = Array.from({ length: size }, (_, i) => `n${i + 1}`);
  const cast = { servers, clients: ['c1', 'c2', 'c3', 'c4'], resource: null };
  const { id } = plugin.scenarios[0]!;
  const branch = playedBranch(plugin, id, {
    servers,
    clients: cast.clients,
    config: {},
    off: [],
    seed: 1,
    network: DEFAULT_NETWORK,
    plan: parsePlan(plan.replaceAll('; ', '\n')),
    until,
  });
  const layout = layoutWhole(roomOf({ width: 864, height: 572 }, false), { cast, shape: 'circle', hasValues: false });
  const nodes = Object.values(layout.places).flatMap((place) => outlineOf(place, layout.crown, layout.tagWidth));
  const stageView = (await plugin.stageView!()).en;
  const context = { layout, view: plugin.views.en, stageView, strings: stageStrings.en };
  const seating = new Seating();
  const moved: string[] = [];
  let before: ReadonlyMap<string, Seat | null> = new Map();
  const draw = (round: Round, cursor: number, isPlaying: boolean) => {
    const now = nowOf(branch, cursor);
    const figures = figuresOf({ ...context, now, protocolStrings: plugin.strings.en, commands: plugin.commands });
    const pills = pillsOf(flightsAt(branch, cursor), { ...context, figures }, nodes).filter(({ isQuiet }) => !isQuiet);
    const requests = seatRequestsOf(pills, backgroundOf(pills, round, now), { round, now, layout, isReduced: false });
    const seats = seating.update([...requests.values()], nodes, areaOf(layout), { layout, cursor, isPlaying });
    for (const { id: key, route, progress } of requests.values()) {
      const [from, to] = [before.get(key), seats.get(key)].map((seat) => seat && positionOf(route, seat, progress));
      if (from && to && distance(from, to) > 0.01) moved.push(key);
    }
    before = seats;
    const labels = [...requests].filter(([, request]) => seats.get(request.id) !== null).map(([pill]) => pill);
    const fractions = labels.map((pill) => seats.get(requests.get(pill)!.id)!.at);
    return { round, now, figures, pills, labels, fractions };
  };
  const pictures = (await readingOf(branch, 'en')).whole(branch).map((round) => {
    for (let cursor = round.from; cursor <= round.to; cursor++) draw(round, cursor, true);
    return draw(round, round.to, false);
  });
  return { pictures, moved, layout, nodes };
}

const RIVALS = '100ms request c1>n1 propose tea; 104ms request c2>n3 propose coffee; 108ms request c3>n5 propose milk';

test('every Accept of a round has a label among older messages, and no label jumps', async () => {
  const { pictures, moved } = await watch(paxos, 5, RIVALS);
  const { round, pills, labels } = pictures.findLast(({ round }) => round.name === 'Accept (2a)')!;
  expect(pills.length).toBeGreaterThan(6);
  expect(labels.filter(({ look, flight }) => look.type === 'Accept' && flight.packet.seq >= round.from)).toHaveLength(
    4,
  );
  expect(moved).toEqual([]);
});

test('a broadcast is labelled on its way to a running server', async () => {
  const { pictures } = await watch(
    paxos,
    9,
    '50ms crash n2; 50ms crash n5; 50ms pause n6; 100ms request c1>n1 propose tea',
  );
  const { labels, now } = pictures.find(({ round }) => round.name === 'Prepare (1a)')!;
  expect(labels.map(({ flight }) => now.world.nodes[flight.packet.to]!.status)).toEqual(['up']);
});

test('a crowded ZAB election labels the latest vote of each server', async () => {
  const { pictures, moved } = await watch(zab, 7, '', 25);
  const { pills, labels } = pictures[0]!;
  const sentBy = (id: string) => pills.filter(({ flight }) => flight.packet.from === id);
  expect(labels.length).toBeGreaterThan(3);
  expect(labels.map(({ text }) => text)).toEqual(labels.map(({ flight }) => sentBy(flight.packet.from).at(-1)!.text));
  expect(moved).toEqual([]);
});

test.each([2, 3, 4, 5])('with %i servers, NEWLEADER is never drawn ahead of its DIFF', async (size) => {
  const { pictures } = await watch(zab, size, '', 500);
  const leads = pictures.flatMap(({ labels, fractions }) =>
    labels.flatMap(({ look, route }, first) => {
      const second = labels.findIndex((one) => one.look.type === 'NEWLEADER' && one.route.path === route.path);
      return look.type === 'DIFF' && second >= 0 ? [fractions[first]! - fractions[second]!] : [];
    }),
  );
  expect(leads).not.toEqual([]);
  expect(Math.min(...leads)).toBeGreaterThan(0);
});

test('the last of four proposers has a counter in its own round', async () => {
  const stuck = [1, 2, 3].map((i) => `100ms request c${i}>n${i} propose tea`).join('; ');
  const plan = `50ms partition n1 | n2 | n3 | n4,n5; ${stuck}; 130ms request c4>n5 propose milk`;
  const { pictures, layout, nodes } = await watch(paxos, 5, plan, 200);
  const { figures, round, now } = pictures.find(
    (one) => one.figures.filter(({ summary }) => summary.counter).length === 4,
  )!;
  const counters = placeCounters(figures, null, layout, nodes, collectorsIn(round, now));
  expect(counters.map(({ figure }) => figure.id)).toContain('n5');
});

test('a full counter goes past the coordinator’s outcome instead of covering its reply', async () => {
  const { pictures } = await watch(twoPhase, 4, '100ms request c1>n1 put x 1', 400);
  const cast = { servers: ['n1', 'n2', 'n3', 'n4'], clients: ['c1'], resource: null };
  const layout = layoutWhole(roomOf({ width: 836, height: 420 }, false), { cast, shape: 'star', hasValues: true });
  const place = layout.places['n1']!;
  const figure = { ...pictures.at(-1)!.figures.find(({ id }) => id === 'n1')!, place };
  expect(figure.summary.outcome).toBe('commit');
  const outcome = boxAt({ x: place.x + place.halfWidth + 60, y: place.y }, { width: 104, height: 24 });
  const nodes = Object.values(layout.places).flatMap((one) => outlineOf(one, layout.crown, layout.tagWidth));
  const counter = { nodes: ['n2', 'n3', 'n4'], pending: [], need: 3, of: 3, unit: 'vote' as const };
  const [placed] = placeCounters([figure], { node: 'n1', counter }, layout, [...nodes, outcome]);
  expect(crosses([place, layout.places['c1']!], placed!)).toBe(false);
  expect(placed!.left).toBeGreaterThan(outcome.right);
});
