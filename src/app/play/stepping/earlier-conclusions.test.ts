/** @module-tag slow */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { readingTime } from '#app/learn/guide/pace.ts';
import { watchFromStart } from '#app/site/address/received-run.ts';
import { choicesOf } from '#testing/narration/experiment.ts';
import { FRAME_MS, playFrames, stubFrames } from '#testing/app/frames.ts';
import { readView, type View } from '#testing/walk/view.ts';
import { openLab, openLinkOf } from '#testing/walk/walker.ts';
import { controllerOf } from './controller.ts';

beforeEach(stubFrames);
afterEach(() => void vi.unstubAllGlobals());

type Screen = Pick<View, 'cursor' | 'kind' | 'text'>;

const RAFT = [
  '#/raft/election-and-write',
  'Isolate n3',
  'client c2 at n3; request c2>n3 put x 2',
  'request c1>n1 put x 3',
];
const PAXOS = ['#/paxos/choosing-a-value', 'crash n4', 'restart n4'];
const MULTI_PRIMARY = ['#/multi-primary/write-anywhere', 'Isolate n3', 'request c1>n1 put x 7', 'Heal'];

async function screenOf(lab: Lab): Promise<Screen> {
  const { cursor, kind, text } = await readView(lab);
  return { cursor, kind, text };
}

async function stepToEnd(lab: Lab): Promise<Screen[]> {
  const screens: Screen[] = [];
  while (controllerOf(lab).canAdvance) {
    await controllerOf(lab).next();
    screens.push(await screenOf(lab));
  }
  return screens;
}

/** Takes each action at the conclusion of the one before it. Returns the screens from the first conclusion on. */
async function experiment([address, ...actions]: readonly string[]): Promise<{ lab: Lab; screens: Screen[] }> {
  const lab = await openLab(address!);
  controllerOf(lab).guide?.end();
  const screens = (await stepToEnd(lab)).slice(-1);
  for (const action of actions) {
    const choices = await Promise.all(action.split('; ').map((line) => choicesOf(lab, line)));
    await controllerOf(lab).act(choices.flat());
    screens.push(await screenOf(lab), ...(await stepToEnd(lab)));
  }
  return { lab, screens };
}

async function receive(sender: Lab): Promise<Lab> {
  const lab = await openLinkOf(sender);
  await watchFromStart(controllerOf(lab));
  await readView(lab);
  return lab;
}

const conclusionsIn = (screens: readonly Screen[]): Screen[] => screens.filter(({ kind }) => kind === 'conclusion');

test('the receiver of a link sees the sender’s conclusions, forwards and backwards', async () => {
  const { lab: sender, screens } = await experiment(RAFT);
  const lab = await receive(sender);
  const watched = (await stepToEnd(lab)).slice(-screens.length);
  expect(watched).toEqual(screens);
  const [, leaders, lost] = conclusionsIn(watched);
  expect(leaders!.text).toMatch(/^Yes\. n1 leads term 2\. n3 still acts as a leader/);
  expect(lost!.text).toMatch(/^x.=.2 is lost/);
  for (const screen of screens.toReversed().slice(1)) {
    await controllerOf(lab).back();
    expect(await screenOf(lab)).toEqual(screen);
  }
});

test('Back reaches an earlier conclusion of one’s own run, which a link and Undo bring back', async () => {
  const { lab, screens } = await experiment(PAXOS);
  const controller = controllerOf(lab);
  do await controller.back();
  while (!controller.isConcluded);
  const earlier = conclusionsIn(screens)[1];
  expect(await screenOf(lab)).toEqual(earlier);
  const receiver = await openLinkOf(lab);
  expect(await screenOf(receiver)).toEqual(earlier);
  await controller.act(await choicesOf(lab, 'crash n2'));
  lab.undo();
  expect(await screenOf(lab)).toEqual(earlier);
  expect((await stepToEnd(lab)).at(-1)).toEqual(screens.at(-1));
});

test('there is no stop before an action that interrupted the run', async () => {
  const sender = await openLab(RAFT[0]!);
  await stepToEnd(sender);
  for (const line of ['crash n3', 'restart n3']) await controllerOf(sender).act(await choicesOf(sender, line));
  await stepToEnd(sender);
  expect(conclusionsIn(await stepToEnd(await receive(sender)))).toHaveLength(2);
});

test('storyRound passes over an earlier conclusion', async () => {
  const { lab, screens } = await experiment(PAXOS);
  lab.seek(screens[0]!.cursor);
  lab.storyRound(1);
  expect(await screenOf(lab)).toEqual(screens[1]);
});

test.each([[PAXOS], [RAFT], [MULTI_PRIMARY]])('Play shows each conclusion long enough to read: %j', async (steps) => {
  const { lab: sender, screens } = await experiment(steps);
  const expected = conclusionsIn(screens);
  const lab = await receive(sender);
  const controller = controllerOf(lab);
  const shownMs = new Map<number, number>();
  controller.choosePlayRate(2);
  controller.togglePlay();
  await playFrames(lab, 300_000, () => {
    const event = controller.lull?.since ?? lab.store.getState().cursor;
    if (controller.showsConclusion) shownMs.set(event, (shownMs.get(event) ?? 0) + 2 * FRAME_MS);
    return controller.showsConclusion && !controller.hasActionFrom(event);
  });
  expect((await screenOf(lab)).text).toBe(expected.at(-1)!.text);
  const earlier = expected.slice(0, -1);
  expect([...shownMs.keys()].slice(0, earlier.length)).toEqual(earlier.map(({ cursor }) => cursor));
  for (const { cursor, text } of earlier) expect(shownMs.get(cursor)).toBeGreaterThanOrEqual(readingTime(text));
});

test.each([[PAXOS], [MULTI_PRIMARY]])('Play goes on from an earlier conclusion: %j', async (steps) => {
  const { lab, screens } = await experiment(steps);
  const controller = controllerOf(lab);
  do await controller.back();
  while (!controller.isConcluded);
  controller.togglePlay();
  await playFrames(lab, 120_000, () => controller.showsConclusion && !controller.hasActionFrom());
  expect((await screenOf(lab)).text).toBe(screens.at(-1)!.text);
});
