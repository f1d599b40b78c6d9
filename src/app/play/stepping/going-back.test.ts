/**
 * Tests the places where one run or mode gives way to another.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { startIntroduction } from '#app/learn/open/introduction.ts';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import { compareWith } from '#app/play/compare/start.ts';
import { openSubject } from '#app/site/address/open-subject.ts';
import { startAgain } from '#app/site/address/start-again.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { playFrames, stubFrames } from '#testing/app/frames.ts';
import { settled } from '#testing/app/idle-lab.ts';
import { CORE_SUBJECTS } from '#testing/walk/actions.ts';
import { readView } from '#testing/walk/view.ts';
import { openLab, openLinkOf } from '#testing/walk/walker.ts';
import { controllerOf } from './controller.ts';
import { startExperiment } from './experiments.ts';
import { isPlayingLive } from './play-rounds.ts';

beforeEach(stubFrames);
afterEach(() => void vi.unstubAllGlobals());

/** Steps to the conclusion or a guide's summary, and does the tasks on the way unless it `stopsAtTask`. */
async function finish(lab: Lab, stopsAtTask = false): Promise<void> {
  const controller = controllerOf(lab);
  do {
    await controller.next();
    if (!stopsAtTask) await controller.guide?.showHow();
    await controller.guide?.ready();
  } while (controller.canAdvance);
}

test.each(['finishes', 'leaves'])('a visitor who %s the introduction has the ordinary lab', async (how) => {
  const lab = await openLab('');
  const controller = controllerOf(lab);
  await startIntroduction(lab);
  expect(controller.can.traffic).toBe(false);
  await (how === 'finishes' ? finish(lab) : controller.next());
  await controller.act([parse('crash n2')]);
  controller.togglePlay();
  expect([controller.can.traffic, isPlayingLive(lab)]).toEqual([true, true]);
  const left = await readView(lab);
  for (const tab of ['raft', 'paxos', 'raft']) await openSubject(lab, plugins, tab);
  expect(await readView(lab)).toEqual(left);
});

test('Play becomes live when the reader leaves a guide, which Undo brings back', async () => {
  const lab = await openLab('#/raft/figure-8-broken');
  const controller = controllerOf(lab);
  controller.togglePlay();
  await playFrames(lab, 200);
  await controller.act([parse('pause n4')]);
  await playFrames(lab, 30_000, () => isPlayingLive(lab));
  expect(isPlayingLive(lab)).toBe(true);
  lab.undo();
  expect((await readView(lab)).isFreePlay).toBe(false);
});

test.each(['#/raft/new-leader', '#/raft/figure-8-broken', '#lesson=majority'])(
  'Undo takes back a restart of %s',
  async (address) => {
    const lab = await openLab(address);
    const start = await readView(lab);
    await finish(lab);
    const [left, { guide }] = [await readView(lab), controllerOf(lab)];
    await startAgain(lab, plugins);
    expect(await readView(lab)).toEqual(start);
    lab.undo();
    expect(await readView(lab)).toEqual(left);
    expect(controllerOf(lab).guide).toBe(guide);
  },
);

test('one Undo takes back the restart of both compared runs', async () => {
  const lab = await openLab('#/raft/new-leader');
  const { plugin, scenario } = lab.store.getState().branch;
  await compareWith(lab, { plugin, scenario: { ...scenario, off: ['noop-at-start'] } });
  const countActions = () =>
    comparisonOf(lab)
      .getState()!
      .branches.map(({ script }) => script.length);
  await lab.choose(parse('crash n1'));
  await startAgain(lab, plugins);
  expect(countActions()).toEqual([0, 0]);
  lab.undo();
  await settled(lab);
  expect(countActions()).toEqual([1, 1]);
});

test.each(CORE_SUBJECTS)('%s: Undo returns from each experiment to its conclusion', async (name) => {
  const lab = await openLab(name === 'raft' ? '#/raft/election-and-write' : '');
  await openSubject(lab, plugins, name);
  await finish(lab);
  const conclusion = await readView(lab);
  expect(conclusion.experiments).toHaveLength(2);
  for (const experiment of conclusion.experiments) {
    await startExperiment(lab, experiment);
    await finish(lab);
    lab.undo();
    expect(await readView(lab)).toEqual(conclusion);
  }
});

test('a tab keeps a conclusion that Play has reached', async () => {
  const lab = await openLab('#/two-phase/all-or-nothing');
  controllerOf(lab).togglePlay();
  await playFrames(lab, 120_000, () => controllerOf(lab).lull?.ending != null);
  for (const tab of ['paxos', 'two-phase']) await openSubject(lab, plugins, tab);
  expect((await readView(lab)).kind).toBe('conclusion');
});

/** The captions that Back shows, as far as they belong to the run on screen. */
async function readBackwards(lab: Lab): Promise<readonly string[]> {
  const controller = controllerOf(lab);
  const first = lab.store.getState().branch.moments[0];
  const captions: string[] = [];
  while (controller.canGoBack) {
    await controller.back();
    await readView(lab);
    if (lab.store.getState().branch.moments[0] !== first) break;
    captions.push(controller.guide!.store.getState().say);
  }
  return [...new Set(captions)];
}

test.each([
  ['minority-entry', 'end'],
  ['majority', 'task'],
  ['majority', 'end'],
  ['chosen', 'end'],
  ['figure-8', 'task'],
  ['figure-8', 'end'],
])('the lesson %s, shared at its %s, goes back through the sender’s captions', async (id, place) => {
  const sender = await openLab(`#lesson=${id}`);
  await finish(sender, place === 'task');
  const received = await readBackwards(await openLinkOf(sender));
  const reloaded = await readBackwards(await openLinkOf(sender, true));
  expect(received.length).toBeGreaterThan(1);
  expect(received).toEqual(await readBackwards(sender));
  expect(reloaded).toEqual(received);
});
