/**
 * Plays presses at normal speed, and compares the sentence on screen with the picture in every frame.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { openStory, playFrames, stubFrames } from '#testing/app/frames.ts';
import { settled } from '#testing/app/idle-lab.ts';
import { controllerOf } from './controller.ts';
import { playRounds } from './play-rounds.ts';
import { roundAt, runWithStop } from './round-at.ts';
import { nextRound } from './step-round.ts';

beforeEach(stubFrames);
afterEach(() => void vi.unstubAllGlobals());

const PRESSES = 4;

async function open(address: string): Promise<Lab> {
  const [name, id] = address.split('/');
  const plugin = await plugins.find((source) => source.name === name)!.load();
  const lab = await openStory(plugin);
  if (id !== undefined) await beginScenario(lab, plugin, presetNamed(plugin, id)!);
  await controllerOf(lab).guide?.ready();
  return lab;
}

const cursorOf = (lab: Lab): number => lab.store.getState().cursor;

/** Returns a function that reads the sentence on screen, which is '' while there is none. */
async function sentenceReader(lab: Lab): Promise<() => string> {
  const controller = controllerOf(lab);
  const reading = await readingOf(lab.store.getState().branch, 'en');
  return () => {
    const { branch } = lab.store.getState();
    const { toldEvent: seq, isSentenceOutdated, guide } = controller;
    if (isSentenceOutdated) return '';
    const round = roundAt(reading, branch, seq, runWithStop(controller, branch, seq))?.round;
    return guide?.captionAt(seq)?.say || (round?.text ?? 'the start');
  };
}

/** The sentence and the event at the start and after each press, without animation. */
async function stopsOf(address: string): Promise<readonly { readonly text: string; readonly seq: number }[]> {
  const lab = await open(address);
  const read = await sentenceReader(lab);
  const stops = [{ text: read(), seq: cursorOf(lab) }];
  while (stops.length <= PRESSES) {
    await nextRound(controllerOf(lab), { isAnimated: false });
    if (cursorOf(lab) === stops.at(-1)!.seq || controllerOf(lab).isConcluded) break;
    stops.push({ text: read(), seq: cursorOf(lab) });
  }
  lab.dispose();
  return stops;
}

describe.each([
  'raft',
  'raft/minority-leader',
  'paxos',
  'zab',
  'two-phase',
  'ring',
  'primary-backup/streaming-replication',
  'balancer/slow-server',
])('in %s', (address) => {
  test('each sentence appears in the frame of its event, and no other in between', async () => {
    const [first, ...stops] = await stopsOf(address);
    const lab = await open(address);
    const read = await sentenceReader(lab);
    expect(stops).not.toEqual([]);
    let previous = first!.text;
    for (const { text, seq } of stops) {
      await nextRound(controllerOf(lab), { isAnimated: true });
      await playFrames(lab, 10_000, () => {
        expect(cursorOf(lab) < seq ? [previous, ''] : [text]).toContain(read());
      });
      expect(cursorOf(lab)).toBe(seq);
      previous = text;
    }
  });

  test('a crash as soon as a sentence appears directly follows its event', async () => {
    const stops = (await stopsOf(address)).slice(1);
    const lab = await open(address);
    const read = await sentenceReader(lab);
    const { text, seq } = stops.at(-1)!;
    for (const stop of stops) await nextRound(controllerOf(lab), { isAnimated: stop.seq === seq });
    await playFrames(lab, 10_000, () => read() === text);
    await lab.choose({ type: 'crash', node: lab.store.getState().branch.scenario.servers[0]! });
    await playFrames(lab, 10_000);
    expect(lab.store.getState().branch.script.map(([after]) => after)).toEqual([seq]);
    expect(cursorOf(lab)).toBe(seq + 1);
  });
});

test('while folded rounds pass, there is no sentence, with Next round and with Play', async () => {
  for (const go of [(lab: Lab) => controllerOf(lab).next(), async (lab: Lab) => playRounds(controllerOf(lab), true)]) {
    const lab = await open('primary-backup/streaming-replication');
    const read = await sentenceReader(lab);
    await nextRound(controllerOf(lab), { isAnimated: false });
    const seen = new Set([read()]);
    await go(lab);
    await playFrames(lab, 10_000, () => seen.add(read()).size === 3);
    expect([...seen].slice(1)).toEqual(['', expect.stringMatching(/^Three writes are acknowledged/)]);
  }
});

test('an action in the middle of a press ends it, and gets the sentence', async () => {
  const lab = await open('raft');
  const read = await sentenceReader(lab);
  await controllerOf(lab).next();
  await playFrames(lab, 300);
  const before = cursorOf(lab);
  await lab.choose(parse('crash n3'));
  await settled(lab);
  await playFrames(lab, 5_000);
  expect([cursorOf(lab), lab.store.getState().status]).toEqual([before + 1, 'paused']);
  expect(read()).toMatch(/^n3.* crashes/);
});

test('after a conclusion, the sentence of the round before it does not come back', async () => {
  const lab = await open('raft');
  const controller = controllerOf(lab);
  while (!controller.isConcluded) await nextRound(controller, { isAnimated: false });
  controller.beginPress(cursorOf(lab) + 5, await readingOf(lab.store.getState().branch, 'en'));
  expect([controller.isConcluded, controller.isSentenceOutdated]).toEqual([false, true]);
});
