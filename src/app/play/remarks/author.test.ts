/** @module-tag slow */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { changeRun, changeSteps } from '#app/play/compare/change-run.ts';
import { resizeRun } from '#app/play/compare/resize-run.ts';
import { runOnScreen } from '#app/play/handout.ts';
import { stepsOf } from '#app/play/repeat/step-list.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { Step } from '#app/run/steps.ts';
import { printRemark, REMARK_LIMITS } from '#app/share/remark-lines.ts';
import { openFragment } from '#app/site/address/address.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { stubStorage } from '#testing/app/browser-storage.ts';
import { stubFrames } from '#testing/app/frames.ts';
import { DISARMED_TEXT, HOSTILE_TEXT, TWO_RUNS } from '#testing/app/handouts.ts';
import { openForm, remarksOf, settledHandout, stepTo, writeRemarks } from '#testing/app/remarks.ts';
import { readView } from '#testing/walk/view.ts';
import { openLab, openLinkOf } from '#testing/walk/walker.ts';
import {
  addRun,
  canWriteHere,
  confirmRemark,
  duplicateRun,
  moveRemarkHere,
  moveRunUp,
  removeRun,
  replaceRun,
  setTitle,
  startWriting,
  writeHere,
} from './author.ts';
import { loadLabels } from './labels.ts';
import { remarkOnScreen } from './on-screen.ts';
import { backToRemarks, goToRun } from './reader.ts';

beforeEach(() => {
  stubFrames();
  stubStorage();
});
afterEach(() => void vi.unstubAllGlobals());

/** Each remark's text and the name of its moment, with a question mark if it needs a check. */
async function outline(lab: Lab, index = 0): Promise<readonly string[]> {
  const run = (await settledHandout(lab)).runs[index]!;
  const labelOf = await loadLabels(run, 'en');
  return run.remarks.map(({ place, text, needsCheck }) => {
    const label = place ? labelOf(place).replace(/^Round \d+: /, '') : 'Unplaced';
    return `${label}${needsCheck ? '?' : ''}: ${text}`;
  });
}

const linesOf = async (lab: Lab, index = 0) => (await remarksOf(lab, index)).map(printRemark);

async function writeAboutCrash(): Promise<Lab> {
  const plan = ['500ms request c1 put x 1', '800ms crash leader'];
  const lab = await openForm({ protocol: 'raft', servers: 3, plan });
  await writeRemarks(lab, [
    ['Start', 'a'],
    ['Leader elected', 'b'],
    ['Crash', 'c'],
    ['Leader elected', 'd'],
    ['Conclusion', 'e'],
  ]);
  return lab;
}

const editSteps = (edit: (steps: readonly Step[]) => readonly Step[]) => (lab: Lab) =>
  changeSteps(lab, edit(stepsOf(lab.store.getState().branch)));

describe('after a change, remarks follow their moments, and Undo puts them back exactly', () => {
  const AFTER_WRITE = ['Start: a', 'Leader elected: b', 'Crash?: c', 'Leader elected?: d', 'Conclusion?: e'];
  test.each<[string, (lab: Lab) => Promise<unknown>, readonly string[]]>([
    ['a later crash', editSteps((steps) => steps.with(1, { ...steps[1]!, at: 1_100 })), AFTER_WRITE],
    [
      'another value',
      editSteps((steps) => steps.with(0, { ...steps[0]!, choices: [parse('request c1 put x 2')] })),
      AFTER_WRITE,
    ],
    [
      'a further step at the end',
      editSteps((steps) => [...steps, { at: 4_000, source: 'plan', choices: [parse('request c1 put y 1')] }]),
      ['Start: a', 'Leader elected: b', 'Crash: c', 'Leader elected: d', 'Conclusion?: e'],
    ],
    [
      'no crash',
      editSteps((steps) => steps.slice(0, 1)),
      ['Start: a', 'Leader elected: b', 'Unplaced: c', 'Unplaced: d', 'Unplaced: e'],
    ],
    [
      'five servers',
      (lab) => resizeRun(lab, 5),
      ['Start?: a', 'Leader elected?: b', 'Crash?: c', 'Leader elected?: d', 'Conclusion?: e'],
    ],
    [
      'a setting',
      (lab) => changeRun(lab, ({ config }) => ({ config: { ...config, preVote: config['preVote'] !== true } })),
      ['Start: a', 'Leader elected?: b', 'Crash?: c', 'Leader elected?: d', 'Conclusion?: e'],
    ],
  ])('%s', async (_, change, expected) => {
    const lab = await writeAboutCrash();
    const before = await linesOf(lab);
    await change(lab);
    expect(await outline(lab)).toEqual(expected);
    const { shared, remarks } = (await settledHandout(lab)).runs[0]!;
    expect(Math.max(...remarks.map(({ place }) => place?.to ?? 0))).toBeLessThanOrEqual(shared!.trace.length);
    expect(await outline(await openLinkOf(lab))).toEqual(expected);
    lab.undo();
    expect(await linesOf(lab)).toEqual(before);
  });
});

test('Undo takes back a typed remark and then the click, and Redo brings back both', async () => {
  const lab = await openLab('#/raft/election-and-write');
  await writeRemarks(lab, [['Conclusion', 'Calm.']]);
  await lab.choose(parse('crash n1'));
  for (const text of ['G', 'Gone', 'Gone.']) writeHere(lab, text);
  const written = await linesOf(lab);
  expect(await outline(lab)).toEqual(['Conclusion: Calm.', 'Crash: Gone.']);
  lab.undo();
  expect([await outline(lab), lab.store.getState().branch.script.length]).toEqual([['Conclusion: Calm.'], 1]);
  lab.undo();
  expect([await outline(lab), lab.store.getState().branch.script.length]).toEqual([['Conclusion: Calm.'], 0]);
  expect(remarkOnScreen(lab)).toBe('Calm.');
  lab.redo();
  lab.redo();
  expect(await linesOf(lab)).toEqual(written);
});

test('Undo brings back a removed run, with its remarks', async () => {
  const lab = await openForm(TWO_RUNS);
  startWriting(lab);
  const lines = await linesOf(lab);
  removeRun(lab, 0);
  await goToRun(lab, 0);
  lab.undo();
  expect([(await settledHandout(lab)).runs.length, await linesOf(lab)]).toEqual([2, lines]);
});

test('a presenter can undo their own experiment, but none of the author’s changes', async () => {
  const lab = await writeAboutCrash();
  const lines = await linesOf(lab);
  await goToRun(lab, 0);
  lab.screen.store.setState({ presenting: true });
  await lab.choose(parse('crash n2'));
  expect(lab.store.getState().undoable).toBe(1);
  lab.undo();
  lab.undo();
  expect([await linesOf(lab), lab.store.getState().branch.script]).toEqual([lines, []]);
});

test('another number of servers keeps the author at their remark', async () => {
  const lab = await writeAboutCrash();
  await goToRun(lab, 0, (await remarksOf(lab))[3]!.place);
  await resizeRun(lab, 5);
  await settledHandout(lab);
  expect(remarkOnScreen(lab)).toBe('d');
});

test('an action can still be undone after a visit to another run', async () => {
  const lab = await openForm(TWO_RUNS);
  startWriting(lab);
  await lab.choose(parse('crash n1'));
  await goToRun(lab, 1);
  await goToRun(lab, 0);
  lab.undo();
  expect((await settledHandout(lab)).runs[0]!.shared!.trace.script).toEqual([]);
});

test('deleting the first of two equal steps leaves the second its remark', async () => {
  const plan = ['500ms crash n1', '900ms restart n1', '1500ms crash n1'];
  const lab = await openForm({ protocol: 'raft', servers: 3, plan });
  await writeRemarks(lab, [
    ['Crash', 'first'],
    ['Crash', 'second'],
  ]);
  await editSteps((steps) => steps.slice(2))(lab);
  expect(await outline(lab)).toEqual(['Crash?: second', 'Unplaced: first']);
});

test('a remark after an action at 0 ms is not taken for one at the start', async () => {
  const lab = await openForm({ protocol: 'raft', servers: 3, plan: ['0ms partition n1 | n2,n3'] });
  await writeRemarks(lab, [
    ['Start', 'a'],
    ['Partition', 'b'],
  ]);
  expect(await outline(await openLinkOf(lab))).toEqual(['Start: a', 'Partition: b']);
});

test('the author can confirm a moved remark, and move an unplaced one to the moment on screen', async () => {
  const lab = await openForm({ ...TWO_RUNS, remarks: ['start?: Moved.', 'unplaced: Lost.'] });
  startWriting(lab);
  const [moved, lost] = await remarksOf(lab);
  confirmRemark(lab, runOnScreen(lab)!, moved!);
  await stepTo(lab, 'Crash');
  moveRemarkHere(lab, lost!);
  expect(await outline(lab)).toEqual(['Start: Moved.', 'Crash: Lost.']);
});

test('a duplicate is changed without its original, and runs can be added, moved and removed', async () => {
  const lab = await writeAboutCrash();
  const lines = await linesOf(lab);
  duplicateRun(lab, 0);
  await goToRun(lab, 1);
  await resizeRun(lab, 5);
  await openFragment(lab, plugins, '#/paxos/choosing-a-value');
  expect(runOnScreen(lab)).toBeNull();
  addRun(lab);
  expect(controllerOf(lab).guide).toBeNull();
  writeHere(lab, 'Paxos.');
  moveRunUp(lab, 2);
  const runsOf = async () =>
    (await settledHandout(lab)).runs.map(
      ({ shared }) => `${shared!.trace.scenario.protocol} ${shared!.trace.scenario.servers.length}`,
    );
  expect(await runsOf()).toEqual(['raft 3', 'paxos 5', 'raft 5']);
  expect(await linesOf(lab)).toEqual(lines);
  removeRun(lab, 0);
  expect(await runsOf()).toEqual(['paxos 5', 'raft 5']);
  expect([(await settledHandout(lab)).index, remarkOnScreen(lab)]).toEqual([0, 'Paxos.']);
});

test('another scenario can replace a run, whose remarks then move to it', async () => {
  const lab = await writeAboutCrash();
  await openFragment(lab, plugins, '#/raft/election-and-write');
  replaceRun(lab);
  expect((await outline(lab)).slice(1)).toEqual(['Leader elected?: b', 'Unplaced: c', 'Unplaced: d', 'Unplaced: e']);
});

test('editing the start keeps the run in the handout', async () => {
  const lab = await writeAboutCrash();
  controllerOf(lab).editStart(0);
  await lab.run.restartFrom({ ...lab.store.getState().branch.scenario, seed: 5 });
  expect((await settledHandout(lab)).runs.map(({ shared }) => shared!.trace.scenario.seed)).toEqual([5]);
});

test('what a presenter tries stays out of the run, even after the presentation', async () => {
  const lab = await writeAboutCrash();
  const lines = await linesOf(lab);
  await goToRun(lab, 0);
  lab.screen.store.setState({ presenting: true });
  await lab.choose(parse('crash n2'));
  lab.screen.store.setState({ presenting: false });
  await controllerOf(lab).next();
  expect(await linesOf(lab)).toEqual(lines);
  await backToRemarks(lab);
  expect([lab.store.getState().branch.script, remarkOnScreen(lab)]).toEqual([[], 'a']);
  await lab.choose(parse('crash n2'));
  expect((await settledHandout(lab)).runs[0]!.shared!.trace.script).toHaveLength(1);
});

test('the author cannot exceed the limits, so the link always opens', async () => {
  const remarks = Array.from({ length: REMARK_LIMITS.remarks }, (_, index) => `event ${10 + index}: ${index}`);
  const lab = await openForm({ protocol: 'raft', remarks });
  startWriting(lab);
  writeHere(lab, 'One too many.');
  expect(canWriteHere(lab)).toBe(false);
  await controllerOf(lab).showRound(10);
  writeHere(lab, 'Rewritten.');
  setTitle(lab, '𝄞'.repeat(200));
  for (let count = 0; count < 10; count++) duplicateRun(lab, 0);
  const { title, runs } = await settledHandout(await openLinkOf(lab));
  expect(title).toBe('𝄞'.repeat(REMARK_LIMITS.title));
  expect(runs.map((run) => [run.remarks.length, run.remarks[0]!.text])).toEqual(
    Array.from({ length: REMARK_LIMITS.runs }, () => [REMARK_LIMITS.remarks, 'Rewritten.']),
  );
});

test('typed controls are removed, and an empty text deletes the remark', async () => {
  const lab = await openLab('#/raft/election-and-write');
  await writeRemarks(lab, [['Start', HOSTILE_TEXT]]);
  await readView(lab);
  expect(remarkOnScreen(lab)).toBe(DISARMED_TEXT);
  writeHere(lab, '');
  expect(await remarksOf(lab)).toEqual([]);
});
