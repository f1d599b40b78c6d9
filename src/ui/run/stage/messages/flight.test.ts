import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse } from '#model/text.ts';
import type { Link, Loss, Moment, Packet, World } from '#model/world.ts';
import plugin from '#protocols/raft/index.ts';
import { FADE, flightsAt, fractionAt, fractionWithoutMotion, opacityAt } from './flight.ts';

const packet = (change: Partial<Packet> = {}): Packet => ({
  id: 'n1>n2#1',
  from: 'n1',
  to: 'n2',
  message: {},
  sent: 100,
  seq: 1,
  due: 120,
  held: false,
  ...change,
});
const moment = (
  now: number,
  packets: readonly Packet[],
  links: World['links'] = {},
  losses: readonly Loss[] = [],
): Moment => ({
  choice: null,
  node: null,
  packet: null,
  effects: [],
  losses,
  refused: null,
  world: {
    seq: 0,
    now,
    packets,
    links,
    nodes: {},
    planned: 0,
    network: { latency: [8, 20], loss: 0, duplicate: 0, reorder: true },
    prng: [0, 0, 0, 0],
  } as unknown as World,
});
const only = (moments: readonly Moment[]) =>
  flightsAt({ plugin, script: [], moments: [...moments] }, moments.length - 1)[0]!;

describe('a message', () => {
  it('moves from sender to receiver over time', () => {
    const flight = only([moment(100, [packet()])]);
    expect([90, 100, 105, 120, 130].map((time) => fractionAt(flight, time))).toEqual([0, 0, 0.25, 1, 1]);
    expect(opacityAt(flight, 500)).toBe(1);
  });

  it('keeps the same flight object between moments, so that it is rendered once', () => {
    const flown = packet();
    const moments = [moment(100, [flown]), moment(105, [flown])];
    expect(flightsAt({ plugin, script: [], moments }, 1)[0]).toBe(flightsAt({ plugin, script: [], moments }, 0)[0]);
  });

  it('queues in front of a server that waits for its disk', () => {
    const { world, ...rest } = moment(130, [packet(), packet({ id: 'n1>n2#2' }), packet({ id: 'n1>n2#3', due: 140 })]);
    const nodes = { n2: { status: 'up', disk: { latency: 'stuck', sync: { began: 120, waiting: 'server' } } } };
    const moments = [{ ...rest, world: { ...world, nodes } as unknown as World }];
    expect(flightsAt({ plugin, script: [], moments }, 0).map(({ stop }) => stop)).toEqual([0.9, 0.8, 1]);
  });

  it('never moves backwards or leaves its lane', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 0, max: 50 }),
        fc.array(fc.double({ min: 0, max: 300, noNaN: true })),
        (latency, times) => {
          const flight = only([moment(100, [packet({ due: 100 + latency })])]);
          const way = times.sort((a, b) => a - b).map((time) => fractionAt(flight, time));
          expect(
            way.every((fraction, i) => fraction >= 0 && fraction <= 1 && (i === 0 || fraction >= way[i - 1]!)),
          ).toBe(true);
        },
      ),
    );
  });

  it('moves in steps when motion is reduced', () => {
    const flight = only([moment(100, [packet()])]);
    expect([100, 101, 119, 120].map((time) => fractionWithoutMotion(flight, time))).toEqual([0, 0.5, 0.5, 1]);
  });
});

describe('a held message', () => {
  it('stays where it was when it was held', () => {
    const held = packet({ held: true });
    const flight = only([moment(100, [packet()]), moment(105, [held]), moment(110, [held]), moment(300, [held])]);
    expect(flight.held).toBe(true);
    expect(fractionAt(flight, 300)).toBe(0.25);
  });

  it('queues in the middle of a held link, behind messages that were already on it', () => {
    const link: Link = { cut: false, held: true, latency: null, loss: null };
    const links = { 'n1>n2': link };
    const [early, late] = [packet(), packet({ id: 'n1>n2#2', sent: 150, due: 160 })];
    const moments = [moment(100, [early]), moment(105, [early], links), moment(300, [early, late], links)];
    const flights = flightsAt({ plugin, script: [], moments }, 2);
    expect(flights.map((flight) => fractionAt(flight, 300))).toEqual([0.25, 0.5 - 0.1]);
  });
});

describe('a lost message', () => {
  const lost = (why: Loss['why'], decided: number) =>
    only([moment(0, []), moment(decided, [], {}, [{ packet: packet(), why }])]);

  it('ends halfway if it is lost at random, and just before a cut', () => {
    const flight = lost('loss', 100);
    expect(fractionAt(flight, 105)).toBe(0.25);
    expect(fractionAt(flight, 118)).toBe(0.5);
    expect(flight.lost).toEqual({ at: 110, why: 'loss' });
    expect(fractionAt(lost('cut', 100), 118)).toBe(0.42);
  });

  it('ends where it was dropped, or at the border of a crashed node', () => {
    expect(fractionAt(lost('drop', 115), 115)).toBe(0.75);
    expect(fractionAt(lost('down', 120), 120)).toBe(1);
  });

  it('fades out and is then removed', () => {
    const flight = lost('drop', 110);
    expect(opacityAt(flight, 110)).toBe(1);
    expect(opacityAt(flight, 110 + FADE / 2)).toBe(0.5);
    const loss: Loss = { packet: packet(), why: 'drop' };
    expect(
      flightsAt(
        { plugin, script: [], moments: [moment(0, []), moment(110, [], {}, [loss]), moment(110 + FADE, [])] },
        2,
      ),
    ).toEqual([]);
  });
});

it('waits before the scissors of a silent cut, and continues when the link is restored', () => {
  const waiting = packet({ channel: 'connection' });
  const cut = moment(200, [waiting], { 'n2>n1': { cut: true, held: false, latency: null, loss: null } });
  const silent = { ...cut, world: { ...cut.world, network: { ...cut.world.network, silentCuts: true as const } } };
  expect(fractionAt(only([silent]), 200)).toBeLessThan(0.5);
  expect(fractionAt(only([silent, moment(200, [waiting])]), 200)).toBe(1);
});

it.each([
  ['deliver n1>n3#2', ['n1>n2#3']],
  ['fire n1 election', ['n1>n2#3']],
  ['drop n1>n2#3', ['n1>n2#3', 'n1>n2#1']],
])('after a drop and the manual action “%s”, the messages marked as lost are %j', (action, expected) => {
  const losing = (id: string) => moment(100, [], {}, [{ packet: packet({ id }), why: 'drop' }]);
  const moments = [moment(100, []), losing('n1>n2#1'), losing('n1>n2#3')];
  const script = ['drop n1>n2#1', action].map((line, seq) => [seq, 100, parse(line)] as const);
  const lostAt = (cursor: number) => flightsAt({ plugin, moments, script }, cursor).map((flight) => flight.packet.id);
  expect(lostAt(1)).toEqual(['n1>n2#1']);
  expect(lostAt(2)).toEqual(expected);
});
