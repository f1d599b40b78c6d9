/** Next, Back and the slider, in a real lab whose frames and timers are driven by the test. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { print } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import { Lab } from '#app/lab.ts';
import type { GuidePlayer } from './guide-player.ts';
import { startGuide } from './start.ts';
import { rankOf, stepsOf } from './steps.ts';

const FRAME_MS = 50;
let ticks: FrameRequestCallback[] = [];
let now = 0;

await Promise.all([raft.guides!(), import('./plain-guide.ts'), import('#app/run/replay-in-slices.ts')]);

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  [ticks, now] = [[], 0];
  vi.stubGlobal('requestAnimationFrame', (tick: FrameRequestCallback) => ticks.push(tick));
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

async function frame(): Promise<void> {
  now += FRAME_MS;
  for (const tick of ticks.splice(0)) tick(now);
  await vi.advanceTimersByTimeAsync(FRAME_MS);
}

async function finish<T>(work: Promise<T>): Promise<T> {
  let isDone = false;
  void work.finally(() => (isDone = true));
  while (!isDone) await vi.advanceTimersByTimeAsync(1);
  return work;
}

/** Returns the number of frames until the run has stopped at a caption. */
async function arrival(player: GuidePlayer): Promise<number> {
  let frames = 0;
  do await frame();
  while (++frames < 2_000 && player.store.getState().phase === 'going');
  return frames;
}

async function guided(scenarioId: string) {
  const { id, scenario } = raft.scenarios.find((other) => other.id === scenarioId)!;
  const lab = new Lab(async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }), raft, scenario, {});
  await lab.open(raft, scenario, id);
  const player = (await finish(startGuide(lab)))!;
  /** What the reader sees. */
  const seen = () => {
    const { branch, cursor } = lab.store.getState();
    const { say, phase, offers } = player.store.getState();
    return { say, phase, offers: offers.length, cursor, off: branch.scenario.off };
  };
  /** Presses Next, or Show me at a task. */
  const press = async (): Promise<number> => {
    if (player.store.getState().phase === 'task') await finish(player.showHow());
    while (player.store.getState().phase === 'task') await frame();
    if (player.store.getState().phase !== 'going' || player.standing.acted || player.standing.next === 0) player.next();
    return arrival(player);
  };
  return { lab, player, seen, press };
}

/** A jump may take a few frames to compute, and its last messages take half a second. */
const JUMP_FRAMES = 30;

test('a guide starts at its first caption, and Next jumps to the following one', async () => {
  const { player, seen, press } = await guided('stale-read');
  expect(await arrival(player)).toBeLessThan(JUMP_FRAMES);
  expect(seen().say).toBe(player.guide.stops[0]!.say);
  for (const { say } of player.guide.stops.slice(1)) {
    expect(await press()).toBeLessThan(JUMP_FRAMES);
    expect(seen().say).toBe(say);
  }
});

test.each([
  ['acts on the run', 'cut-off-leader'],
  ['restarts the run with a rule on', 'figure-8-broken'],
])('in a guide whose task %s, Back retraces every caption and Next repeats them', async (_, id) => {
  const { player, seen, press } = await guided(id);
  await arrival(player);
  const captions = [seen()];
  while (seen().phase !== 'ended') {
    await press();
    captions.push(seen());
  }
  for (const caption of captions.slice(0, -1).toReversed()) {
    await finish(player.previous());
    expect(seen()).toEqual(caption);
  }
  expect(player.earlier).toBeUndefined();
  for (const { say, off } of captions.slice(1)) {
    await press();
    expect(seen()).toMatchObject({ say, off });
  }
});

test('the slider moves back to any caption, and forward as far as an open question', async () => {
  const { player } = await guided('figure-8-broken');
  const steps = stepsOf(player.guide);
  const slideTo = async (index: number) => {
    await finish(player.goTo(steps[index]!.rank));
    for (let i = 0; i < 10 * JUMP_FRAMES; i++) await frame();
    return steps.find(({ rank }) => rank === rankOf(player.standing));
  };
  await arrival(player);
  expect(await slideTo(4)).toMatchObject({ kind: 'question' });
  expect(await slideTo(4)).toBe(steps[4]);
  expect(await slideTo(2)).toBe(steps[2]);
  expect(await slideTo(steps.length - 1)).toMatchObject({ kind: 'task' });
});

test('repeated presses of Show me and Next do each action once, however slow the device is', async () => {
  const { lab, player } = await guided('first-election');
  // On a slow device a look-ahead takes several frames.
  const slow = player as unknown as { look(then: () => void, from?: number): void };
  const look = slow.look.bind(slow);
  slow.look = (then, from) => look(() => void setTimeout(then, 3 * FRAME_MS), from);
  while (player.store.getState().phase !== 'ended') {
    for (let i = 0; i < 2; i++) void player.showHow();
    player.goOn();
    await frame();
  }
  const requests = lab.trace().script.flatMap(([, , choice]) => (choice.type === 'request' ? print(choice) : []));
  expect(requests).toEqual([expect.stringMatching(/put y 1$/), expect.stringMatching(/put y 2$/)]);
});

test('a generated guide starts after the election', { tags: 'slow' }, async () => {
  const { lab, player } = await guided('snapshot');
  await arrival(player);
  const { branch, cursor } = lab.store.getState();
  const { nodes } = branch.moments[cursor]!.world;
  expect(player.store.getState().say).toBe(raft.strings.en.scenarios['snapshot']!.title);
  expect(branch.scenario.servers.filter((id) => raft.protocol.leads(nodes[id]!.state) !== null)).toHaveLength(1);
});
