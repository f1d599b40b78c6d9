import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { repairsOf } from '#app/play/faults/faults.ts';
import type { Lab } from '#app/lab.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { momentOf } from '#app/state.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab, settled } from '#testing/app/idle-lab.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { tellScenario } from '#testing/narration/story.ts';
import { controllerOf } from './controller.ts';
import { nextRound, previousRound } from './step-round.ts';

const preset = presetOf(raft, 'election-and-write');
const { rounds } = await tellScenario(raft, preset.id);
let frames = 0;

beforeEach(() => {
  frames = 0;
  vi.stubGlobal('requestAnimationFrame', (draw: (time: number) => void) => setTimeout(() => draw(50 * ++frames)));
});
afterEach(() => void vi.unstubAllGlobals());

async function story() {
  const lab = await idleLab(raft, preset.scenario);
  await beginScenario(lab, raft, preset);
  return lab;
}

async function atRest(lab: Lab) {
  await vi.waitFor(() => expect(lab.store.getState().status).toBe('paused'), { interval: 1, timeout: 20_000 });
  await settled(lab);
  return lab.store.getState();
}

test('a story opens paused, with its nodes running', async () => {
  const state = await atRest(await story());
  expect(Object.values(momentOf(state).world.nodes).map(({ status }) => status)).toEqual(['up', 'up', 'up', 'up']);
  expect(state.time).toBe(0);
});

test.each([true, false])(
  'each press ends at its round and before the next event (animated: %s)',
  { tags: 'slow' },
  async (isAnimated) => {
    const lab = await story();
    const rests = [];
    for (const { to, at } of rounds.slice(0, 6)) {
      const before = frames;
      await nextRound(controllerOf(lab), { isAnimated });
      const { cursor, length, time } = await atRest(lab);
      expect([cursor, length]).toEqual([to, to + 1]);
      expect(time === at || time < lab.run.nextEvent()).toBe(true);
      expect(50 * (frames - before)).toBeLessThan(1_600);
      rests.push(time - at);
    }
    expect(Math.max(...rests)).toBeGreaterThan(5);
  },
);

test('quick presses all count, and Back returns round by round to the started cluster', async () => {
  const lab = await story();
  const started = lab.store.getState().cursor;
  await Promise.all([1, 2, 3].map(() => nextRound(controllerOf(lab), { isAnimated: true })));
  expect((await atRest(lab)).cursor).toBe(rounds[2]!.to);
  const stops = [];
  for (const _ of [1, 2, 3, 4]) stops.push((await previousRound(controllerOf(lab)), lab.store.getState().cursor));
  expect(stops).toEqual([rounds[1]!.to, rounds[0]!.to, started, started]);
});

test('a press during a round never brings back an earlier caption', async () => {
  const lab = await story();
  const controller = controllerOf(lab);
  await nextRound(controller, { isAnimated: true });
  const started = lab.store.getState().cursor;
  const told: number[] = [];
  controller.subscribe(() => told.push(controller.toldEvent));
  await Promise.all([1, 2].map(() => nextRound(controller, { isAnimated: true })));
  await atRest(lab);
  expect(told.filter((seq, at) => seq !== told[at - 1])).toEqual([started, ...rounds.slice(0, 3).map(({ to }) => to)]);
  expect(controller.roundTarget).toBeNull();
});

test('Heal restarts, resumes and reconnects in one step of Undo', async () => {
  const lab = await story();
  for (const line of ['crash n1', 'pause n2', 'partition n3 | n1,n2']) await lab.choose(parse(line));
  const broken = lab.store.getState().cursor;
  await lab.chooseAll(repairsOf(momentOf(lab.store.getState()).world));
  expect(repairsOf(momentOf(lab.store.getState()).world)).toEqual([]);
  lab.undo();
  expect((await atRest(lab)).cursor).toBe(broken);
});

test('a link gives the same event, time, drawers and selection, and an older link opens the Timeline', async () => {
  const [sender, receiver] = [await story(), await story()];
  await nextRound(controllerOf(sender), { isAnimated: false });
  sender.screen.drawers.setState({ tab: 'state' });
  sender.select({ type: 'node', node: 'n2' });
  const { fragment } = await linkTo(sender);
  const seen = ({ store, screen }: Lab) => {
    const { cursor, time, selection, status } = store.getState();
    return { cursor, time, selection, status, ...screen.drawers.getState() };
  };
  await openFragment(receiver, plugins, `#${fragment}`);
  expect(seen(receiver)).toEqual(seen(sender));
  expect(seen(receiver).time).toBeGreaterThan(rounds[0]!.at);
  await openFragment(receiver, plugins, `#${fragment.replace(/&open=.*/, '')}`);
  expect(seen(receiver).timeline).toBe(true);
});
