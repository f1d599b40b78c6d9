/** What a reload, Back and another link do to a run's branches and to the latest action. */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { changeRun } from '#app/play/compare/change-run.ts';
import { isPrivate, markPrivate } from '#app/run/private-settings.ts';
import { draftsOf } from '#app/screen/drafts.ts';
import { signature } from '#app/share/signature.ts';
import { parse, print } from '#model/text.ts';
import balancer from '#protocols/balancer/index.ts';
import { eventually } from '#testing/vitest/eventually.ts';
import { idleLab, settled } from '#testing/app/idle-lab.ts';
import { linkTo } from '#testing/app/run-links.ts';
import { labInFakePage, SOURCES } from '#testing/saved-runs/page.ts';
import { linkTo as linkToScreen } from './address.ts';
import { earlierRunOf } from './earlier-runs.ts';
import { openFirstRun } from './first-run.ts';
import { completeChange } from './history.ts';
import { syncAddress } from './sync-address.ts';

/** Opens a run of 60 events in a tab with a history. */
async function openTab() {
  const link = await linkTo({ length: 60 });
  const first = await labInFakePage(link.slice(link.indexOf('#')));
  const history = {
    state: null as unknown,
    replaceState(state: unknown, _title: string, hash = location.hash): void {
      [history.state, location.hash] = [structuredClone(state), hash];
    },
    pushState: (state: unknown, title: string, hash: string): void => history.replaceState(state, title, hash),
  };
  vi.stubGlobal('history', history);
  let stop = (): void => {};
  onTestFinished(() => stop());
  const start = async (lab: Lab): Promise<Lab> => {
    completeChange(draftsOf(lab), true);
    await openFirstRun(lab, SOURCES);
    stop = syncAddress(lab, SOURCES, []);
    await lab.recordAddress!();
    await settled(lab);
    return lab;
  };
  const reload = async (): Promise<Lab> => {
    stop();
    const { plugin, branch } = first.store.getState();
    const lab = await idleLab(plugin, branch.scenario);
    onTestFinished(() => lab.dispose());
    return start(lab);
  };
  const visit = (hash: string, state: unknown): void => {
    history.replaceState(state, '', hash);
    window.dispatchEvent(new Event('popstate'));
  };
  return { lab: await start(first), reload, visit };
}

const nextTask = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** Makes three branches and shows the second. */
async function branchOut(lab: Lab): Promise<void> {
  lab.seek(40);
  await lab.choose(parse('crash n1'));
  for (let steps = 0; steps < 5; steps++) lab.step(1);
  lab.seek(20);
  await lab.choose(parse('crash n2'));
  lab.openBranch(2);
  lab.renameBranch(1, 'Healthy');
  await settled(lab);
  await nextTask();
}

const BRANCHES = [
  [1, 'Healthy', null, 61],
  [2, 'crash n1', { branch: 1, seq: 40 }, 47],
  [3, 'crash n2', { branch: 2, seq: 20 }, 22],
];

const branchesOf = ({ store }: Lab) =>
  store.getState().branches.map(({ id, name, parent, moments }) => [id, name, parent, moments.length]);
const endsOf = ({ store }: Lab) => store.getState().branches.map(({ moments }) => signature(moments.at(-1)!.world));

test('a reload keeps all branches and their names, and so does Undo after it', { tags: 'slow' }, async () => {
  const { lab, reload } = await openTab();
  await branchOut(lab);
  const again = await reload();
  expect(branchesOf(again)).toEqual(BRANCHES);
  expect(endsOf(again)).toEqual(endsOf(lab));
  const { branchId, branches, problem } = again.store.getState();
  expect([branchId, problem]).toEqual([2, null]);
  expect(branches[0]!.moments[40]).toBe(branches[1]!.moments[40]);
  expect(branches.map(({ moments }) => moments[0]!.world.seq)).toEqual([0, 0, 0]);
  expect(new Set(branches.map(({ moments }) => moments[0])).size).toBe(1);
  again.undo();
  await settled(again);
  expect(branchesOf(again)).toEqual(BRANCHES.with(1, [2, 'crash n1', { branch: 1, seq: 40 }, 41]));
});

test('another link has no branches, and Back returns to them', { tags: 'slow' }, async () => {
  const { lab, visit } = await openTab();
  await branchOut(lab);
  const [hash, state] = [location.hash, history.state as unknown];
  const other = await linkTo({ length: 7 });
  visit(other.slice(other.indexOf('#')), null);
  await eventually(() => expect(branchesOf(lab)).toEqual([[1, '', null, 8]]));
  visit(hash, state);
  await eventually(() => expect(branchesOf(lab)).toEqual(BRANCHES));
});

test('a reload right after a burst of actions keeps them all', { tags: 'slow' }, async () => {
  const { lab, reload } = await openTab();
  const actions = ['n1', 'n2', 'n3', 'n4'].flatMap((node) => [`crash ${node}`, `restart ${node}`]);
  for (const action of actions) {
    await lab.choose(parse(action));
    await nextTask();
  }
  const { script } = (await reload()).store.getState().branch;
  expect(script.map(([, , choice]) => print(choice))).toEqual(actions);
});

test('a slow reload keeps an action whose address was written after it began', { tags: 'slow' }, async () => {
  const { lab, reload } = await openTab();
  const [hash, state] = [location.hash, history.state as unknown];
  await lab.choose(parse('crash n1'));
  await eventually(() => expect(location.hash).not.toBe(hash));
  history.replaceState(state, '', hash);
  expect((await reload()).store.getState().branch.script).toHaveLength(1);
});

test('a link is ready before the event loop turns, as copying on plain HTTP requires', { tags: 'slow' }, async () => {
  const { lab } = await openTab();
  const link = await Promise.race([nextTask(), linkToScreen(lab)]);
  expect(link?.fragment).toMatch(/^s=\d+\.[\w-]+&t=60&/);
});

/** Shows a balancer with a server from a pasted file, and changes its options. */
async function editPastedServer(serverOptions: string): Promise<{ readonly hash: string; readonly lab: Lab }> {
  const { lab } = await openTab();
  const { hash } = location;
  const preset = balancer.scenarios[0]!.scenario;
  const scenario = { ...preset, config: { ...preset.config, serverOptions: 's1 name=billing.internal:8080' } };
  markPrivate(scenario.config);
  const trace = { version: 1, scenario, script: [], length: 5 } as const;
  await lab.run.openShared(balancer, { trace, position: 5, checksum: null }, null);
  await changeRun(lab, ({ config }) => ({ config: { ...config, serverOptions } }));
  expect(lab.store.getState().branch.scenario.config['serverOptions']).toBe(serverOptions);
  return { hash, lab };
}

test('the servers of a pasted file stay out of the address when their options change', { tags: 'slow' }, async () => {
  const { hash, lab } = await editPastedServer('s1 name=billing.internal:8080 backup');
  expect(isPrivate(lab.store.getState().branch.scenario.config)).toBe(true);
  expect(location.hash).toBe(hash);
});

test(
  'Undo after a reload cannot return to an address with the servers of a pasted file',
  { tags: 'slow' },
  async () => {
    const { hash, lab } = await editPastedServer('s1 name=renamed');
    await eventually(() => expect(location.hash).not.toBe(hash));
    expect(earlierRunOf(lab)).toBeUndefined();
  },
);
