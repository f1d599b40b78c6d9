/** The thumbnail clusters show real runs and are cheap to compute. */
import { expect, test } from 'vitest';
import { replay } from '#kernel/replay.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import raft from '#protocols/raft/index.ts';
import { gossipPlugin } from '#testing/toy-protocols/gossip-plugin.ts';
import { Thumbnail } from './thumbnail.ts';

const preset: ScenarioPreset = raft.scenarios.find(({ id }) => id === 'leader-crash')!;
/** The frame time of a slow display, in real ms. */
const FRAME = 33;

test('a thumbnail shows the same moments as the kernel, and time never goes backwards', { tags: 'slow' }, () => {
  const lived = replay(raft.protocol, { version: 1, scenario: preset.scenario, script: [], length: 400 });
  const thumbnail = new Thumbnail(raft, preset);
  let [seq, time] = [-1, -1];
  while (thumbnail.world.seq < 300) {
    const { world } = thumbnail;
    expect(world).toEqual(lived[world.seq]!.world);
    expect(world.seq).toBeGreaterThanOrEqual(seq);
    expect(thumbnail.time).toBeGreaterThanOrEqual(Math.max(time, world.now));
    expect(thumbnail.time).toBeLessThanOrEqual(lived[world.seq + 1]!.world.now);
    [seq, time] = [world.seq, thumbnail.time];
    thumbnail.pass(FRAME);
  }
});

test('a thumbnail restarts when its scenario ends or has no more events', () => {
  const ends = (thumbnail: Thumbnail): number => {
    let begun = 0;
    for (let i = 0, last = 0; i < 20_000 && begun < 2; i++) {
      thumbnail.pass(FRAME);
      if (thumbnail.world.seq < last) begun++;
      last = thumbnail.world.seq;
    }
    return begun;
  };
  expect(ends(new Thumbnail(raft, { ...preset, until: 400 }))).toBe(2);
  expect(
    ends(
      new Thumbnail(gossipPlugin, {
        ...gossipPlugin.scenarios[0]!,
        scenario: {
          ...gossipPlugin.scenarios[0]!.scenario,
          plan: [
            [90, { type: 'crash', node: 'n1' }],
            [95, { type: 'crash', node: 'n2' }],
          ],
        },
      }),
    ),
  ).toBe(2);
});

test('a still shows messages in flight after a decision', () => {
  const thumbnail = new Thumbnail(raft, preset);
  thumbnail.pose();
  const { world, time } = thumbnail;
  expect(world.packets.length).toBeGreaterThanOrEqual(3);
  expect(world.packets.some(({ sent, due }) => sent < time && time < due)).toBe(true);
  const decided = replay(raft.protocol, { version: 1, scenario: preset.scenario, script: [], length: world.seq }).some(
    ({ effects }) => effects.some((effect) => effect.type === 'fact' && effect.fact.type === 'decides'),
  );
  expect(decided).toBe(true);
});

test('a still falls back to the first messages if nothing is decided, and to the start if none are sent', () => {
  const talk = new Thumbnail(gossipPlugin, { ...gossipPlugin.scenarios[0]!, until: 200 });
  talk.pose();
  expect(talk.world.packets.length).toBeGreaterThan(0);
  const silent = new Thumbnail(gossipPlugin, { ...gossipPlugin.scenarios[0]!, until: 5 });
  silent.pose();
  expect(silent.world.packets).toEqual([]);
});

test('a frame processes a limited number of events', () => {
  const thumbnail = new Thumbnail(raft, preset);
  const before = thumbnail.world.seq;
  thumbnail.pass(1e9);
  expect(thumbnail.world.seq - before).toBeLessThanOrEqual(40);
});
