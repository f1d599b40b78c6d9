import { expect, test } from 'vitest';
import { HostError, type Host } from '#hosts/nodes/host.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { replay } from '#kernel/replay.ts';
import { parse, print } from '#model/text.ts';
import plugin from '#protocols/raft/index.ts';
import { eventually } from '#testing/vitest/eventually.ts';
import { Lab } from './lab.ts';
import { keyEvents } from './run/key-events.ts';
import type { OpenHost } from './run/workers.ts';

/** Five servers and a client, with no planned faults. */
const { scenario, id } = plugin.scenarios.find((preset) => preset.id === 'replication')!;
const inPlace: OpenHost = async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null });

/** Returns a lab whose run has `events` events, paused at the last one. */
async function labAt(events: number, openHost: OpenHost = inPlace): Promise<Lab> {
  const lab = new Lab(openHost, plugin, scenario, {});
  await lab.openShared(
    plugin,
    { trace: { version: 1, scenario, script: [], length: events }, position: events, checksum: null },
    id,
  );
  return lab;
}

async function settled(lab: Lab, check: () => void): Promise<void> {
  await eventually(check);
  expect(lab.store.getState().status).not.toBe('broken');
}

const at = (lab: Lab) => lab.store.getState();
const scriptOf = (lab: Lab) => at(lab).branch.script.map(([seq, time, choice]) => `${seq} ${time} ${print(choice)}`);

test('a choice at the head is recorded with its time, checked, and can be undone and redone', async () => {
  const lab = await labAt(120);
  const { now } = at(lab).branch.moments.at(-1)!.world;
  expect(await lab.choose(parse('crash n1'))).toBe(true);
  expect(scriptOf(lab)).toEqual([`120 ${now} crash n1`]);
  expect(at(lab)).toMatchObject({ cursor: 121, length: 122, undoable: 1, redoable: 0 });
  lab.undo();
  await settled(lab, () => expect(at(lab)).toMatchObject({ cursor: 120, length: 121, undoable: 0, redoable: 1 }));
  expect(scriptOf(lab)).toEqual([]);
  lab.redo();
  await settled(lab, () => expect(at(lab)).toMatchObject({ cursor: 121, length: 122 }));
  expect(scriptOf(lab)).toEqual([`120 ${now} crash n1`]);
});

test('a choice in the past keeps the old future as a branch that can be reopened', async () => {
  const lab = await labAt(150);
  const before = at(lab).branch;
  const moments = [...before.moments];
  lab.seek(100);
  await settled(lab, () => expect(at(lab).cursor).toBe(100));
  await lab.choose(parse('crash n2'));
  expect(at(lab).branches.map((branch) => [branch.id, branch.name, branch.parent])).toEqual([
    [1, '', null],
    [2, 'crash n2', { branch: 1, seq: 100 }],
  ]);
  expect(at(lab)).toMatchObject({ branchId: 2, length: 102 });
  expect(before.moments).toEqual(moments);
  lab.openBranch(1);
  await settled(lab, () => expect(at(lab)).toMatchObject({ branchId: 1, cursor: 150 }));
});

test('a choice for an earlier or later time moves to that time first', async () => {
  const lab = await labAt(150);
  const { now } = at(lab).branch.moments.at(-1)!.world;
  expect(await lab.choose(parse('crash leader'), now + 100)).toBe(true);
  expect(scriptOf(lab)).toEqual([expect.stringMatching(new RegExp(`^\\d+ ${now + 100} crash n\\d$`))]);
  expect(at(lab)).toMatchObject({ time: now + 100, branchId: 1 });
  await lab.choose(parse('cut n1>n2'), now - 50);
  expect(scriptOf(lab)).toEqual([expect.stringMatching(new RegExp(`^\\d+ ${now - 50} cut n1>n2$`))]);
  expect(at(lab)).toMatchObject({ branchId: 2 });
});

test('undo removes a new branch and restores the position in the old one', async () => {
  const lab = await labAt(150);
  lab.seek(100);
  await settled(lab, () => expect(at(lab).cursor).toBe(100));
  await lab.choose(parse('crash n2'));
  lab.undo();
  await settled(lab, () => expect(at(lab)).toMatchObject({ branchId: 1, cursor: 100, length: 151 }));
  expect(at(lab).branches).toHaveLength(1);
});

test('a run with manual actions replays to the same moments', async () => {
  const lab = await labAt(60);
  for (const line of [
    'crash n1',
    'partition n2 | n3,n4,n5',
    'request c1 put y 2',
    'clock n4 rate 1.5',
    'restart n1',
    'heal',
  ]) {
    for (let i = 0; i < 15; i++) lab.step(1);
    expect(await lab.choose(parse(line))).toBe(true);
  }
  const lived = at(lab).branch.moments;
  expect(replay(plugin.protocol, lab.trace())).toEqual(lived);
  expect(lived.length).toBe(61 + 6 * 16);
});

test('an impossible choice is reported and changes nothing', async () => {
  const lab = await labAt(50);
  const { length } = at(lab);
  expect(await lab.choose(parse('restart n1'))).toBe(false);
  expect(at(lab)).toMatchObject({
    length,
    undoable: 0,
    problem: { kind: 'choice', title: '“restart n1” is not possible right now', detail: 'n1 is up' },
  });
});

test('steps, rounds and key events are consistent in both directions', async () => {
  const lab = await labAt(200);
  lab.landmark(-1);
  await settled(lab, () => expect(at(lab).cursor).toBeLessThan(200));
  const keyEvent = at(lab).cursor;
  expect(keyEvents.after(at(lab).branch, keyEvent - 1)).toBe(keyEvent);
  lab.step(-1);
  lab.landmark(1);
  await settled(lab, () => expect(at(lab).cursor).toBe(keyEvent));
  lab.round(-1);
  await settled(lab, () => expect(at(lab).cursor).toBeLessThan(keyEvent));
  const round = at(lab).cursor;
  lab.step(-1);
  lab.round(1);
  await settled(lab, () => expect(at(lab).cursor).toBe(round));
});

test('if no key event is ahead, the search for one stops and leaves the run unchanged', { tags: 'slow' }, async () => {
  const lab = await labAt(0);
  await lab.open(plugin, { ...scenario, clients: [], plan: [] }, null);
  for (let seq = 0, problem = null; problem === null;) {
    lab.landmark(1);
    await settled(lab, () => expect(at(lab).problem !== null || at(lab).cursor > seq).toBe(true));
    ({ cursor: seq, problem } = at(lab));
  }
  const { cursor, length, branches, branch, problem } = at(lab);
  expect(problem).toMatchObject({ kind: 'choice', title: 'There is no key event ahead.' });
  expect({ length, branches }).toEqual({ length: cursor + 1, branches: [branch] });
  await lab.choose(parse('crash n1'));
  expect(at(lab)).toMatchObject({ cursor: cursor + 1, problem: null });
  expect(at(lab).branches).toHaveLength(1);
});

test('a failed host is replaced at the same moment, and the problem is reported', async () => {
  let asked = 0;
  const failing: OpenHost = async (protocol) => {
    const sound = new InPlaceHost(protocol);
    const host: Host = {
      kind: 'workers',
      execute: async (call, world) => {
        asked += 1;
        if (asked > 3) throw new HostError('crash', 'n1', 'the worker is gone');
        return sound.execute(call, world);
      },
      resume: async () => {},
      settle: () => {},
      living: () => [],
      dispose: () => {},
    };
    return { host, fallback: null };
  };
  const lab = await labAt(40, failing);
  for (let i = 0; i < 20; i++) lab.step(1);
  await settled(lab, () => expect(at(lab).cursor).toBe(60));
  expect(at(lab)).toMatchObject({ host: { kind: 'in-place', reason: 'crash' }, problem: { kind: 'host' } });
  expect(replay(plugin.protocol, lab.trace())).toEqual(at(lab).branch.moments);
});

test('opening another scenario resets the timeline, but reopening the same one keeps its markers', async () => {
  const lab = await labAt(20);
  lab.timeline.setState({ markers: [40], follow: false });
  await lab.open(plugin, scenario, id);
  expect(lab.timeline.getState()).toMatchObject({ markers: [40], follow: false });
  await lab.open(plugin, { ...scenario, seed: 2 }, null);
  expect(lab.timeline.getState()).toMatchObject({ markers: [], follow: true });
});

test('disposing a lab while its nodes are starting also stops those nodes', async () => {
  let living = 1;
  const lab: Lab = new Lab(
    async (protocol) => {
      lab.dispose();
      return { host: Object.assign(new InPlaceHost(protocol), { dispose: () => (living -= 1) }), fallback: null };
    },
    plugin,
    scenario,
    {},
  );
  await lab.open(plugin, scenario, id);
  expect(living).toBe(0);
});
