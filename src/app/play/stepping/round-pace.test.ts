import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import type { Branch } from '#app/run/branch.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { Millis } from '#model/protocol.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import { openStory, playFrames, stubFrames } from '#testing/app/frames.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { controllerOf } from './controller.ts';
import { RoundPace, SETTING_OFF_MS } from './round-pace.ts';
import { nextRound } from './step-round.ts';

beforeEach(stubFrames);
afterEach(() => void vi.unstubAllGlobals());

const TICK_MS = 2;

interface Press {
  readonly ms: number;
  /** The real time of each flight that began and ended in this press. Any other message is on the stage at rest. */
  readonly flights: readonly number[];
}

/** Presses Next round, and reads its pace more often than frames would. */
async function press(lab: Lab): Promise<Press | null> {
  const { time, cursor } = lab.store.getState();
  await nextRound(controllerOf(lab), { isAnimated: true });
  expect(lab.store.getState().problem).toBeNull();
  const pace = lab.screen.passingPace;
  const times: Millis[] = [];
  for (let isOver = pace === null; !isOver;) {
    const { until, rushing } = pace!.frame(time, TICK_MS, lab.store.getState().branch.moments[cursor]!.world);
    times.push(until);
    isOver = rushing;
  }
  await playFrames(lab, 10_000);
  if (controllerOf(lab).isConcluded) return null;
  const { branch, cursor: to } = lab.store.getState();
  const view = branch.plugin.views[FIXED_LANGUAGE];
  const flights = branch.moments.slice(cursor + 1, to + 1).flatMap(({ packet, world }) => {
    if (!packet || packet.reset || view.message(packet.message).kind.startsWith('heartbeat')) return [];
    if (packet.sent < time || packet.from === packet.to) return [];
    return [TICK_MS * times.filter((one) => one >= packet.sent && one < world.now).length];
  });
  return { ms: pace === null ? 0 : TICK_MS * times.length + SETTING_OFF_MS, flights };
}

async function open(name: string): Promise<Lab> {
  return openStory(await plugins.find((source) => source.name === name)!.load());
}

async function pressesIn(name: string): Promise<readonly Press[]> {
  const lab = await open(name);
  const { until } = openingScenario(lab.store.getState().plugin);
  const { guide } = controllerOf(lab);
  const presses: Press[] = [];
  await guide?.ready();
  while (!(guide?.waits ?? lab.store.getState().time > until)) {
    const next = await press(lab);
    if (next === null) break;
    presses.push(next);
  }
  lab.dispose();
  return presses;
}

sweep(plugins.map(({ name }) => name))(
  'in the first scenario of %s, every message flies for at least 100 ms, and no press exceeds 4 s',
  async (name) => {
    const presses = await pressesIn(name);
    const flights = presses.flatMap((one) => one.flights);
    expect(flights).not.toEqual([]);
    expect(Math.min(...flights)).toBeGreaterThanOrEqual(100);
    expect(Math.max(...presses.map(({ ms }) => ms))).toBeLessThanOrEqual(4_000);
  },
);

test.each(['raft', 'paxos', 'two-phase', 'ring'])('the story of %s stays brisk', { tags: 'slow' }, async (name) => {
  expect(Math.max(...(await pressesIn(name)).map(({ ms }) => ms))).toBeLessThan(1_250);
});

test('a vote that has almost arrived does not creep', { tags: 'slow' }, async () => {
  const [, voting, elected] = await pressesIn('raft');
  expect([voting!.ms, elected!.ms]).toEqual([850, 550]);
});

test('a second press skips the rest of a long one', { tags: 'slow' }, async () => {
  const [waiting, hurried] = [await open('etcd-lock'), await open('etcd-lock')];
  for (const _ of [1, 2]) await press(waiting);
  await nextRound(controllerOf(hurried), { isAnimated: true });
  const first = controllerOf(hurried).roundTarget;
  await playFrames(hurried, 500);
  expect(hurried.store.getState().cursor).toBeLessThan(first!);
  await nextRound(controllerOf(hurried), { isAnimated: true });
  expect(hurried.store.getState().cursor).toBe(first);
  expect(controllerOf(hurried).roundTarget).toBe(waiting.store.getState().cursor);
});

test('in a comparison, the messages of the other run are slowed down too', { tags: 'slow' }, async () => {
  const [quiet, busy] = [await open('raft'), await open('etcd-lock')].map((lab) => lab.store.getState().branch);
  const timeAfterOneSecond = (beside?: Branch): Millis =>
    new RoundPace(quiet!, 0, 0, 100, () => {}, beside).frame(0, 1_000).until;
  expect(timeAfterOneSecond()).toBe(100);
  expect(timeAfterOneSecond(busy)).toBeLessThan(100);
});
