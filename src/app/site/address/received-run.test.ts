/** @module-tag slow */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { CHALLENGES } from '#app/learn/exercises/challenges.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { writeFile } from '#app/share/file.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { stubFrames } from '#testing/app/frames.ts';
import { settled } from '#testing/app/idle-lab.ts';
import { CORE_SUBJECTS } from '#testing/walk/actions.ts';
import { openLab, openLinkOf } from '#testing/walk/walker.ts';
import { sharedRun } from './address.ts';
import { openFileText } from './open-file.ts';
import { canWatchFromStart, watchFromStart } from './received-run.ts';
import { startAgain } from './start-again.ts';

beforeEach(stubFrames);
afterEach(() => void vi.unstubAllGlobals());

const isOffered = (lab: Lab): boolean => canWatchFromStart(controllerOf(lab));

async function makeRun(address: string, faults = ['crash n2']): Promise<Lab> {
  const lab = await openLab(address);
  const controller = controllerOf(lab);
  for (let press = 0; press < 3; press++) await controller.next();
  for (const fault of faults) await controller.act([parse(fault)]);
  await controller.next();
  return lab;
}

async function expectReplay(lab: Lab, sender: Lab): Promise<void> {
  const { cursor, branch } = sender.store.getState();
  expect([isOffered(sender), isOffered(lab)]).toEqual([false, true]);
  await watchFromStart(controllerOf(lab));
  await settled(lab);
  expect(lab.store.getState().cursor).toBe(branch.scenario.servers.length + branch.scenario.clients.length);
  expect(isOffered(lab)).toBe(false);
  for (let press = 0; press < 30 && lab.store.getState().cursor < cursor; press++) await controllerOf(lab).next();
  expect(lab.store.getState().branch.script).toEqual(branch.script);
  expect(lab.store.getState().branch.moments[cursor]!.world).toEqual(branch.moments[cursor]!.world);
  expect(lab.store.getState().cursor).toBeGreaterThanOrEqual(cursor);
  expect(isOffered(lab)).toBe(true);
}

test.each(CORE_SUBJECTS)('a link to %s is rewound, and replays the sender’s actions', async (name) => {
  const plugin = await plugins.find((source) => source.name === name)!.load();
  const sender = await makeRun(`#/${name}/${openingScenario(plugin).id}`);
  await expectReplay(await openLinkOf(sender), sender);
});

test('a file is rewound, and replays the sender’s actions', async () => {
  const sender = await makeRun('#/raft/new-leader');
  const lab = await openLab('');
  await openFileText(lab, plugins, writeFile(sender.store.getState().plugin, sharedRun(sender)), 'run.lab.json');
  await expectReplay(lab, sender);
});

test.each([
  { faults: [], mode: 'guide' },
  { faults: ['pause n2'], mode: 'free' },
])('a guide with the actions $faults is watched in the mode $mode', async ({ faults, mode }) => {
  const sender = await makeRun('#/raft/figure-8-broken', faults);
  expect(controllerOf(sender).mode.kind).toBe('guide');
  const lab = await openLinkOf(sender);
  await expectReplay(lab, sender);
  expect(controllerOf(lab).mode.kind).toBe(mode);
});

test('the offer ends with the reader’s own action or Start again, and Undo brings it back', async () => {
  const lab = await openLinkOf(await makeRun('#/raft/new-leader'));
  const changes = [
    { change: () => lab.choose(parse('pause n1')), actions: 2 },
    { change: () => startAgain(lab, plugins), actions: 0 },
  ];
  for (const { change, actions } of changes) {
    await change();
    await controllerOf(lab).next();
    expect([isOffered(lab), lab.store.getState().branch.script.length]).toEqual([false, actions]);
    lab.undo();
    await settled(lab);
    expect(isOffered(lab)).toBe(true);
  }
});

test('a lesson, a challenge and the reader’s own reloaded run have no such offer', async () => {
  expect(isOffered(await openLinkOf(await makeRun('#/raft/new-leader'), true))).toBe(false);
  for (const address of ['#lesson=figure-8', `#challenge=${CHALLENGES[0]!.id}`])
    expect(isOffered(await openLinkOf(await makeRun(address, [])))).toBe(false);
});
