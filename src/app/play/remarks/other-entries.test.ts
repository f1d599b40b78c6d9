/**
 * Comparisons and key placements in a handout, and Undo on the placement page.
 * @module-tag slow
 */
import { afterEach, expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import { compareWith } from '#app/play/compare/start.ts';
import { handoutOf } from '#app/play/handout.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { draftsOf } from '#app/screen/drafts.ts';
import { readHandoutFile, writeHandoutFile } from '#app/share/handout-file.ts';
import type { SavedHandout } from '#app/share/handout.ts';
import { printRemark } from '#app/share/remark-lines.ts';
import { linkTo } from '#app/site/address/address.ts';
import { openFileText } from '#app/site/address/open-file.ts';
import { EXAMPLES } from '#app/tool-pages/placement/examples.ts';
import { followPlacement } from '#app/tool-pages/placement/placement-address.ts';
import { applyChanges, changePlan, openPlan, placement } from '#app/tool-pages/placement/placement-store.ts';
import { placementWorkOf } from '#app/tool-pages/placement/placement-work.ts';
import { parse } from '#model/text.ts';
import { member } from '#placement/placement.ts';
import { plugins } from '#protocols/index.ts';
import { openFakeTab, type FakeTab } from '#testing/app/fake-tab.ts';
import { remarksOf, writeRemarks } from '#testing/app/remarks.ts';
import { addRun, startWriting, writeHere } from './author.ts';
import { remarkOnScreen } from './on-screen.ts';
import { backToRemarks, goBack, goOn, onwardOf } from './reader.ts';

let unmount: (() => void) | undefined;

function closeTool(): void {
  unmount?.();
  unmount = undefined;
  placement.setState(placement.getInitialState(), true);
}

afterEach(closeTool);

/** Mounts and unmounts the placement page as React would. */
async function draw(tab: FakeTab): Promise<Lab> {
  const { lab } = tab;
  await tab.focus();
  if (lab.store.getState().page?.type !== 'placement') closeTool();
  else unmount ??= followPlacement('en', draftsOf(lab), placementWorkOf(lab));
  await tab.wait();
  return lab;
}

async function reload(tab: FakeTab): Promise<Lab> {
  closeTool();
  await tab.reload();
  return draw(tab);
}

async function addServer(tab: FakeTab, id: string): Promise<void> {
  applyChanges({ type: 'add', member: member(id) });
  await draw(tab);
}

/** The tool opens with one change. */
const added = () =>
  placement
    .getState()
    .plan.changes.slice(1)
    .flatMap((change) => (change.type === 'add' ? change.member.id : []));

const outlineOf = ({ runs }: SavedHandout) =>
  runs.map(({ placement: placed, second, remarks }) => [
    placed ? 'placement' : second ? 'comparison' : 'run',
    ...remarks.map(printRemark),
  ]);

/** Presses the band's button until the end, and returns the page and the remark after each press. */
async function readAll(tab: FakeTab): Promise<readonly string[]> {
  const seen: string[] = [];
  for (let presses = 0; presses < 20; presses++) {
    const lab = await draw(tab);
    const kind = lab.store.getState().page?.type ?? (lab.paired === null ? 'run' : 'comparison');
    seen.push(`${kind}: ${remarkOnScreen(lab)}`);
    if (onwardOf(lab) === 'nothing') break;
    await goOn(lab);
  }
  return seen;
}

async function compareWithRuleOff(lab: Lab): Promise<void> {
  const { plugin, branch } = lab.store.getState();
  await compareWith(lab, { plugin, scenario: { ...branch.scenario, off: ['session-table'] } });
}

test('Undo brings back the user’s servers after an example has replaced them, even after a reload', async () => {
  const tab = await openFakeTab('#/placement');
  await draw(tab);
  await addServer(tab, 'mine');
  openPlan(EXAMPLES[1]!.plan);
  await draw(tab);
  expect(added()).not.toContain('mine');
  (await reload(tab)).undo();
  await draw(tab);
  expect([added(), tab.history.entries.length]).toEqual([['mine'], 1]);
  tab.lab.redo();
  await draw(tab);
  expect(placement.getState().plan.members).toEqual(EXAMPLES[1]!.plan.members);
});

test('the placement page and the run behind it each keep their Undo', async () => {
  const tab = await openFakeTab('#/raft/election-and-write');
  await tab.lab.choose(parse('crash n1'));
  await tab.visit('#/placement');
  expect((await draw(tab)).store.getState().undoable).toBe(0);
  await addServer(tab, 'a');
  await addServer(tab, 'b');
  await tab.back();
  expect((await draw(tab)).store.getState()).toMatchObject({ page: null, undoable: 1 });
  await tab.forward();
  expect([(await draw(tab)).store.getState().undoable, added()]).toEqual([2, ['a', 'b']]);
});

async function writeLecture(): Promise<FakeTab> {
  const tab = await openFakeTab('#/raft/election-and-write');
  const { lab } = tab;
  await writeRemarks(lab, [['Start', 'One run.']]);
  await compareWithRuleOff(lab);
  addRun(lab);
  for (let presses = 0; presses < 2; presses++) await controllerOf(lab).next();
  writeHere(lab, 'Both vote.');
  while (controllerOf(lab).canAdvance) await controllerOf(lab).next();
  writeHere(lab, 'The same.');
  await tab.visit('#/placement');
  await draw(tab);
  addRun(lab);
  writeHere(lab, 'Six servers.');
  await addServer(tab, 'e');
  writeHere(lab, 'Few keys move.');
  await draw(tab);
  return tab;
}

const LECTURE = [
  ['run', 'start: One run.'],
  ['comparison', expect.stringMatching(/^\d+ms: Both vote\.$/), 'end: The same.'],
  ['placement', 'event 1: Six servers.', 'event 2: Few keys move.'],
];

test('a reader goes through a run, a comparison and a placement, from a link and from a file', async () => {
  const author = await writeLecture();
  const handout = handoutOf(await reload(author)).getState()!;
  expect([outlineOf(handout), remarkOnScreen(author.lab)]).toEqual([LECTURE, 'Few keys move.']);
  const file = writeHandoutFile(handout);
  expect(outlineOf((await readHandoutFile(plugins, file)) as SavedHandout)).toEqual(LECTURE);
  const link = `#${(await linkTo(author.lab)).fragment}`;
  closeTool();
  const reader = await author.browser.openTab(link);
  const expected = ['run: One run.', 'run: ', 'comparison: ', 'comparison: Both vote.', 'comparison: The same.'];
  expected.push('placement: ', 'placement: Six servers.', 'placement: Few keys move.');
  expect(await readAll(reader)).toEqual(expected);
  expect(added()).toEqual(['e']);
  for (let presses = 0; presses < 3; presses++) await goBack(await draw(reader));
  expect(remarkOnScreen(await draw(reader))).toBe('The same.');
  expect(
    comparisonOf(reader.lab)
      .getState()!
      .branches.map(({ scenario }) => scenario.off),
  ).toEqual([[], ['session-table']]);
  await openFileText(reader.lab, plugins, file, 'lecture.lab.json');
  expect(await readAll(reader)).toEqual(expected);
});

test('a handout may begin with a comparison, and a click before a remark puts it in doubt', async () => {
  const tab = await openFakeTab('#/raft/election-and-write');
  const { lab } = tab;
  await compareWithRuleOff(lab);
  startWriting(lab);
  await controllerOf(lab).next();
  writeHere(lab, 'Early.');
  while (controllerOf(lab).canAdvance) await controllerOf(lab).next();
  writeHere(lab, 'Late.');
  await lab.choose(parse('crash n1'));
  expect((await remarksOf(lab)).map(({ text, needsCheck }) => [text, needsCheck])).toEqual([
    ['Early.', false],
    ['Late.', true],
  ]);
  const reader = await tab.browser.openTab(`#${(await linkTo(lab)).fragment}`);
  expect(await readAll(reader)).toEqual(['comparison: ', 'comparison: Early.', 'comparison: Late.']);
});

test('Next remark stops at a violation in run B', async () => {
  const b = { protocol: 'raft', servers: 4, off: ['majority-quorum'], plan: ['0ms partition n1,n2 | n3,n4'] };
  const form = { consensusLab: 16, ...b, off: [], comparison: { b }, remarks: ['5s: All is well.'] };
  const { lab } = await openFakeTab('#/raft/election-and-write');
  await openFileText(lab, plugins, JSON.stringify(form), 'pair.lab.json');
  await goOn(lab);
  const { branch, cursor } = comparisonOf(lab).getState()!.labs[1].store.getState();
  expect([remarkOnScreen(lab), branch.checkStates[cursor]!.violated.length > 0]).toEqual(['', true]);
});

test('a handout of one placement opens from its link and its file, and a reader’s change is a detour', async () => {
  const author = await openFakeTab('#/placement');
  startWriting(await draw(author));
  await addServer(author, 'e');
  writeHere(author.lab, 'Few keys move.');
  changePlan({ replicas: 2 });
  expect((await remarksOf(await draw(author))).map(printRemark)).toEqual(['event 2?: Few keys move.']);
  const file = writeHandoutFile(handoutOf(author.lab).getState()!);
  const link = `#${(await linkTo(author.lab)).fragment}`;
  closeTool();
  const reader = await author.browser.openTab(link);
  expect(await readAll(reader)).toEqual(['placement: ', 'placement: Few keys move.']);
  await addServer(reader, 'f');
  expect([added(), onwardOf(reader.lab)]).toEqual([['e', 'f'], 'back']);
  await backToRemarks(reader.lab);
  expect([added(), remarkOnScreen(await draw(reader))]).toEqual([['e'], 'Few keys move.']);
  await openFileText(reader.lab, plugins, file, 'keys.lab.json');
  expect(await readAll(reader)).toEqual(['placement: ', 'placement: Few keys move.']);
});
