import { expect, test } from 'vitest';
import { initialWorld } from '#kernel/initial-world.ts';
import { apply } from '#kernel/kernel.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parse } from '#model/text.ts';
import { DEFAULT_NETWORK } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import redlock from '#protocols/redlock/index.ts';
import plugin from '#protocols/two-phase/index.ts';
import { linkRowsOf } from './link-rows.ts';
import { linksOfServer, slowLatencyOf, toggleSpeed } from './link-settings.ts';

const network = { ...DEFAULT_NETWORK, latency: [10, 20] as const };
const scenario = { ...openingScenario(plugin).scenario, servers: ['n1', 'n2', 'n3', 'n4'], network };
const setup = { plugin, scenario };
const start = initialWorld(plugin.protocol, scenario);

const after = (world: World, ...choices: readonly Choice[]): World =>
  choices.reduce((last, choice) => apply(plugin.protocol, scenario, last, choice, 0).world, world);
const toggle = (world: World, ...nodes: readonly string[]): World =>
  nodes.reduce((last, node) => after(last, toggleSpeed(setup, last, node)!), world);

test('a slow server has one row, and toggling its speed again restores every link', () => {
  const rows = linkRowsOf(setup, toggle(start, 'n2'));
  expect(rows).toMatchObject([{ group: { kind: 'server', node: 'n2' }, latency: [100, 200], own: ['latency'] }]);
  expect(toggle(start, 'n2', 'n2').links).toEqual({});
  expect(toggleSpeed(setup, start, 'c1')).toBeNull();
});

test('restoring one of two slow servers leaves all links of the other slow', () => {
  const both = toggle(start, 'n1', 'n2');
  const { links } = toggle(start, 'n2');
  expect(toggle(both, 'n1').links).toEqual(links);
  expect(after(both, ...linkRowsOf(setup, both)[0]!.restore).links).toEqual(links);
});

test('slowing down a server and restoring it leaves the lag of one of its links alone', () => {
  const lagging = after(start, parse('slow n1>n2 400ms'));
  expect(toggle(lagging, 'n2').links['n1>n2']!.latency).toEqual([400, 400]);
  expect(toggle(lagging, 'n2', 'n2').links).toEqual(lagging.links);
});

test('a row shows what it inherits, and restores only what it sets', () => {
  const slow = after(toggle(start, 'n1'), parse('loss 10%'));
  const world = after(slow, parse('lossy n3>n1 50%'));
  const rows = linkRowsOf(setup, world);
  expect(rows).toMatchObject([
    { own: ['latency'], loss: 0.1 },
    { own: ['loss'], loss: 0.5, latency: [100, 200] },
  ]);
  expect(after(world, ...rows[1]!.restore).links).toEqual(slow.links);
});

test('added links get one row, unless their nodes do not exist', () => {
  expect(linkRowsOf(setup, start, ['n1>n2', 'n2>n1'])).toMatchObject([{ own: [], restore: [], latency: [10, 20] }]);
  expect(linkRowsOf(setup, toggle(start, 'n1'), linksOfServer(setup, start, 'n1'))).toHaveLength(1);
  expect(linkRowsOf(setup, start, ['n1>n9'])).toEqual([]);
});

test('slowing has an effect where servers talk only to clients, and where messages take no time', () => {
  const lock = { plugin: redlock, scenario: openingScenario(redlock).scenario };
  const { world } = [...play(redlock.protocol, lock.scenario, clockScheduler(lock.scenario), 10)].at(-1)!;
  expect(linksOfServer(lock, world, 'n1')).toContain('c1>n1');
  expect(linksOfServer(setup, start, 'n1')).not.toContain('c1>n1');
  expect(slowLatencyOf({ ...network, latency: [0, 0] })).toEqual([50, 100]);
});

test('a row knows in which values its links differ', () => {
  const world = after(start, parse('slow n1>n2 400ms'));
  const row = linkRowsOf(setup, world, linksOfServer(setup, world, 'n1')).find(({ group }) => group.kind === 'server');
  expect(row).toMatchObject({ mixed: ['latency'], latency: [10, 20] });
});
