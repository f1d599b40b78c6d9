import { sweep } from '#testing/vitest/sweep.ts';
import { expect, test } from 'vitest';
import type { Protocol } from '#model/protocol.ts';
import { parse, parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';
import { toy, toyScenario } from '#testing/toy-protocols/toy.ts';
import { backlogOf, movingPackets } from './backlog.ts';
import { apply } from './kernel.ts';
import { checksum, play } from './replay.ts';
import { clockScheduler } from './schedule.ts';

const plain = toy as Protocol;
const limited: Protocol = { ...plain, limits: { servers: 9, clients: 5, inbox: 80 } };
const connected: Protocol = { ...limited, connections: { channel: () => 'connection', peers: () => [] } };

function busy(plan: string, network: Partial<Scenario['network']> = {}): Scenario {
  return toyScenario({
    servers: ['n1', 'n2', 'n3', 'n4', 'n5'],
    config: { every: 1 },
    network: { ...DEFAULT_NETWORK, latency: [1, 6], ...network },
    plan: parsePlan(plan),
  });
}

function run(protocol: Protocol, scenario: Scenario, length: number): readonly Moment[] {
  return [...play(protocol, scenario, clockScheduler(scenario), length)];
}

const FAULTS = `
  5ms pause n2
  20ms slow n4>n5 40ms
  50ms pause n3
  110ms cut n1>n2
  115ms heal
  130ms resume n2
  150ms crash n3
  160ms restart n3`;

function outline({ choice, losses, world }: Moment): string {
  const packets = world.packets.map(({ id, due }) => `${id}@${due}`);
  return JSON.stringify([choice, losses.map(({ packet, why }) => [packet.id, why]), world.prng, packets]);
}

test.each([
  ['independent messages', plain, { reorder: true, duplicate: 0.1 }],
  ['links that keep the order', plain, { reorder: false }],
  ['full inboxes', limited, { reorder: true }],
  ['connections', connected, { reorder: true }],
])('splitting the packets changes no event of a run with %s', { tags: 'slow' }, (_, protocol, network) => {
  const scenario = busy(FAULTS, network);
  const moments = run(protocol, scenario, 2_200);
  const scheduler = clockScheduler(scenario);
  for (let seq = 1; seq < moments.length; seq++) {
    const unsplit = { ...moments[seq - 1]!.world };
    const [at, choice] = scheduler(unsplit)!;
    expect(outline(moments[seq]!)).toBe(outline(apply(protocol, scenario, unsplit, choice, at)));
  }
  expect(moments.at(-1)!.world.planned).toBe(scenario.plan.length);
  expect(moments.filter(({ world }) => backlogOf(world) !== undefined).length).toBeGreaterThan(500);
});

const PAUSED = busy('5ms pause n2');
const splitWorld = (): World => run(plain, PAUSED, 2_000).at(-1)!.world;

test('events neither scan nor copy the packets that wait for a paused node', { tags: 'slow' }, () => {
  const worlds = run(plain, PAUSED, 4_000).map(({ world }) => world);
  const late = worlds.slice(2_000);
  expect(late.filter((world) => backlogOf(world)?.joined !== null)).toEqual([]);
  expect(Math.max(...late.map((world) => movingPackets(world).length))).toBeLessThan(40);
  expect(late.at(-1)!.packets.length).toBeGreaterThan(400);
});

test('a world with split packets has the same fields, JSON and checksum as an ordinary one', () => {
  const world = splitWorld();
  const clone = structuredClone(world);
  expect([backlogOf(world) !== undefined, backlogOf(clone) !== undefined]).toEqual([true, false]);
  expect(Object.keys(world)).toEqual(Object.keys(run(plain, PAUSED, 0)[0]!.world));
  expect(JSON.stringify(world)).toBe(JSON.stringify(clone));
  expect(checksum(world)).toBe(checksum(clone));
});

sweep(['drop WAITING', 'hold WAITING', 'duplicate WAITING', 'backup n1', 'resume n2', 'crash n2'])(
  '"%s" has the same result whether or not the packets are split',
  (line) => {
    const world = splitWorld();
    const choice = parse(line.replace('WAITING', world.packets[0]!.id));
    expect(apply(plain, PAUSED, world, choice)).toEqual(apply(plain, PAUSED, { ...world }, choice));
  },
);

test('a packet that waits for a paused node cannot be delivered', () => {
  const world = splitWorld();
  expect(() => apply(plain, PAUSED, world, { type: 'deliver', packet: world.packets[0]!.id })).toThrow('n2 is paused');
});
