/** From any position, however it was reached, Play either continues the run or reports that it has ended. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import { startGuide } from '#app/learn/open/guide.ts';
import { Lab } from '#app/lab.ts';

let ticks: FrameRequestCallback[] = [];
let now = 0;

beforeEach(() => {
  [ticks, now] = [[], 0];
  vi.stubGlobal('requestAnimationFrame', (tick: FrameRequestCallback) => ticks.push(tick));
});
afterEach(() => vi.unstubAllGlobals());

function frame(): void {
  now += 50;
  for (const tick of ticks.splice(0)) tick(now);
}

/** Renders frames until the check passes. */
function until(check: () => boolean): Promise<void> {
  const wait = () => {
    frame();
    expect(check()).toBe(true);
  };
  return vi.waitFor(wait, { interval: 0, timeout: 10_000 });
}

const ACTS = {
  play: (lab: Lab) => lab.play(),
  back: (lab: Lab) => lab.step(-1),
  on: (lab: Lab) => lab.step(1),
  newest: (lab: Lab) => lab.seek(lab.store.getState().length - 1),
};
type Act = keyof typeof ACTS;
const acts = Object.keys(ACTS) as Act[];
const WAYS: readonly (readonly Act[])[] = [
  [],
  ...acts.map((act) => [act]),
  ...acts.flatMap((first) => acts.map((second) => [first, second])),
  ['back', 'newest', 'newest'],
  ['on', 'on', 'back'],
];

const CASES: readonly (readonly [scenario: string, plugin: ProtocolPlugin, led: boolean])[] = [
  ['figure-8-broken', raft, false],
  ['amnesia', paxos, false], // It violates its property with its last event.
  ['figure-8-broken', raft, true],
  ['bug-of-2015', raft, true], // It has no handwritten guide.
];

test.each(CASES)('%s, guided: $2', { tags: 'slow', timeout: 120_000 }, async (id, plugin, led) => {
  const { scenario } = plugin.scenarios.find((preset) => preset.id === id)!;
  const dead: string[] = [];
  for (const way of WAYS) {
    const lab = new Lab(
      async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }),
      plugin,
      scenario,
      {},
    );
    const state = () => lab.store.getState();
    await lab.open(plugin, scenario, id);
    lab.setSpeed(10);
    if (led) await startGuide(lab);
    else lab.play();
    await until(() => state().cursor > 0 && state().status !== 'playing');
    for (const act of way) {
      ACTS[act](lab);
      for (let i = 0; i < 3; i++) {
        await new Promise((done) => setImmediate(done));
        frame();
      }
    }
    lab.pause();
    const { time, cursor } = state();
    lab.play();
    const goesOn = () => state().time > time || state().cursor > cursor || state().status === 'stuck';
    await until(goesOn).catch(() => dead.push(`${way.join(', ')}: ${state().status} at ${state().cursor}`));
    lab.dispose();
  }
  expect(dead).toEqual([]);
});
