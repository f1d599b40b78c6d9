import { describe, expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import { ALL_WRITES } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { longestDelay, usualLatency } from '#model/sites.ts';
import { parse, print } from '#model/text.ts';
import type { Moment } from '#model/world.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { THREE_REGIONS } from '#testing/subjects/sites.ts';
import { leaderOf } from './plan.ts';
import { play } from './replay.ts';
import { clockSchedulerUntil } from './schedule.ts';

function momentsOf(plugin: ProtocolPlugin, plan: string, until: number): readonly Moment[] {
  const { scenario, loadErrors } = assemble(plugin, { ...THREE_REGIONS, plan: plan.split('; ') });
  expect(loadErrors).toEqual([]);
  return [...play(plugin.protocol, scenario, clockSchedulerUntil(scenario, until), 20_000)];
}

test('a message takes half of its sites’ round trip, give or take 5%', () => {
  const moments = momentsOf(raft, '0ms fire fra-1 election', 3_000);
  const rangeTo = (to: string) => {
    const packets = moments.flatMap(({ packet }) => (packet?.from === 'fra-1' && packet.to === to ? [packet] : []));
    const delays = packets.map(({ sent, due }) => due - sent);
    return [Math.min(...delays), Math.max(...delays)];
  };
  expect(['fra-2', 'dub-1', 'iad-1'].map(rangeTo)).toEqual([
    [1, 1],
    [12, 13],
    [43, 47],
  ]);
  expect(longestDelay(moments[0]!.world.network)).toBe(47);
  expect(moments.at(-1)!.world.links).toEqual({});
});

test('the network’s latency is a floor for the distances', () => {
  const { network } = momentsOf(raft, '0ms latency 20ms', 1).at(-1)!.world;
  expect(['fra-2', 'dub-1', 'iad-1'].map((to) => usualLatency(network, 'fra-1', to)[0])).toEqual([20, 20, 43]);
});

test('a crash spares a site’s clients, and a cut takes them along', () => {
  const crashes = momentsOf(raft, '10ms crash Frankfurt', 20).filter(({ choice }) => choice?.type === 'crash');
  expect(crashes.map(({ choice }) => choice)).toEqual(
    ['fra-1', 'fra-2'].map((node) => ({ type: 'crash', node, lose: ALL_WRITES, silent: true })),
  );
  const { links } = momentsOf(raft, '10ms isolate Frankfurt', 20).at(-1)!.world;
  expect([links['c1>dub-1']?.cut, links['c1>fra-1']?.cut]).toEqual([true, undefined]);
});

test('a site can be reconnected', () => {
  expect(momentsOf(raft, '10ms isolate Frankfurt; 20ms reconnect Frankfurt', 30).at(-1)!.world.links).toEqual({});
});

test('a client that is added at a site is cut off with it', () => {
  const { network, links } = momentsOf(raft, '5ms client c2 at Dublin; 10ms isolate Dublin', 20).at(-1)!.world;
  expect(network.zones!.of['c2']).toBe('Dublin');
  expect([links['c2>fra-1']?.cut, links['c2>dub-1']?.cut]).toEqual([true, undefined]);
});

describe('a site that goes down', () => {
  const resetsFrom = (moments: readonly Moment[]) =>
    moments.filter(({ packet }) => packet?.reset && packet.from === 'iad-1').map(({ world }) => world.now);
  const takeoverIn = (moments: readonly Moment[]) =>
    moments.find(({ world }) => world.now > 2_000 && leaderOf(zab.protocol, world) !== null)!.world.now - 2_000;

  test('resets no connection, so ZAB needs its timeout', () => {
    const [server, site] = ['iad-1', 'Virginia'].map((name) => momentsOf(zab, `2s crash ${name}`, 5_000));
    expect(leaderOf(zab.protocol, site!.findLast(({ world }) => world.now < 2_000)!.world)).toBe('iad-1');
    expect(resetsFrom(server!).length).toBeGreaterThanOrEqual(4);
    expect(resetsFrom(site!)).toEqual([]);
    expect(takeoverIn(server!)).toBeLessThan(600);
    expect(takeoverIn(site!)).toBeGreaterThan(900);
  });

  test('resets its old connections when it restarts', () => {
    const moments = momentsOf(zab, '2s crash Virginia; 2200ms restart Virginia', 2_300);
    expect(resetsFrom(moments).length).toBeGreaterThanOrEqual(4);
    expect(Math.min(...resetsFrom(moments))).toBeGreaterThan(2_200);
    expect(moments.at(-1)!.world.network).toEqual(moments[0]!.world.network);
  });

  test('is recorded as silent crashes', () => {
    const choice = { type: 'crash', node: 'n1', lose: 3, silent: true } as const;
    expect(parse(print(choice))).toEqual(choice);
    expect(() => parse('crash n1 silently now')).toThrow('now');
  });
});
