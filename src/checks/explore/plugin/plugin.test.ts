/**
 * Tests that cached steps match the kernel for every plugin, property and kind of fault.
 * @module-tag slow
 */
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { Successors } from '#checks/explore/space.ts';
import { apply } from '#kernel/kernel.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { NO_FAULTS, type Setup } from '#model/search-config.ts';
import { plugins } from '#protocols/index.ts';
import { gossipPlugin } from '#testing/toy-protocols/gossip-plugin.ts';
import { Rng } from '#base/rng.ts';
import { describe, expect, test } from 'vitest';
import { PluginSpace } from './space.ts';
import { Replay } from './trace.ts';
import { choiceIn, compose, packetsOf } from './worlds.ts';

/** The lock services have their own search tests. */
const PLUGINS: readonly ProtocolPlugin[] = [
  ...(await Promise.all(plugins.filter(({ family }) => family !== 'locks').map(({ load }) => load()))),
  gossipPlugin,
];

/** Allows every fault, more often than a real search could afford. */
function wild(plugin: ProtocolPlugin, servers = 3): Setup {
  const setup = plugin.search.setup(servers, plugin.search.usual([]).clients, []);
  const bounds = {
    ...NO_FAULTS,
    epochs: 1_000,
    timeouts: 12,
    crashes: 2,
    tears: 2,
    drops: 2,
    duplicates: 2,
    partitions: 2,
    requests: setup.commands.length,
  };
  return { ...setup, bounds };
}

describe.each(PLUGINS.map((plugin) => [plugin.protocol.name, plugin] as const))('%s', (_, plugin) => {
  test('cached steps and their verdicts match those of a real run', () => {
    const space = new PluginSpace(plugin, wild(plugin), false);
    const out = new Successors(space.width);
    for (let seed = 1; seed <= 4; seed++) {
      const rng = new Rng(seed);
      const replay = new Replay(space);
      let verdict = { ...initialCheckState(plugin, space.cluster.scenario), observed: replay.observed };
      for (let steps = 0; steps < 60; steps++) {
        replay.successors(out);
        if (out.count === 0) break;
        const i = rng.below(out.count);
        const [expected, violated] = [[...out.words.slice(i * space.width, (i + 1) * space.width)], out.verdicts[i]!];
        const was = replay.world;
        const choice = replay.take(out.actions[i]!);
        expect([...replay.state], `seed ${seed}, ${JSON.stringify(choice)}`).toEqual(expected);
        const moment = apply(plugin.protocol, space.cluster.scenario, was, choice, 0);
        const before = verdict.violated.length;
        verdict = checkMoment(plugin, verdict, moment, was);
        const news = verdict.violated.slice(before).map(({ property }) => property);
        expect(news[0] ?? null, `seed ${seed}, ${JSON.stringify(choice)}`).toBe(
          violated === 0 ? null : space.breach(violated).property,
        );
        if (violated !== 0) break;
      }
    }
  });

  test('converting a state to a world and back is lossless', () => {
    const space = new PluginSpace(plugin, wild(plugin), false);
    const out = new Successors(space.width);
    const rng = new Rng(7);
    const replay = new Replay(space);
    for (let steps = 0; steps < 80; steps++) {
      const world = compose(space, replay.state, 0);
      expect(packetsOf(space, world)).toBe(replay.state[space.width - 2]);
      expect(space.cluster.nodes.map((id) => space.cluster.record(id, world.nodes[id]!))).toEqual(
        [...replay.state].slice(0, -3),
      );
      replay.successors(out);
      if (out.count === 0) break;
      const action = out.actions[rng.below(out.count)]!;
      expect(() => choiceIn(space, world, action)).not.toThrow();
      replay.take(action);
    }
  });

  test('renaming the nodes renames the successors', () => {
    const setup = wild(plugin, 4);
    const space = new PluginSpace(plugin, setup);
    if (space.symmetry === null) return expect(plugin.search.symmetric(setup)).toEqual([]);
    const out = new Successors(space.width);
    const followers = (state: Int32Array): readonly string[] => {
      out.clear();
      space.expand(state, 0, out);
      return Array.from(
        { length: out.count },
        (_, i) =>
          `${out.words.slice(i * space.width, (i + 1) * space.width).join()} ${out.verdicts[i] === 0 ? '' : space.breach(out.verdicts[i]!).property}`,
      ).toSorted();
    };
    for (let seed = 1; seed <= 2; seed++) {
      const rng = new Rng(seed);
      const replay = new Replay(space);
      for (let steps = 0; steps < 14; steps++) {
        const expected = followers(replay.state);
        for (let way = 1; way < space.symmetry.count; way++)
          expect(followers(space.symmetry.renamed(way, replay.state, 0)), `seed ${seed}, step ${steps}`).toEqual(
            expected,
          );
        replay.successors(out);
        if (out.count === 0) break;
        replay.take(out.actions[rng.below(out.count)]!);
      }
    }
  });
});
