import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { playOrWait } from '#app/play/compare/play-or-wait.ts';
import { readingTime } from '#app/learn/guide/pace.ts';
import type { Lab } from '#app/lab.ts';
import { momentOf } from '#app/state.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parse } from '#model/text.ts';
import etcdLock from '#protocols/etcd-lock/index.ts';
import raft from '#protocols/raft/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { FRAME_MS, openStory, playFrames, stubFrames } from '#testing/app/frames.ts';
import { tellScenario } from '#testing/narration/story.ts';
import { controllerOf } from './controller.ts';
import { playRateOf } from './play-rate.ts';
import { isPlayingRounds, playRounds } from './play-rounds.ts';
import { nextRound } from './step-round.ts';

beforeEach(stubFrames);
afterEach(() => void vi.unstubAllGlobals());

/** The pace that rests is used in other subjects, in guides and in embedded labs. */
async function embeddedStory(plugin: ProtocolPlugin = raft): Promise<Lab> {
  const lab = await openStory(plugin);
  lab.screen.store.setState({ embedded: true });
  lab.screen.playRate.setState(1, true);
  return lab;
}

/** Draws frames until playback stops or the time is up. Returns how long each event's sentence was on screen. */
async function watch(lab: Lab, mostMs = 200_000): Promise<ReadonlyMap<number, number>> {
  const shown = new Map<number, number>();
  await playFrames(lab, mostMs, () => {
    const seq = controllerOf(lab).toldEvent;
    shown.set(seq, (shown.get(seq) ?? 0) + FRAME_MS);
  });
  return shown;
}

test.each([
  { plugin: twoPhase, rate: 2, isAnimated: true },
  { plugin: raft, rate: 1, isAnimated: true },
  { plugin: twoPhase, rate: 0.5, isAnimated: false },
] as const)(
  'Play at rate $rate rests on every round and stops at the end',
  { tags: 'slow' },
  async ({ plugin, rate, isAnimated }) => {
    const lab = await embeddedStory(plugin);
    lab.screen.playRate.setState(rate, true);
    playRounds(controllerOf(lab), isAnimated);
    const shown = await watch(lab);
    for (const { to, text } of (await tellScenario(plugin, openingScenario(plugin).id)).rounds) {
      expect(shown.get(to)).toBeGreaterThanOrEqual(readingTime(text) / rate);
      // It stays while the next round moves.
      expect(shown.get(to)).toBeLessThan((readingTime(text) + (isAnimated ? 900 : 0)) / rate + 5 * FRAME_MS);
    }
    expect(lab.store.getState().status).not.toBe('playing');
    expect(lab.storyEnd.getState()).toBe(momentOf(lab.store.getState()));
  },
);

test('Play rests on the result of a press that moves for longer than its caption needs', { tags: 'slow' }, async () => {
  const lab = await embeddedStory(etcdLock);
  playRounds(controllerOf(lab), true);
  const still = new Map<number | null, number>();
  await playFrames(lab, 60_000, () => {
    const { roundTarget } = controllerOf(lab);
    if (lab.screen.holding.getState()) still.set(roundTarget, (still.get(roundTarget) ?? 0) + FRAME_MS);
  });
  still.delete(null);
  expect(still.size).toBeGreaterThan(1);
  expect(Math.min(...still.values())).toBeGreaterThanOrEqual(700);
});

test('ten words get at least three seconds', () => {
  expect(readingTime('n1 and n2 vote for n3 in the first term.')).toBeGreaterThanOrEqual(3_000);
});

test('at the end of the story, Play lets time run on, also after a pause', { tags: 'slow' }, async () => {
  const lab = await embeddedStory();
  while (lab.storyEnd.getState() === null) await nextRound(controllerOf(lab), { isAnimated: false });
  for (const _ of [1, 2]) {
    playRounds(controllerOf(lab), true);
    expect((await watch(lab, 3_000)).size).toBeGreaterThan(3);
    expect(lab.store.getState().status).toBe('playing');
    lab.pause();
  }
});

test('a fault from a menu gets its reading time, and Play then goes on by round', { tags: 'slow' }, async () => {
  const lab = await embeddedStory();
  playRounds(controllerOf(lab), true);
  await watch(lab, 2_000);
  const resume = lab.screen.suspend();
  await lab.choose(parse('crash n1'));
  const { cursor } = lab.store.getState();
  resume();
  expect((await watch(lab, 12_000)).get(cursor)).toBeGreaterThan(2_000);
  expect(lab.store.getState().cursor).toBeGreaterThan(cursor);
  expect(isPlayingRounds(lab)).toBe(true);
});

test('a menu that interrupts Next round does not start playback when it closes', async () => {
  const lab = await openStory(raft);
  await nextRound(controllerOf(lab), { isAnimated: true });
  lab.screen.suspend()();
  expect(lab.store.getState().status).toBe('paused');
});

test('setting a speed makes playback continuous', async () => {
  const lab = await openStory(raft);
  playRounds(controllerOf(lab), true);
  lab.setSpeed(1);
  await watch(lab, 1_500);
  expect(lab.store.getState().time).toBeGreaterThan(0);
  expect([isPlayingRounds(lab), lab.store.getState().status]).toEqual([false, 'playing']);
});

test.each([
  [true, 1, 'paused'],
  [false, 'continuous', 'playing'],
])('with guides set to %s, the rate is %s and a restarted run is %s', async (guides, rate, status) => {
  const lab = await openStory(raft);
  lab.setPreferences({ guides });
  await playOrWait(lab);
  expect([playRateOf(controllerOf(lab)), lab.store.getState().status]).toEqual([rate, status]);
});
