/** Whatever is pressed while a frame is in progress, the lab plays exactly when the last command was to play. */
import { createActor, fromPromise } from 'xstate';
import { afterEach, expect, test, vi } from 'vitest';
import type { Host } from '#hosts/nodes/host.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import plugin from '#protocols/raft/index.ts';
import { Lab } from '#app/lab.ts';
import { eventually } from '#testing/vitest/eventually.ts';
import { playback } from './playback.ts';
import type { PlaybackMode } from '#app/state.ts';
import type { Outcome } from '#app/run/advance.ts';

afterEach(() => vi.unstubAllGlobals());

const INPUTS = ['play', 'pause', 'toggle', 'act', 'frame', 'advanced', 'stopped'] as const;
type Input = (typeof INPUTS)[number];

function sequences(length: number): Input[][] {
  return length === 0 ? [[]] : sequences(length - 1).flatMap((before) => INPUTS.map((input) => [...before, input]));
}

/** A fake screen whose frames finish when the test says so. */
const session = { mode: 'paused' as PlaybackMode, frames: 0, answer: null as ((outcome: Outcome) => void) | null };

const chart = playback.provide({
  actors: {
    advance: fromPromise<Outcome, number>(() => {
      if (session.answer !== null) throw new Error('two frames at a time');
      session.frames += 1;
      return new Promise((resolve) => (session.answer = resolve));
    }),
  },
  actions: {
    entered: (_, mode) => void (session.mode = mode),
    failed: (_, { error }) => {
      throw error;
    },
  },
});

/** Finishes the frame and waits a few microtasks for the state machine to receive the outcome. */
async function finish(outcome: Outcome): Promise<void> {
  const { answer } = session;
  session.answer = null;
  answer?.(outcome);
  await new Promise((resolve) => queueMicrotask(() => queueMicrotask(() => queueMicrotask(() => resolve(null)))));
}

test('after any four inputs during a slow frame, the mode matches the last command', { tags: 'slow' }, async () => {
  for (const inputs of sequences(4)) {
    Object.assign(session, { frames: 0, answer: null });
    const actor = createActor(chart).start();
    actor.send({ type: 'play' });
    actor.send({ type: 'frame', elapsed: 16 });
    let [playing, frame, outdated] = [true, true, false];
    for (const input of inputs) {
      if (input === 'advanced' || input === 'stopped') {
        await finish(input);
        // A violation ends playback, unless the user has acted since.
        if (frame && input === 'stopped' && !outdated) playing = false;
        frame = false;
      } else {
        actor.send(input === 'frame' ? { type: 'frame', elapsed: 16 } : { type: input });
        if (input === 'frame' && playing && !frame) [frame, outdated] = [true, false];
        if (input === 'act') outdated = true;
        if (input === 'play') playing = true;
        if (input === 'pause' || input === 'act') playing = false;
        if (input === 'toggle') playing = !playing;
      }
      if ((session.mode === 'playing') !== playing) expect.fail(`${inputs.join(', ')}: ${session.mode} after ${input}`);
    }
    // After the frame finishes, the next one is requested only if the lab is playing.
    await finish('advanced');
    const before = session.frames;
    actor.send({ type: 'frame', elapsed: 16 });
    if (session.frames - before !== (playing ? 1 : 0)) expect.fail(`${inputs.join(', ')}: the next frame is wrong`);
    actor.stop();
  }
});

/** Returns a lab whose nodes and clock are controlled by the test. */
async function slowLab() {
  const ticks: FrameRequestCallback[] = [];
  vi.stubGlobal('requestAnimationFrame', (tick: FrameRequestCallback) => ticks.push(tick));
  const answers: ((failure?: Error) => void)[] = [];
  const host = new InPlaceHost(plugin.protocol);
  const slow: Host = {
    kind: 'in-place',
    living: () => [],
    resume: async () => undefined,
    settle: () => undefined,
    dispose: () => undefined,
    execute: (call, world) =>
      new Promise((resolve, reject) =>
        answers.push((failure) => (failure === undefined ? resolve(host.execute(call, world)) : reject(failure))),
      ),
  };
  const { scenario, id } = plugin.scenarios[0]!;
  const lab = new Lab(async () => ({ host: slow, fallback: null }), plugin, scenario, {});
  await lab.open(plugin, scenario, id);
  lab.setSpeed(Infinity);
  let now = 0;
  const tick = () => ticks.splice(0).forEach((call) => call((now += 20)));
  return { lab, tick, ticks, answers, cursor: () => lab.store.getState().cursor };
}

test.each([
  ['pause, play', (lab: Lab) => [lab.pause(), lab.play()]],
  ['Space twice', (lab: Lab) => [lab.toggle(), lab.toggle()]],
  ['a step, then play', (lab: Lab) => [lab.step(-1), lab.play()]],
])('the run continues after %s while the nodes are slow', async (_, press) => {
  const { lab, tick, ticks, answers, cursor } = await slowLab();
  lab.play();
  tick();
  await eventually(() => expect(answers).toHaveLength(1));
  press(lab);
  expect(ticks, 'one clock').toHaveLength(1);
  // From now on, nodes respond immediately and the clock keeps running.
  await eventually(() => {
    tick();
    answers.splice(0).forEach((answer) => answer());
    expect(cursor()).toBeGreaterThan(10);
  });
  expect(lab.store.getState().status).toBe('playing');
  lab.dispose();
});

test('a failed frame is reported, and the lab recovers at the last good moment', { tags: 'slow' }, async () => {
  const { lab, tick, answers, cursor } = await slowLab();
  lab.play();
  tick();
  await eventually(() => expect(answers).toHaveLength(1));
  answers.pop()!(new Error('out of order'));
  await eventually(() =>
    expect(lab.store.getState()).toMatchObject({ status: 'broken', problem: { detail: 'out of order' } }),
  );
  lab.recover();
  lab.play();
  await eventually(() => {
    tick();
    answers.splice(0).forEach((answer) => answer());
    expect(cursor()).toBeGreaterThan(3);
  });
  lab.dispose();
});
