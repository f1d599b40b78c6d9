/** @module-tag slow */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { stopsOfWitness } from '#app/play/ask/shown-witness.ts';
import { checkOrigin } from '#app/play/origin/verdict.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { foldingOf } from '#app/play/stepping/folding.ts';
import { foldBefore } from '#app/play/stepping/presses.ts';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { momentOf } from '#app/state.ts';
import { plugins } from '#protocols/index.ts';
import type { ServerDurable } from '#protocols/raft/node/state.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { scenarioOf } from '#testing/origin/states.ts';
import { showHow } from './show-how.ts';
import { backToQuestion, dropQuestion } from './show-me.ts';

const FIGURE_7 = ['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'];
const SMALL = ['113', '11', '112'];

async function show(protocol: string, rows: readonly string[]): Promise<Lab> {
  const [plugin, scenario] = [await plugins.find(({ name }) => name === protocol)!.load(), scenarioOf(protocol, rows)];
  const lab = await idleLab(plugin, scenario);
  await showHow(lab, (await checkOrigin(plugin, scenario))!);
  return lab;
}

async function countPresses(lab: Lab): Promise<number> {
  let presses = 0;
  for (; !controllerOf(lab).isConcluded && presses < 100; presses++) await controllerOf(lab).next();
  return presses - 1;
}

function logsOf(lab: Lab): readonly string[] {
  const state = lab.store.getState();
  const disks = state.branch.scenario.servers.map((id) => momentOf(state).world.nodes[id]!.durable as ServerDurable);
  return disks.map(({ log }) => log.entries.map(({ term }) => term).join(''));
}

test.each([
  ['raft', FIGURE_7, 14],
  ['paxos', ['x 1:n1', 'x 2:n2', 'y 3:n3'], 8],
])('%s takes two presses per row, also from its link, and violates nothing', async (protocol, rows, presses) => {
  const lab = await show(protocol, rows);
  const { fragment } = await linkTo(lab);
  expect(await countPresses(lab)).toBe(presses);
  await openFragment(lab, plugins, `#${fragment}`);
  expect(await countPresses(lab)).toBe(presses);
  const { branch, problem } = lab.store.getState();
  expect([problem, (await readingOf(branch, 'en')).whole(branch).filter(({ verdict }) => verdict)]).toEqual([null, []]);
});

test('free play follows: the leader repairs the logs, and its crash leads to an election', async () => {
  const lab = await show('raft', SMALL);
  await countPresses(lab);
  expect(logsOf(lab)).toEqual(SMALL);
  dropQuestion(lab);
  await countPresses(lab);
  expect(logsOf(lab)).toEqual(['113', '113', '113']);
  await lab.choose({ type: 'crash', node: 'n1' });
  await countPresses(lab);
  const { nodes, now } = momentOf(lab.store.getState()).world;
  expect([nodes['n2']!.state, nodes['n3']!.state]).toContainEqual(expect.objectContaining({ role: 'leader' }));
  expect(now).toBeLessThan(5_000);
});

test('a fold opens, a fault ends the captions, and the typed start comes back', async () => {
  const lab = await show('raft', SMALL);
  const controller = controllerOf(lab);
  await controller.next();
  const { branch, cursor } = lab.store.getState();
  const fold = foldBefore(foldingOf(controller, await readingOf(branch, 'en')), cursor);
  await controller.showRound(fold[0]!.to);
  await controller.next();
  expect(lab.store.getState().cursor).toBe(fold[1]!.to);
  await lab.choose({ type: 'crash', node: 'n1' });
  expect(stopsOfWitness(lab.store.getState().branch)).toEqual([]);
  await backToQuestion(lab);
  expect([controller.mode.kind, logsOf(lab)]).toEqual(['free', SMALL]);
});
