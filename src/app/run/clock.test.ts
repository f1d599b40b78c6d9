/**
 * The stage's clock never runs backwards while a run advances, although a resumed node's events are overdue.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { nextRound } from '#app/play/stepping/step-round.ts';
import { momentOf } from '#app/state.ts';
import { Rng } from '#base/rng.ts';
import { parse } from '#model/text.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { FRAME_MS, openStory, playFrames, stubFrames } from '#testing/app/frames.ts';
import { goTo, settled } from '#testing/app/idle-lab.ts';
import { sample } from '#testing/vitest/sample.ts';

beforeEach(stubFrames);
afterEach(() => void vi.unstubAllGlobals());

const SUBJECTS = { raft, paxos, zab, twoPhase, ring };

const CONTROLS: { readonly [name: string]: (lab: Lab) => unknown } = {
  'Next event': (lab) => controllerOf(lab).stepEvent(1),
  'Next round': (lab) => nextRound(controllerOf(lab), { isAnimated: false }),
  'an animated round': (lab) => nextRound(controllerOf(lab), { isAnimated: true }),
  'live Play': (lab) => controllerOf(lab).togglePlay(),
  'continuous Play': (lab) => lab.play(),
};

/** Uses a control, and returns each time on the stage that is before the previous one, or before the event on screen. */
async function setbacksDuring(lab: Lab, control: (lab: Lab) => unknown, mostMs: number): Promise<readonly string[]> {
  const setbacks: string[] = [];
  const unsubscribe = lab.store.subscribe((now, before) => {
    const earliest = Math.max(before.time, momentOf(now).world.now);
    if (now.time < earliest) setbacks.push(`from ${earliest} to ${now.time} ms`);
  });
  await control(lab);
  await settled(lab);
  await playFrames(lab, mostMs);
  unsubscribe();
  return setbacks;
}

test('going back in time is noticed', async () => {
  const lab = await openStory(raft);
  await goTo(lab, 700);
  expect(await setbacksDuring(lab, () => goTo(lab, 600), 0)).toEqual(['from 700 to 600 ms']);
});

test.each(Object.keys(CONTROLS))('after Raft’s paused leader resumes, %s only moves the clock on', async (name) => {
  const lab = await openStory(raft);
  await goTo(lab, 800);
  await lab.choose(parse('pause n3'));
  await goTo(lab, 1_800);
  await lab.choose(parse('resume n3'));
  const { cursor } = lab.store.getState();
  expect(await setbacksDuring(lab, CONTROLS[name]!, 12_000)).toEqual([]);
  expect(lab.store.getState().cursor).toBeGreaterThan(cursor);
});

test('a press at any frame of an animated round only moves the clock on', async () => {
  for (let ms = 0; ms <= 1_200; ms += FRAME_MS) {
    const lab = await openStory(raft);
    await setbacksDuring(lab, CONTROLS['an animated round']!, ms);
    expect(await setbacksDuring(lab, CONTROLS['Next round']!, 0)).toEqual([]);
    lab.dispose();
  }
});

const cases = (Object.keys(SUBJECTS) as (keyof typeof SUBJECTS)[]).flatMap((name) =>
  [1, 2, 3, 4, 5, 6].map((seed) => [name, seed] as const),
);

test.each(sample('stage clocks', cases, { oneIn: 6, name: (one) => one.join(), groups: ([name]) => [name] }))(
  'in %s, the clock only moves on between random faults and repairs (seed %i)',
  async (name, seed) => {
    const rng = new Rng(seed);
    const lab = await openStory(SUBJECTS[name]);
    const { servers } = lab.store.getState().branch.scenario;
    for (let fault = 0; fault < 4; fault++) {
      const node = rng.pick(servers);
      const pause = [`pause ${node}`, `resume ${node}`];
      const crash = [`crash ${node}`, `restart ${node}`];
      const isolation = [`partition ${node} | ${servers.filter((id) => id !== node).join()}`, 'heal'];
      for (const action of rng.pick([pause, pause, crash, isolation])) {
        lab.pause();
        await goTo(lab, lab.store.getState().time + 1 + rng.below(300));
        expect(await lab.choose(parse(action))).toBe(true);
        for (let press = 0; press < 4; press++) {
          const [title, control] = rng.pick(Object.entries(CONTROLS));
          expect(await setbacksDuring(lab, control, rng.below(1_500)), `${title} after ${action}`).toEqual([]);
        }
      }
    }
    lab.dispose();
  },
);
