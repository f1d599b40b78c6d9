/**
 * Plays lessons in a real lab.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { parse, print } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import type { GuideState } from '#app/learn/guide/guide-state.ts';
import { Lab } from '#app/lab.ts';
import type { ScreenState } from '#app/state.ts';
import { settled } from '#testing/app/idle-lab.ts';
import { pressOn } from '#testing/narration/presses.ts';
import type { LessonPlayer } from './lesson-player.ts';
import { reachesEnd } from './lesson-run.ts';
import { openAlternative } from '#app/learn/open/lesson.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { progressOf } from './progress.ts';

const turn = () => new Promise((resolve) => setTimeout(resolve));
const labs: Lab[] = [];

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', (tick: FrameRequestCallback) => setTimeout(() => tick(performance.now())));
});
afterEach(async () => {
  for (const lab of labs.splice(0)) lab.pause();
  await turn(); // Wait for the last frame.
  vi.unstubAllGlobals();
});

async function opened(fragment: string, screen: Partial<ScreenState> = {}) {
  const lab = new Lab(
    async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }),
    raft,
    raft.scenarios[0]!.scenario,
    screen,
  );
  labs.push(lab);
  await openFragment(lab, plugins, fragment);
  return { lab, player: playerOf(lab) };
}

const playerOf = (lab: Lab) => controllerOf(lab).guide as LessonPlayer;
const actsByBranch = (lab: Lab) =>
  lab.store.getState().branches.map(({ script }) => script.map(([, , choice]) => print(choice)));

/** Advances to `goal`, picking the first option and doing each task with its button. */
async function goTo(player: LessonPlayer, goal: GuideState['phase'] | 'question'): Promise<void> {
  const lab = labs.find((one) => playerOf(one) === player)!;
  for (; ; await turn()) {
    const state = player.store.getState();
    const phase = player.isAsking(state) ? 'question' : state.phase;
    if (phase === goal) return;
    expect(phase).not.toBe('elsewhere');
    if (phase === 'question' && state.answer === null) player.answer(0);
    else await pressOn(lab);
  }
}

async function comesTo(player: LessonPlayer, phase: GuideState['phase']): Promise<void> {
  while (player.store.getState().phase !== phase) await turn();
}

// Covers a lesson without a task, one whose task restarts the run, and all whose tasks act on the run, because a button
// acts earlier than a stored solution.
const PLAYED = ['election', 'figure-8', 'majority', 'paused-leader', 'chosen', 'zookeeper-read', 'partitioned-writes'];

test.each(PLAYED)('%s can be played to the end with its buttons', async (id) => {
  const { lab, player } = await opened(`#lesson=${id}`);
  expect(lab.store.getState().status).toBe('paused');
  await goTo(player, 'ended');
  expect(reachesEnd(player.lesson, lab.store.getState().branch)).toBe(true);
  expect(progressOf(lab).store.getState().lessons).toEqual({ [id]: [expect.any(Number), 0, expect.any(Number)] });
});

test.each(['question', 'task', 'ended'] as const)(
  'a link restores the position at which it was created: %s',
  async (goal) => {
    const { lab, player } = await opened('#lesson=coordinator-crash&hide=why');
    await goTo(player, goal);
    const other = await opened(`#${(await linkTo(lab)).fragment}`);
    expect(other.player.store.getState()).toEqual(player.store.getState());
    expect(other.player.lesson.hideWhy).toBe(true);
    expect(progressOf(other.lab).store.getState().lessons).toEqual({});
    await goTo(other.player, 'ended');
    expect(other.player.played.key.right).toBe(player.lesson.key.right);
  },
);

test('a link to an unknown lesson shows an error', async () => {
  const { lab } = await opened('#lesson=constructor');
  expect(lab.store.getState().problem?.detail).toContain('no lesson named “constructor”');
});

test('an action that makes the end unreachable is detected immediately, and the user can go back', async () => {
  const { lab, player } = await opened('#lesson=no-vote');
  await goTo(player, 'question');
  await lab.choose(parse('crash n3'));
  await comesTo(player, 'elsewhere');
  player.back();
  await comesTo(player, 'standing');
  expect(player.isAsking(player.store.getState())).toBe(true);
  await goTo(player, 'ended');
});

test.each([
  ['at the question', 0],
  ['before the question', 3],
])('an action tried %s is kept as a branch, even after the run continues', async (_, earlier) => {
  const { lab, player } = await opened('#lesson=no-vote');
  await goTo(player, 'question');
  lab.seek(lab.store.getState().cursor - earlier);
  await lab.choose(parse('crash n3'));
  await comesTo(player, 'elsewhere');
  await lab.run.reach(300);
  player.back();
  player.back();
  while (player.store.getState().phase === 'elsewhere') await turn();
  await goTo(player, 'task');
  expect(actsByBranch(lab).slice(-2)).toEqual([['crash n3'], []]);
  expect(lab.store.getState().branches.at(-2)!.name).toBe('crash n3');
  lab.openBranch(lab.store.getState().branchId - 1);
  await comesTo(player, 'elsewhere');
});

test.each(['pause n3', 'fire n1 election'])(
  'after “%s”, neither the lesson nor its link has a caption',
  async (line) => {
    const { lab, player } = await opened('#lesson=election');
    await goTo(player, 'question');
    await lab.choose(parse(line));
    for (const _ of [1, 2, 3]) {
      await pressOn(lab);
      expect(player.captionAt(lab.store.getState().cursor)).toBeNull();
    }
    expect(progressOf(lab).store.getState().lessons).toEqual({});
    const { fragment } = await linkTo(lab);
    // Older links did not record a detour that still reached the stops.
    for (const link of [fragment, fragment.replace(/\.left-\d+/, '')])
      expect((await opened(`#${link}`)).player.store.getState().phase).toBe('elsewhere');
  },
);

test.each([
  ['crash n2; crash n3; request c1>n1 put x 2', 'going'],
  ['crash n2', 'task'],
  ['crash n1', 'elsewhere'],
  ['request c1>n1 put x 2', 'elsewhere'],
  ['crash n2; crash n3; crash n4', 'elsewhere'],
])('“%s” for “Crash two followers and write again” leads to the phase %s', async (lines, phase) => {
  const { lab, player } = await opened('#lesson=majority');
  await goTo(player, 'task');
  for (const line of lines.split('; ')) await lab.choose(parse(line));
  await player.ready();
  expect(player.store.getState().phase).toBe(phase);
  if (phase === 'elsewhere') {
    player.back();
    await comesTo(player, 'task');
  }
  await goTo(player, 'ended');
  expect(lab.trace().script.map(([, , { type }]) => type)).toEqual(['crash', 'crash', 'request']);
});

test('Undo returns to a task that has restarted the run', async () => {
  const { lab, player } = await opened('#lesson=second-proposer');
  await goTo(player, 'task');
  await player.showHow();
  lab.undo();
  await comesTo(player, 'task');
  expect(lab.trace().scenario.off).toEqual([]);
  await goTo(player, 'ended');
});

test('a task can be solved by changing the settings one at a time', async () => {
  const { lab, player } = await opened('#lesson=acknowledged-write');
  await goTo(player, 'task');
  for (const key of ['readQuorum', 'writeQuorum']) {
    expect(player.store.getState().phase).toBe('task');
    const trace = lab.trace();
    const scenario = { ...trace.scenario, config: { ...trace.scenario.config, [key]: 2 } };
    await lab.openShared(player.lesson.plugin, { trace: { ...trace, scenario }, position: 9, checksum: null }, null);
  }
  await comesTo(player, 'going');
  await goTo(player, 'standing');
  expect(playerOf(lab).store.getState().say).toContain('when two replicas have it');
});

test('the alternative run for a wrong answer returns to the result', async () => {
  const { lab, player } = await opened('#lesson=timestamps');
  await goTo(player, 'ended');
  await openAlternative(lab, player, 0);
  await goTo(playerOf(lab), 'standing');
  expect(playerOf(lab).store.getState()).toMatchObject({
    answer: 0,
    say: expect.stringContaining('all clocks agree'),
  });
  await goTo(playerOf(lab), 'ended');
});

test.each([
  [{}, true],
  [{ embedded: true }, false],
  [{ presenting: true }, false],
])('with %o, progress is stored: %s', async (screen, stored) => {
  const setItem = vi.fn<Storage['setItem']>();
  const { player } = await opened('#lesson=no-vote', screen);
  vi.stubGlobal('localStorage', { getItem: () => null, setItem });
  onTestFinished(() => void vi.stubGlobal('localStorage', undefined));
  await goTo(player, 'ended');
  expect(setItem.mock.calls.length > 0).toBe(stored);
});

test('a lesson starts all its servers, even on a machine so slow that each slice holds one event', async () => {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 1_000));
  const { lab } = await opened('#lesson=election');
  clock.mockRestore();
  const { branch, cursor } = lab.store.getState();
  const { nodes } = branch.moments[cursor]!.world;
  expect(branch.scenario.servers.filter((id) => nodes[id]!.boots === 0)).toEqual([]);
});

test.each(['majority', 'local-read'])('%s skips its set-up unseen, and ignores presses until then', async (id) => {
  const { lab } = await opened('');
  const controller = controllerOf(lab);
  const shown = new Map<number, boolean>();
  const stop = controller.subscribe(() => {
    if (controller.mode.kind !== 'lesson' || playerOf(lab).marks.upTo(0).length === 0) return;
    const { cursor } = lab.store.getState();
    if (shown.has(cursor)) return;
    shown.set(cursor, playerOf(lab).isAtCaption);
    void controller.next();
    controller.togglePlay();
  });
  await openFragment(lab, plugins, `#lesson=${id}`);
  await settled(lab);
  stop();
  expect([...shown]).toEqual([
    [0, true],
    [playerOf(lab).openedAt, true],
  ]);
  expect([controller.canAdvance, controller.isPlaying]).toEqual([true, false]);
});
