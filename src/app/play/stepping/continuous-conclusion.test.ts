/**
 * Continuous Play on a fake clock.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { conclusionsOf, readingOf } from '#app/narration/rounds/stops.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parse } from '#model/text.ts';
import etcdLock from '#protocols/etcd-lock/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { FRAME_MS, openStory, playFrames, stubFrames } from '#testing/app/frames.ts';
import { goTo, settled } from '#testing/app/idle-lab.ts';
import { controllerOf } from './controller.ts';
import { toggleTraffic } from './traffic-toggle.ts';

beforeEach(stubFrames);
afterEach(() => void vi.unstubAllGlobals());

async function playContinuously(plugin: ProtocolPlugin, from = 0): Promise<Lab> {
  const lab = await openStory(plugin);
  controllerOf(lab).enter();
  await goTo(lab, from);
  controllerOf(lab).choosePlayRate('continuous');
  lab.setSpeed(1);
  controllerOf(lab).togglePlay();
  return lab;
}

/** Plays until a conclusion is on screen, and returns its headline. */
async function playToConclusion(lab: Lab): Promise<string> {
  const controller = controllerOf(lab);
  while (!controller.showsConclusion && lab.store.getState().status === 'playing') {
    await playFrames(lab, 5 * FRAME_MS, () => controller.showsConclusion);
    await new Promise((resolve) => setTimeout(resolve, 50)); // The search waits on a real timer.
  }
  expect(controller.showsConclusion).toBe(true);
  const { branch, cursor } = lab.store.getState();
  const reading = await readingOf(branch, 'en');
  const { since, ending } = controller.lull ?? { since: cursor, ending: reading.ending(branch, cursor) };
  expect(reading.after(branch, since)).toBeNull();
  return (await conclusionsOf(reading)).at(branch, since, ending!).conclusion.text;
}

test('a crash and a restart each get their conclusion, and time keeps its speed', async () => {
  const lab = await playContinuously(raft, openingScenario(raft).until);
  const controller = controllerOf(lab);
  expect(await playToConclusion(lab)).toContain('n3 leads term 1');
  await lab.choose(parse('crash n3'));
  expect(controller.lull).toBeNull();
  expect(await playToConclusion(lab)).toMatch(/n[12] .*term 2/);
  const { lull } = controller;
  const { time } = lab.store.getState();
  const ms = await playFrames(lab, 2_000, () => expect(controller.lull).toBe(lull));
  expect(lab.store.getState().time - time).toBeGreaterThan(ms / 2);
  expect(lab.store.getState().status).toBe('playing');
  await lab.choose(parse('restart n3'));
  expect(await playToConclusion(lab)).toContain('n3');
});

test('the conclusion survives Pause and a change of rate, but not a step', async () => {
  const lab = await playContinuously(raft, openingScenario(raft).until);
  const controller = controllerOf(lab);
  await playToConclusion(lab);
  const changes = [
    () => controller.togglePlay(),
    () => controller.togglePlay(),
    () => controller.choosePlayRate(1),
    () => controller.choosePlayRate('continuous'),
  ];
  for (const change of changes) {
    change();
    await playFrames(lab, 1_000, () => expect(controller.showsConclusion).toBe(true));
    expect(controller.showsConclusion).toBe(true);
  }
  controller.stepEvent(-1);
  await settled(lab);
  expect(controller.showsConclusion).toBe(false);
});

test('traffic has no conclusion until it is stopped', async () => {
  const lab = await playContinuously(raft, openingScenario(raft).until);
  const controller = controllerOf(lab);
  await playToConclusion(lab);
  await toggleTraffic(controller);
  await playFrames(lab, 1_000, () => expect(controller.showsConclusion).toBe(false));
  await toggleTraffic(controller);
  expect(await playToConclusion(lab)).toMatch(/writes/);
});

test.each([
  ['two-phase commit, which runs out of events,', twoPhase, /commit/],
  ['the ring', ring, /x = 1/],
  ['a lock service', etcdLock, /lock|update/],
])('%s reaches its conclusion', async (_, plugin, headline) => {
  expect(await playToConclusion(await playContinuously(plugin))).toMatch(headline);
});
