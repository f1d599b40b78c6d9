/**
 * What a reload, Back, another link and failing storage do to a run, its branches and its Undo.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { changeRun, changeSteps } from '#app/play/compare/change-run.ts';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import { compareWith } from '#app/play/compare/start.ts';
import { stepsOf } from '#app/play/repeat/step-list.ts';
import { openScenario } from '#app/play/scenarios/open-scenario.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { markPrivate } from '#app/run/private-settings.ts';
import { signature } from '#app/share/signature.ts';
import { parse, print } from '#model/text.ts';
import balancer from '#protocols/balancer/index.ts';
import { plugins } from '#protocols/index.ts';
import { openFakeTab, type FakeTab } from '#testing/app/fake-tab.ts';
import { stepTo } from '#testing/app/remarks.ts';
import { linkTo } from '#testing/app/run-links.ts';
import { readView } from '#testing/walk/view.ts';
import { linkTo as linkToScreen } from './address.ts';
import { openSubject } from './open-subject.ts';

const hashOf = async (length: number): Promise<string> => `#${(await linkTo({ length })).split('#')[1]}`;
const openRun = async (): Promise<FakeTab> => openFakeTab(await hashOf(60));
const scriptOf = ({ store }: Lab) => store.getState().branch.script.map(([, , choice]) => print(choice));
const recordKeys = ({ sessionStorage }: FakeTab) =>
  [...sessionStorage.items.keys()].filter((key) => /work\./.test(key));

async function undo(tab: FakeTab): Promise<void> {
  tab.lab.undo();
  await tab.wait();
}

/** Makes three branches and shows the second. */
async function branchOut(tab: FakeTab): Promise<void> {
  const { lab } = tab;
  lab.seek(40);
  await lab.choose(parse('crash n1'));
  for (let steps = 0; steps < 5; steps++) lab.step(1);
  lab.seek(20);
  await lab.choose(parse('crash n2'));
  lab.openBranch(2);
  lab.renameBranch(1, 'Healthy');
  await tab.focus();
}

const BRANCHES = [
  [1, 'Healthy', null, 61],
  [2, 'crash n1', { branch: 1, seq: 40 }, 47],
  [3, 'crash n2', { branch: 2, seq: 20 }, 22],
];

const branchesOf = ({ store }: Lab) =>
  store.getState().branches.map(({ id, name, parent, moments }) => [id, name, parent, moments.length]);
const endsOf = ({ store }: Lab) => store.getState().branches.map(({ moments }) => signature(moments.at(-1)!.world));

test('a reload keeps all branches, their names, Undo and Redo', async () => {
  const tab = await openRun();
  await branchOut(tab);
  const ends = endsOf(tab.lab);
  const again = await tab.reload();
  expect([branchesOf(again), endsOf(again)]).toEqual([BRANCHES, ends]);
  const { branchId, branches, problem, undoable } = again.store.getState();
  expect([branchId, problem, undoable]).toEqual([2, null, 4]);
  expect(branches[0]!.moments[40]).toBe(branches[1]!.moments[40]);
  expect(new Set(branches.map(({ moments }) => moments[0])).size).toBe(1);
  for (let count = 0; count < 4; count++) await undo(tab);
  expect(branchesOf(await tab.reload())).toEqual([[1, '', null, 61]]);
  expect(tab.lab.store.getState()).toMatchObject({ cursor: 40, undoable: 0, redoable: 4 });
  for (let count = 0; count < 4; count++) tab.lab.redo();
  await tab.focus();
  expect([branchesOf(tab.lab), endsOf(tab.lab)]).toEqual([BRANCHES, ends]);
});

test('another link has no branches, and Back returns to them, even after a reload', async () => {
  const tab = await openRun();
  await branchOut(tab);
  await tab.visit(await hashOf(7));
  expect(branchesOf(await tab.reload())).toEqual([[1, '', null, 8]]);
  await tab.back();
  expect([branchesOf(tab.lab), tab.lab.store.getState().undoable]).toEqual([BRANCHES, 4]);
});

test.each(['on the page', 'in the next scenario'])(
  'Back returns to an untouched scenario that was left through a page, after a reload %s',
  async (place) => {
    const tab = await openFakeTab('#/raft/new-leader');
    await tab.wait();
    const { id } = tab.lab.screen.work.record;
    await tab.visit('#/learn');
    if (place === 'on the page') await tab.reload();
    await openScenario(tab.lab, plugins, 'paxos', 'ballot-reuse');
    await tab.wait();
    if (place === 'in the next scenario') await tab.reload();
    await tab.back();
    await tab.back();
    expect([tab.lab.store.getState().scenarioId, tab.lab.screen.work.record.id]).toEqual(['new-leader', id]);
  },
);

test('a reload right after a burst of actions keeps them all', async () => {
  const tab = await openRun();
  const actions = ['n1', 'n2', 'n3', 'n4'].flatMap((node) => [`crash ${node}`, `restart ${node}`]);
  for (const action of actions) await tab.lab.choose(parse(action));
  expect(scriptOf(await tab.reload())).toEqual(actions);
});

test('a slow reload keeps the place and Undo, although the address changes while it is loading', async () => {
  const tab = await openRun();
  await tab.lab.choose(parse('crash n1'));
  await tab.wait();
  tab.lab.seek(30);
  const lab = await tab.reload(1_000);
  expect(lab.store.getState()).toMatchObject({ cursor: 30, undoable: 1 });
  expect(scriptOf(lab)).toEqual(['crash n1']);
});

test('edits and Undo add no entries to the browser’s history', async () => {
  const tab = await openRun();
  await tab.lab.choose(parse('crash n1'));
  for (let edit = 1; edit <= 5; edit++) {
    await changeRun(tab.lab, ({ config }) => ({ config: { ...config, heartbeat: 40 + edit } }));
    await tab.wait();
  }
  await undo(tab);
  expect([tab.history.entries.length, tab.lab.store.getState().branch.scenario.config['heartbeat']]).toEqual([1, 44]);
});

test('after a reload, Undo returns to the conclusion at which a step was deleted', async () => {
  const tab = await openFakeTab('#/raft/new-leader');
  await stepTo(tab.lab, 'Conclusion');
  const before = await readView(tab.lab);
  await changeSteps(tab.lab, stepsOf(tab.lab.store.getState().branch).slice(0, -1));
  await tab.reload();
  await undo(tab);
  expect(await readView(tab.lab)).toMatchObject({ kind: 'conclusion', text: before.text, cursor: before.cursor });
});

test('a comparison survives a reload, and Undo and Redo end it and bring it back', async () => {
  const tab = await openRun();
  const { plugin, branch } = tab.lab.store.getState();
  await compareWith(tab.lab, { plugin, scenario: { ...branch.scenario, seed: 9 } });
  await tab.lab.choose(parse('crash n1'));
  const scripts = () => comparisonOf(tab.lab).getState()?.labs.map(scriptOf);
  await tab.reload();
  expect(scripts()).toEqual([['crash n1'], ['crash n1']]);
  await undo(tab);
  expect(scripts()).toEqual([[], []]);
  await undo(tab);
  expect(scripts()).toBeUndefined();
  tab.lab.redo();
  tab.lab.redo();
  await tab.wait();
  expect(scripts()).toEqual([['crash n1'], ['crash n1']]);
});

test.each([
  ['#/raft/figure-8-broken', 'guide'],
  ['#lesson=figure-8', 'lesson'],
])('a reload keeps the player of %s', async (address, kind) => {
  const tab = await openFakeTab(address);
  await controllerOf(tab.lab).next();
  await tab.wait();
  const before = await readView(tab.lab);
  await tab.reload();
  expect([controllerOf(tab.lab).mode.kind, (await readView(tab.lab)).cursor]).toEqual([kind, before.cursor]);
});

test('a subject’s tab returns to its run after a reload', async () => {
  const tab = await openRun();
  await tab.lab.choose(parse('crash n1'));
  await openSubject(tab.lab, plugins, 'paxos');
  await tab.wait();
  await openSubject(await tab.reload(), plugins, 'raft');
  expect([scriptOf(tab.lab), tab.lab.store.getState().undoable]).toEqual([['crash n1'], 1]);
});

test('the address opens if the stored work is damaged', async () => {
  const tab = await openRun();
  await tab.lab.choose(parse('crash n1'));
  await tab.wait();
  const copy = await tab.duplicate();
  await copy.close();
  const [key] = recordKeys(tab);
  tab.sessionStorage.items.set(key!, tab.sessionStorage.items.get(key!)!.slice(0, -20));
  const damaged = await tab.duplicate();
  expect(damaged.lab.store.getState()).toMatchObject({ undoable: 0, problem: null });
  expect(scriptOf(damaged.lab)).toEqual(['crash n1']);
});

test('with blocked storage, the history entry keeps the branches, and the page warns until it has them', async () => {
  const tab = await openRun();
  tab.sessionStorage.isBlocked = true;
  await branchOut(tab);
  for (const action of ['pause n3', 'resume n3', 'pause n3', 'resume n3']) await tab.lab.choose(parse(action));
  expect(await tab.asksBeforeLeaving()).toBe(true);
  await tab.wait();
  expect(await tab.asksBeforeLeaving()).toBe(false);
  const ends = endsOf(tab.lab);
  expect(endsOf(await tab.reload())).toEqual(ends);
});

test('a link is ready before the event loop turns, as copying on plain HTTP requires', async () => {
  const { lab } = await openRun();
  await linkToScreen(lab);
  const link = await Promise.race([new Promise<void>((resolve) => setImmediate(resolve)), linkToScreen(lab)]);
  expect(link?.fragment).toMatch(/^s=\d+\.[\w-]+&t=60&/);
});

test('the servers of a pasted file stay out of the address through edits, a reload and Undo', async () => {
  const tab = await openRun();
  const preset = balancer.scenarios[0]!.scenario;
  const scenario = { ...preset, config: { ...preset.config, serverOptions: 's1 name=billing.internal:8080' } };
  const setOptions = async (serverOptions: string): Promise<string> => {
    await changeRun(tab.lab, ({ config }) => ({ config: { ...config, serverOptions } }));
    await tab.wait();
    return location.hash;
  };
  markPrivate(scenario.config);
  const trace = { version: 1, scenario, script: [], length: 5 } as const;
  await tab.lab.openShared(balancer, { trace, position: 5, checksum: null }, null);
  expect(await setOptions('s1 name=billing.internal:8080 backup')).toBe('');
  const renamed = await setOptions('s1 name=renamed');
  expect(renamed).toMatch(/^#s=/);
  await tab.reload();
  await undo(tab);
  expect(tab.lab.store.getState().branch.scenario.config['serverOptions']).toContain('billing.internal');
  expect(location.hash).toBe(renamed);
});
