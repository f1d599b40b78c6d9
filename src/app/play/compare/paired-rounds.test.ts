/** @module-tag slow */
import { afterEach, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { endingOf } from '#testing/narration/compared-runs.ts';
import { idleLab, settled } from '#testing/app/idle-lab.ts';
import { comparisonOf } from './comparison-status.ts';
import { forProtocol } from './other-protocol.ts';
import { playOrWait } from './play-or-wait.ts';
import { compareWith } from './start.ts';

afterEach(() => void vi.unstubAllGlobals());

const load = (name: string): Promise<ProtocolPlugin> => plugins.find((one) => one.name === name)!.load();
const pairOf = (lab: Lab) => comparisonOf(lab).getState()!;
const placeOf = (lab: Lab) => pairOf(lab).labs.map(({ store }) => store.getState().cursor);

/** B has another protocol, or the same one without a rule. */
async function openStory(name: string, story: string, other: string): Promise<Lab> {
  const plugin = await load(name);
  const { scenario } = presetNamed(plugin, story)!;
  const lab = await idleLab(plugin, scenario);
  const setup = plugin.rules.some(({ id }) => id === other)
    ? { plugin, scenario: { ...scenario, off: [...scenario.off, other] } }
    : forProtocol(lab.store.getState().branch, await load(other));
  await compareWith(lab, setup);
  await playOrWait(lab);
  return lab;
}

/** Returns the events at which each press began. */
async function finish(lab: Lab, afterPress = () => settled(lab)): Promise<readonly (readonly number[])[]> {
  const places: number[][] = [];
  while (controllerOf(lab).canAdvance && places.length < 200) {
    places.push(placeOf(lab));
    await controllerOf(lab).next();
    await afterPress();
  }
  expect(pairOf(lab).labs.map((one) => controllerOf(one).isConcluded)).toEqual([true, true]);
  return places;
}

/** Returns a function that supplies frames until playback pauses. */
function stubFrames(lab: Lab): () => Promise<void> {
  const ticks: FrameRequestCallback[] = [];
  vi.stubGlobal('requestAnimationFrame', (tick: FrameRequestCallback) => ticks.push(tick));
  return async () => {
    for (let now = 0; ticks.length > 0 && now < 1e6; now += 100) {
      for (const tick of ticks.splice(0)) tick(now);
      await settled(lab);
    }
    await settled(lab);
    await settled(lab);
  };
}

test.each([
  ['raft', 'new-leader', 'zab', 0],
  ['raft', 'figure-8', 'current-term-commit', 1],
  ['raft', 'election-and-write', 'session-table', 0],
  ['two-phase', 'coordinator-crash', 'three-phase', 1],
] as const)(
  '%s/%s against %s stops at every round of both runs, forwards and back',
  async (name, story, other, active) => {
    const lab = await openStory(name, story, other);
    pairOf(lab).activate(active);
    const places = await finish(lab);
    expect(endingOf(lab)).not.toBeNull();
    for (const [side, branch] of pairOf(lab).branches.entries()) {
      const ends = (await readingOf(branch, 'en')).whole(branch).map(({ to }) => to);
      expect(places.map((place) => place[side])).toEqual(expect.arrayContaining(ends));
    }
    for (const place of places.toReversed()) {
      await controllerOf(lab).back();
      expect([placeOf(lab), endingOf(lab)]).toEqual([place, null]);
    }
    lab.setPreferences({ motion: 'full' });
    expect(await finish(lab, stubFrames(lab))).toEqual(places);
  },
);

test.each([
  ['raft', 'election-and-write', 'zab'],
  ['two-phase', 'all-or-nothing', 'three-phase'],
])('Play concludes %s/%s against %s, a link keeps that, and a fault in B reopens both', async (name, story, other) => {
  const lab = await openStory(name, story, other);
  const runFrames = stubFrames(lab);
  controllerOf(lab).togglePlay();
  await runFrames();
  const ending = endingOf(lab);
  expect(ending!.steps.flat().map(({ request }) => request?.result)).toEqual(['succeeds', 'succeeds']);
  await openFragment(lab, plugins, `#${(await linkTo(lab)).fragment}&open=conclusion`);
  await settled(lab);
  expect(endingOf(lab)).toEqual(ending);
  pairOf(lab).setLocked(false);
  await pairOf(lab).labs[1].choose(parse('crash n2'));
  expect([controllerOf(lab).canAdvance, endingOf(lab)]).toEqual([true, null]);
});

test('lab.paired.active() returns the active run, as in release 1.4.0', async () => {
  const lab = await openStory('raft', 'new-leader', 'zab');
  for (const side of [1, 0] as const) {
    pairOf(lab).activate(side);
    expect(lab.paired!.active()).toBe(pairOf(lab).labs[side].run);
  }
});
