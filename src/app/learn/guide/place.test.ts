/** A guide position in a URL restores exactly that position. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { pressOn } from '#testing/narration/presses.ts';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { Lab } from '#app/lab.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { GuidePlayer } from './guide-player.ts';
import { parsePlace, printPlace } from './place.ts';

let ticks: FrameRequestCallback[] = [];
let now = 0;

beforeEach(() => {
  [ticks, now] = [[], 0];
  vi.stubGlobal('requestAnimationFrame', (tick: FrameRequestCallback) => ticks.push(tick));
});
afterEach(() => vi.unstubAllGlobals());

function until(check: () => void): Promise<void> {
  const frame = () => {
    now += 50;
    for (const tick of ticks.splice(0)) tick(now);
    check();
  };
  return vi.waitFor(frame, { interval: 0, timeout: 20_000 });
}

function freshLab(guides = true): Lab {
  const { scenario } = raft.scenarios[0]!;
  const lab = new Lab(async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }), raft, scenario, {});
  lab.setPreferences({ guides });
  return lab;
}

function playerOf(lab: Lab): GuidePlayer {
  const guide = controllerOf(lab).guide;
  if (guide === null) throw new Error('no guide is active');
  return guide;
}

/** What the reader sees of the guide and the run. */
function seen(lab: Lab) {
  const { cursor, length, scenarioId } = lab.store.getState();
  return { ...playerOf(lab).store.getState(), isAtCaption: playerOf(lab).isAtCaption, cursor, length, scenarioId };
}

async function opened(fragment: string, guides = true): Promise<Lab> {
  const lab = freshLab(guides);
  expect(await openFragment(lab, plugins, `#${fragment}`)).toBe(true);
  return lab;
}

test(
  'a link restores every stop, question, task and the end, and the guide continues from there',
  { tags: 'slow' },
  async () => {
    const lab = freshLab();
    await beginScenario(
      lab,
      raft,
      raft.scenarios.find(({ id }) => id === 'figure-8-broken')!,
    );
    const player = playerOf(lab);
    const phases: string[] = [];
    for (let step = ''; step !== 'ended';) {
      const { phase, question, answer } = player.store.getState();
      if (phase !== 'going') phases.push(phase);
      const { fragment } = await linkTo(lab);
      const other = await opened(fragment);
      await until(() => expect(seen(other)).toEqual(seen(lab)));
      expect((await linkTo(other)).fragment).toBe(fragment);
      other.dispose();
      step = phase;
      if (question !== null && answer === null) player.answer(1);
      await pressOn(lab);
    }
    expect(phases).toEqual([...Array<string>(5).fill('standing'), 'task', 'standing', 'standing', 'ended']);
    lab.dispose();
  },
);

test(
  'an unknown position keeps the run, and the guide continues from the moment on screen',
  { tags: 'slow' },
  async () => {
    const lab = freshLab();
    await beginScenario(
      lab,
      raft,
      raft.scenarios.find(({ id }) => id === 'figure-8-broken')!,
    );
    const player = playerOf(lab);
    await until(() => expect(player.store.getState().phase).toBe('standing'));
    const { say } = player.store.getState();
    const { fragment } = await linkTo(lab);
    const [run] = fragment.split('&g=');
    const damaged = 'figure-8-broken.answer-x.hat-3..from-99999';
    const foreign = ['', 'no-such-scenario', 'first-election', '%E0%A4%A'];
    const from = async (place: string, guides = true) => {
      const other = await opened(`${run}&g=${place}`, guides);
      const guide = controllerOf(other).guide;
      const problem = place === damaged ? { kind: 'link' } : null;
      expect(other.store.getState(), place).toMatchObject({ problem, cursor: lab.store.getState().cursor });
      return guide === null ? null : playerOf(other).store.getState();
    };
    for (const place of ['figure-8-broken', 'figure-8-broken.answer-9', damaged])
      expect(await from(place)).toMatchObject({ phase: 'standing', say, answer: null });
    expect(await from('figure-8-broken.task-99')).toMatchObject({ phase: 'ended' });
    expect(await from('figure-8-broken.task-0.from-999999.done-7')).toMatchObject({ phase: 'task' });
    for (const place of foreign) expect(await from(place)).toBeNull();
    expect(await from('figure-8-broken', false)).toBeNull();
    lab.dispose();
  },
);

test('a link without a position opens the run without a guide', async () => {
  const lab = freshLab();
  await beginScenario(
    lab,
    raft,
    raft.scenarios.find(({ id }) => id === 'figure-8-broken')!,
  );
  const { fragment } = await linkTo(lab);
  const other = await opened(fragment.split('&g=')[0]!);
  expect(controllerOf(other).guide).toBeNull();
});

test('a position survives printing and parsing', () => {
  const place = {
    scenarioId: 'first-election',
    answer: 2,
    task: 1,
    from: 45,
    on: 'n3',
    done: [0, 1],
    left: 50,
    given: 44,
  };
  expect(printPlace(place)).toBe('first-election.answer-2.task-1.from-45.on-n3.done-0.done-1.left-50.given-44');
  expect(parsePlace(printPlace(place))).toEqual(place);
});
