import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parse } from '#model/text.ts';
import { LIMITS } from '#model/world.ts';
import { plugins } from '#protocols/index.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import { openStory, stubFrames } from '#testing/app/frames.ts';
import { goTo, settled } from '#testing/app/idle-lab.ts';
import { controllerOf } from './controller.ts';
import { isPlayingRounds } from './play-rounds.ts';

beforeEach(stubFrames);
afterEach(() => void vi.unstubAllGlobals());

const CRASH = parse('crash n1');

async function playing(plugin: ProtocolPlugin = raft): Promise<Lab> {
  const lab = await openStory(plugin);
  controllerOf(lab).enter();
  controllerOf(lab).togglePlay();
  return lab;
}

function openCard(lab: Lab, node = 'n1'): void {
  controllerOf(lab).suspendForCard();
  lab.select({ type: 'node', node });
}

async function statusOf(lab: Lab): Promise<string> {
  await settled(lab);
  return lab.store.getState().status;
}

test.each([
  ['Raft', raft],
  ['Multi-Paxos', multiPaxos],
])('in %s, a card suspends Play until the user acts or closes it', async (_, plugin) => {
  const lab = await playing(plugin);
  for (const end of [() => void controllerOf(lab).act([CRASH]), () => lab.select(null)]) {
    openCard(lab);
    openCard(lab, 'n2');
    expect(await statusOf(lab)).toBe('paused');
    end();
    expect([await statusOf(lab), isPlayingRounds(lab)]).toEqual(['playing', true]);
  }
});

test('continuous playback resumes as it was', async () => {
  const lab = await openStory(raft);
  lab.play();
  openCard(lab);
  lab.select(null);
  expect([await statusOf(lab), isPlayingRounds(lab)]).toEqual(['playing', false]);
});

test('a script’s choice does not resume Play under a card', async () => {
  const lab = await playing();
  openCard(lab);
  await lab.choose(CRASH);
  expect(await statusOf(lab)).toBe('paused');
});

test.each<[string, (lab: Lab) => void]>([
  ['pause', (lab) => lab.pause()],
  ['step', (lab) => lab.step(1)],
  ['seek', (lab) => lab.seek(1)],
  ['undo', (lab) => lab.undo()],
])('a call of %s cancels the resumption', async (_, call) => {
  const lab = await playing();
  openCard(lab);
  call(lab);
  lab.select(null);
  expect(await statusOf(lab)).toBe('paused');
});

test('Play resumes only when both a card and a menu have closed', async () => {
  const lab = await playing();
  openCard(lab);
  const closeMenu = lab.screen.suspend();
  lab.select(null);
  expect(await statusOf(lab)).toBe('paused');
  closeMenu();
  expect(await statusOf(lab)).toBe('playing');
});

test('acting starts nothing in a paused run or an embedded lab', async () => {
  const [paused, embedded] = [await openStory(raft), await playing()];
  embedded.screen.store.setState({ embedded: true });
  for (const lab of [paused, embedded]) {
    openCard(lab);
    await controllerOf(lab).act([CRASH]);
    expect(await statusOf(lab)).toBe('paused');
  }
});

test('an action at the event limit is refused, so that the link still opens', async ({ onTestFinished }) => {
  const limit = vi.spyOn(LIMITS as { moments: number }, 'moments', 'get').mockReturnValue(40);
  onTestFinished(() => limit.mockRestore());
  const [lab, other] = [await openStory(raft), await openStory(raft)];
  await goTo(lab, 5_000);
  expect(await lab.choose(CRASH)).toBe(false);
  await controllerOf(lab).act([CRASH]);
  expect(lab.store.getState()).toMatchObject({ cursor: 40, undoable: 0, problem: { kind: 'limit' } });
  lab.seek(39);
  expect(await lab.choose(CRASH)).toBe(true);
  await openFragment(other, plugins, `#${(await linkTo(lab)).fragment}`);
  expect(other.store.getState()).toMatchObject({ cursor: 40, problem: null });
});
