/**
 * Both runs get the same experiment, or the conclusion says how they differ.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { toggleTraffic } from '#app/play/stepping/traffic-toggle.ts';
import { firstBranch } from '#app/run/branch.ts';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parse, print } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { ALL_ROUNDS, runExperiment, type Step } from '#testing/narration/experiment.ts';
import { goTo, settled } from '#testing/app/idle-lab.ts';
import { comparisonOf } from './comparison-status.ts';
import { forPartner, partnersOf } from './partners.ts';
import { compareWith } from './start.ts';

const LOADED = await Promise.all(plugins.map(({ load }) => load()));
const named = (name: string): ProtocolPlugin => LOADED.find(({ protocol }) => protocol.name === name)!;
const pairOf = (lab: Lab) => comparisonOf(lab).getState()!;

async function compare(a: string, b: string, steps: readonly Step[]): Promise<Lab> {
  const lab = await runExperiment(named(a), steps);
  await compareWith(lab, forPartner(lab.store.getState().branch, named(b)));
  return lab;
}

/** Returns the notices. */
async function finish(lab: Lab): Promise<string> {
  while (controllerOf(lab).canAdvance) await controllerOf(lab).next();
  await settled(lab);
  return pairOf(lab)
    .store.getState()
    .ending!.mismatches.map(({ text }) => text)
    .join(' ');
}

const NONE = /^$/;
const trafficWith = (fault: string): Step[] => [ALL_ROUNDS, 'Traffic', '300ms', fault, '900ms', 'Traffic'];

test.each<[string, string, readonly Step[], RegExp]>([
  ['raft', 'multi-paxos', ['620ms', 'crash n3', 'Lose'], NONE],
  ['raft', 'multi-paxos', [ALL_ROUNDS, 'Traffic', '200ms', 'Traffic'], /^Only A ran “.* traffic .*traffic off”\.$/],
  ['zab', 'raft', trafficWith('crash n3'), /^The fault at \d+ ms hit the leader \(n3\) only in A\.$/],
  ['raft', 'zab', trafficWith('crash n3'), NONE],
  ['zab', 'raft', [], NONE],
  ['zab', 'multi-paxos', [ALL_ROUNDS, 'crash n1,n2'], NONE],
  ['primary-backup', 'raft', [ALL_ROUNDS, 'crash n1'], NONE],
  ['raft', 'ring', [], NONE],
  ['raft', 'two-phase', [], /^In B, a transaction had only one participant, n2\. /],
  ['two-phase', 'three-phase', [], NONE],
  ['raft', 'ring', [ALL_ROUNDS, 'request c1 put x 2'], /^In B, a write replaces only .* c1 did not read x first\.$/],
  ['raft', 'ring', [ALL_ROUNDS, 'request c1 get x', 'request c1 put x 2'], NONE],
  ['raft', 'multi-paxos', [ALL_ROUNDS, 'loss 5%'], /^Random loss does not hit the same messages in both runs\.$/],
  ['ring', 'raft', [ALL_ROUNDS, 'crash n3,n4,n5'], NONE],
  ['ring', 'raft', [ALL_ROUNDS, 'request c1 get elk'], /^Only A started with data on its disks\.$/],
])('%s against %s after %j has the right notice, also from its link', async (a, b, steps, expected) => {
  const lab = await compare(a, b, steps);
  expect(await finish(lab)).toMatch(expected);
  await openFragment(lab, plugins, `#${(await linkTo(lab)).fragment}&open=conclusion`);
  expect(await finish(lab)).toMatch(expected);
});

test('a run that is still electing its leader concludes with the last of two queued reads', async () => {
  const steps = ['get x', 'put x 2', 'get x'].flatMap((command) => [ALL_ROUNDS, `request c1 ${command}`]);
  const lab = await compare('ring', 'multi-paxos', steps);
  await finish(lab);
  expect(pairOf(lab).store.getState().ending!.conclusions[1].text).toMatch(/^c1 read x = 2 /);
});

test('traffic that was carried into a comparison can be stopped, and then both runs conclude', async () => {
  const lab = await compare('raft', 'zab', [ALL_ROUNDS, 'Traffic']);
  const controller = controllerOf(lab);
  expect(controller.can.traffic).toBe(false);
  await goTo(lab, 1_500);
  expect(controller.can.traffic).toBe(true);
  await toggleTraffic(controller);
  expect(await finish(lab)).toBe('');
});

test('an action in one run is a mismatch until it is undone, and a crash of each leader is none', async () => {
  const lab = await compare('zab', 'raft', []);
  await finish(lab);
  await lab.choose(parse('crash leader'));
  pairOf(lab).setLocked(false);
  await lab.choose(parse('crash n1'));
  expect(await finish(lab)).toMatch(/^Only A ran “\d+ms crash n1”\.$/);
  lab.undo();
  await settled(lab);
  expect(await finish(lab)).toBe('');
});

test.each([
  ['partition n1,n2 | n3,n4,n5', 'partition n1,n2 | n3,n4,n5,n6,n7,n8'],
  ['cut n1-n2,n1-n3,n1-n4,n1-n5', 'cut n1-n2,n1-n3,n1-n4,n1-n5,n1-n6,n1-n7,n1-n8'],
  ['cut n1-n2', 'cut n1-n2'],
])('%s in Raft corresponds to %s in a ring with spares', async (inRaft, inRing) => {
  const lab = await compare('ring', 'raft', [ALL_ROUNDS, inRing]);
  await finish(lab);
  await pairOf(lab).labs[1].choose(parse(inRaft));
  const scripts = pairOf(lab).branches.map(({ script }) => script.map(([, , choice]) => print(choice)));
  expect(scripts).toEqual([
    [inRing, inRing],
    [inRaft, inRaft],
  ]);
  expect(await finish(lab)).not.toContain('Only');
});

test.each([
  ['paxos', []],
  ['two-phase', ['three-phase', 'sharded']],
])('the first story of %s can be compared with %j', (name, expected) => {
  const branch = firstBranch(named(name), openingScenario(named(name)).scenario);
  expect(partnersOf(branch, LOADED).map(({ protocol }) => protocol.name)).toEqual(expected);
});

test.each<[string, readonly Step[]]>([
  ['multi-paxos', []],
  ['zab', ['Traffic', 'Traffic']],
])('Raft’s default partner is %s after %j', async (name, steps) => {
  const { branch } = (await runExperiment(named('raft'), steps)).store.getState();
  expect(partnersOf(branch, LOADED)[0]).toBe(named(name));
});
