/** Tests the introduction in a real lab, with frames and caption timers driven by the test. */
import fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import raft from '#protocols/raft/index.ts';
import { parse } from '#model/text.ts';
import { Lab } from '#app/lab.ts';
import type { IntroPlayer } from './intro-player.ts';
import { startIntro } from '#app/learn/open/intro.ts';

const FRAME = 50;
let ticks: FrameRequestCallback[] = [];
let now = 0;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  [ticks, now] = [[], 0];
  vi.stubGlobal('requestAnimationFrame', (tick: FrameRequestCallback) => ticks.push(tick));
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

async function introduction() {
  const { id, scenario } = raft.scenarios.find((other) => other.id === 'first-election')!;
  const lab = new Lab(async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }), raft, scenario, {});
  await lab.open(raft, scenario, id);
  const player = await startIntro(lab);
  return { lab, player };
}

/** Runs the given number of frames and waits for their effects. */
async function pass(frames: number): Promise<void> {
  for (let i = 0; i < frames; i++) {
    now += FRAME;
    for (const tick of ticks.splice(0)) tick(now);
    await vi.advanceTimersByTimeAsync(FRAME);
  }
}

/** Runs frames until the guide reaches a phase, skipping any question. */
async function passUntil(player: IntroPlayer, phase: string, frames = 3_000): Promise<void> {
  for (let i = 0; i < frames && player.store.getState().phase !== phase; i++) {
    await pass(1);
    if (phase !== 'standing' && player.store.getState().question !== null) player.goOn();
  }
  expect(player.store.getState().phase).toBe(phase);
}

test(
  'without input, all captions are shown and the first task comes after 30 to 45 seconds',
  { tags: 'slow' },
  async () => {
    const { player } = await introduction();
    const said = new Set<string>();
    player.store.subscribe(({ say }) => said.add(say));
    while (player.store.getState().phase !== 'task' && now < 60_000) await pass(1); // No input is given.
    expect(now / 1_000).toBeGreaterThan(30);
    expect(now / 1_000).toBeLessThan(45);
    expect([...said]).toEqual([
      'n3’s timer ran out. It votes for itself and asks the others for votes.',
      'Two of three votes is a majority, so n3 is now the leader.',
      'A client asks the leader to store x = 1.',
      'n3 saves it. One copy is not safe, so it sends copies to the others.',
      'n2 has stored its copy. Two of three is enough: x = 1 is safe.',
      'Your turn. Crash the leader.',
    ]);
  },
);

test('an early answer skips to the first stop, which says whether it was right', async () => {
  const { player } = await introduction();
  await pass(40);
  player.answer(0);
  const before = now;
  await passUntil(player, 'standing');
  expect(now - before).toBeLessThanOrEqual(3_000);
  expect(player.store.getState()).toMatchObject({ answer: 0, right: 2, question: null });
});

test('"Show me" leads to the end', { tags: 'slow' }, async () => {
  const { player } = await introduction();
  while (player.store.getState().phase !== 'ended') {
    await pass(1);
    if (player.store.getState().phase === 'task') void player.showHow();
    expect(now).toBeLessThan(120_000);
  }
});

test('a stop reached while the user was busy is shown when Next is pressed', { tags: 'slow' }, async () => {
  const { lab, player } = await introduction();
  await passUntil(player, 'task');
  await player.showHow();
  await pass(1);
  await passUntil(player, 'task');
  // The run goes on before the guide learns that the server was restarted.
  const choose = lab.choose.bind(lab);
  vi.spyOn(lab, 'choose').mockImplementationOnce(async (choice) => {
    const chosen = await choose(choice);
    for (let i = 0; i < 100; i++) lab.step(1);
    await lab.dropPlan(); // Waits for the screen's queue.
    return chosen;
  });
  await player.act(player.store.getState().offers[0]!);
  expect(player.store.getState().say).toMatch(/n3 restarts/);
  player.goOn();
  expect(player.store.getState().say).toMatch(/is the leader now, so n3 follows/);
});

const INPUTS = {
  next: (_: Lab, player: IntroPlayer) => player.goOn(),
  pause: (_: Lab, player: IntroPlayer) => player.toggle(),
  space: (lab: Lab) => lab.toggle(),
  step: (lab: Lab) => lab.step(1),
  back: (lab: Lab) => lab.step(-1),
  keyEvent: (lab: Lab) => lab.landmark(1),
  show: (_: Lab, player: IntroPlayer) => void player.showHow(),
  crash: (lab: Lab) => void lab.choose(parse('crash leader')),
  undo: (lab: Lab) => lab.undo(),
};

test('the end stays reachable whatever the user does', { tags: 'slow', timeout: 60_000 }, async () => {
  const input = fc.record({
    name: fc.constantFrom(...(Object.keys(INPUTS) as (keyof typeof INPUTS)[])),
    frames: fc.nat(30),
  });
  await fc.assert(
    fc.asyncProperty(fc.array(input, { maxLength: 12 }), async (inputs) => {
      const { lab, player } = await introduction();
      for (const { name, frames } of inputs) {
        INPUTS[name](lab, player);
        await pass(frames);
      }
      for (let i = 0; i < 3_000 && player.store.getState().phase !== 'ended'; i++) {
        const { phase } = player.store.getState();
        if (phase === 'task') void player.showHow();
        else if (phase === 'elsewhere') player.back();
        else player.goOn();
        await pass(2);
      }
      expect(player.store.getState().phase).toBe('ended');
      expect(lab.store.getState().status).not.toBe('broken');
      player.end();
      lab.dispose();
    }),
    { numRuns: 20 },
  );
});

test('after crashing a follower first, the user restarts both servers one by one', { tags: 'slow' }, async () => {
  const { lab, player } = await introduction();
  await passUntil(player, 'task');
  const act = async (node: string) => {
    const offer = player.store.getState().offers.find((one) => one.node === node)!;
    await player.act(offer);
  };
  await act('n1');
  expect(player.store.getState()).toMatchObject({
    phase: 'task',
    hint: 'n1 is down, but n3 is still the leader. Now crash n3.',
  });
  expect(player.store.getState().offers.map(({ node }) => node)).toEqual(['n3']);
  await act('n3');
  await pass(2);
  await passUntil(player, 'task');
  expect(player.store.getState().say).toBe('Bring n1 back.');
  await act('n1');
  expect(player.store.getState()).toMatchObject({ phase: 'task', say: 'Bring n3 back.', hint: 'Click n3.' });
  await act('n3');
  await passUntil(player, 'standing');
  expect(player.store.getState().say).toMatch(/is the leader now, so n3 follows/);
  expect(lab.store.getState().status).not.toBe('broken');
});

test('with reduced motion, each press jumps to the next stop, and Back returns', async () => {
  const { player } = await introduction();
  player.setReduced(true);
  const said: string[] = [];
  for (let i = 0; i < 5; i++) {
    player.goOn();
    await passUntil(player, 'standing', 50);
    said.push(player.store.getState().say);
  }
  expect(new Set(said).size).toBe(5);
  await player.previous();
  expect(player.store.getState().say).toBe(said[3]);
});
