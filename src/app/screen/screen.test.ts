/** Two protocols side by side: two runs, two timelines, one clock. */
import { afterEach, expect, test, vi } from 'vitest';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parse, parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { Lab } from '#app/lab.ts';
import type { OpenHost } from '#app/run/workers.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const replication = raft.scenarios.find(({ id }) => id === 'replication')!.scenario;
/** A scenario whose clients send requests forever. */
const lasting = twoPhase.scenarios.find(({ id }) => id === 'transactions')!.scenario;

const openHost: OpenHost = async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null });

/** Returns labs that share a screen, and a way to run frames 20 ms apart. */
async function sideBySide(...runs: readonly (readonly [ProtocolPlugin, Scenario?])[]) {
  const ticks: FrameRequestCallback[] = [];
  vi.stubGlobal('requestAnimationFrame', (tick: FrameRequestCallback) => ticks.push(tick));
  const labs: Lab[] = [];
  for (const [plugin, scenario = plugin.scenarios[0]!.scenario] of runs) {
    const lab: Lab = new Lab(openHost, plugin, scenario, {}, labs[0]?.screen);
    labs.push(lab);
    await lab.open(plugin, scenario, null);
  }
  let now = 0;
  const frame = () => ticks.splice(0).forEach((tick) => tick((now += 20)));
  const playUntil = (check: () => void) =>
    vi.waitFor(
      () => {
        frame();
        check();
      },
      { interval: 0, timeout: 10_000 },
    );
  return { labs: labs as [Lab, Lab], ticks, playUntil };
}

const at = (lab: Lab) => lab.store.getState();
/** Waits for a check to pass, even on a busy machine. */
const soon = (check: () => void) => vi.waitFor(check, { interval: 1, timeout: 10_000 });

test('both runs play to the same virtual time and pause together', async () => {
  const {
    labs: [left, right],
    ticks,
    playUntil,
  } = await sideBySide([raft, replication], [twoPhase, lasting]);
  left.setSpeed(1);
  right.play();
  expect(ticks, 'one clock').toHaveLength(1);
  await playUntil(() => expect(at(left).time).toBeGreaterThan(500));
  left.pause();
  await soon(() => expect(at(left).time).toBe(at(right).time));
  for (const lab of [left, right]) expect(at(lab)).toMatchObject({ status: 'paused', speed: 1 });
  expect(at(left).plugin.protocol.name).toBe('raft');
  expect(at(right).plugin.protocol.name).toBe('two-phase');
  expect([at(left).cursor, at(right).cursor].every((cursor) => cursor > 20)).toBe(true);
});

test('pausing leaves both runs at the same time, even if one is slower', async () => {
  const {
    labs: [left, right],
    playUntil,
  } = await sideBySide([raft], [twoPhase, lasting]);
  let clock = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (clock += 4));
  left.setSpeed(1);
  left.play();
  await playUntil(() => expect(at(left).time).not.toBe(at(right).time));
  left.pause();
  await soon(() => expect(at(left).time).toBe(at(right).time));
});

test('seeking in one run moves both, but an action affects only its own run', async () => {
  const {
    labs: [left, right],
  } = await sideBySide([raft], [twoPhase, lasting]);
  for (let i = 0; i < 60; i++) left.step(1);
  await soon(() => expect(at(left).cursor).toBe(60));
  await soon(() => expect(at(right).time).toBe(at(left).time));
  const known = at(right).length;
  left.seek(30);
  await soon(() => expect(at(left).cursor).toBe(30));
  await soon(() => expect(at(right).time).toBe(at(left).time));
  expect(at(right)).toMatchObject({ length: known });
  expect(at(right).branch.moments[at(right).cursor]!.world.now).toBeLessThanOrEqual(at(left).time);

  expect(await left.choose(parse('crash n1'))).toBe(true);
  left.select({ type: 'node', node: 'n1' });
  left.timeline.setState({ markers: [7] });
  // The runs share one Undo.
  expect(at(right)).toMatchObject({ selection: null, undoable: 1, branches: [{ script: [] }] });
  expect(right.timeline.getState().markers).toEqual([]);
});

test('a violation in one run stops both, and a finished run does not block the other', async () => {
  const violated = raft.scenarios.find(({ violates }) => violates !== null)!.scenario;
  const idle: Scenario = { ...twoPhase.scenarios[0]!.scenario, plan: parsePlan('') };
  const {
    labs: [left, right],
    playUntil,
  } = await sideBySide([raft, violated], [twoPhase, idle]);
  left.setSpeed(20);
  left.play();
  await playUntil(() => expect(at(left).status).toBe('violated'));
  expect(at(right).status).not.toBe('playing');
});

test('a built-in scenario stops only at its own property, but a link or custom scenario stops at every violation', async () => {
  const { id, scenario, violates } = paxos.scenarios.find((preset) => preset.id === 'amnesia')!;
  const {
    labs: [lab],
    playUntil,
  } = await sideBySide([paxos, scenario]);
  const stops = async (count: number): Promise<readonly string[]> => {
    const properties: string[] = [];
    while (properties.length < count) {
      lab.play();
      await playUntil(() => expect(at(lab).status).toBe('violated'));
      const { branch, cursor } = at(lab);
      properties.push(branch.checkStates[cursor]!.violated.at(-1)!.property);
    }
    return properties;
  };
  lab.setSpeed(20);
  const each = ['MsgInv', 'PromiseMonotone', 'VotesSafe', 'Agreement'];
  expect(await stops(4)).toEqual(each);
  const trace = { version: 1 as const, scenario, script: [], length: 5 };
  await lab.openShared(paxos, { trace, position: 5, checksum: null }, id);
  expect(await stops(4)).toEqual(each);
  await lab.open(paxos, scenario, id);
  expect(await stops(1)).toEqual([violates]);
  expect(
    at(lab)
      .branch.checkStates.at(-1)!
      .violated.map(({ property }) => property),
  ).toEqual(each);
});

test('when one run is removed, the other keeps playing', async () => {
  const {
    labs: [left, right],
    playUntil,
  } = await sideBySide([raft], [raft]);
  right.play();
  left.dispose();
  right.setSpeed(1);
  await playUntil(() => expect(at(right).cursor).toBeGreaterThan(30));
  right.dispose();
  expect(at(right).status).toBe('paused');
});

test('playback waits while a dialog is open and then continues', async () => {
  const {
    labs: [lab],
    playUntil,
  } = await sideBySide([raft, replication]);
  lab.setSpeed(1);
  lab.play();
  await playUntil(() => expect(at(lab).time).toBeGreaterThan(100));
  lab.openDialog({ type: 'request', client: 'c1', to: null });
  await lab.choose(parse('pause n5')); // Waits for the frame in progress to finish.
  const { time } = at(lab);
  let frames = 0;
  await playUntil(() => expect((frames += 1)).toBeGreaterThan(20));
  expect(at(lab)).toMatchObject({ time, status: 'playing' });
  lab.openDialog(null);
  await playUntil(() => expect(at(lab).time).toBeGreaterThan(time + 100));
});
