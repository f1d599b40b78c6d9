/**
 * What a reload, Back, a second tab and failing storage do to a handout.
 * @module-tag slow
 */
import { expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { changeSteps } from '#app/play/compare/change-run.ts';
import { resizeRun } from '#app/play/compare/resize-run.ts';
import { isWriting } from '#app/play/handout.ts';
import { addRun, startWriting, writeHere } from '#app/play/remarks/author.ts';
import { listDrafts } from '#app/play/remarks/drafts.ts';
import { remarkOnScreen } from '#app/play/remarks/on-screen.ts';
import { backToRemarks, goOn, goToRun } from '#app/play/remarks/reader.ts';
import { stepsOf } from '#app/play/repeat/step-list.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { printRemark } from '#app/share/remark-lines.ts';
import { Rng } from '#base/rng.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { openFakeTab, type FakeTab } from '#testing/app/fake-tab.ts';
import { TWO_RUNS } from '#testing/app/handouts.ts';
import { remarksOf, settledHandout, stepTo, writeRemarks } from '#testing/app/remarks.ts';
import { readView } from '#testing/walk/view.ts';
import { linkTo } from './address.ts';
import { openFileText } from './open-file.ts';
import { openSubject } from './open-subject.ts';

const linesOf = async (lab: Lab) => (await remarksOf(lab)).map(printRemark);
const namesOfDrafts = (): readonly string[] =>
  listDrafts()
    .map(({ name }) => name)
    .toSorted();

async function write(text: string): Promise<FakeTab> {
  const tab = await openFakeTab('#/raft/election-and-write');
  await writeRemarks(tab.lab, [['Start', text]]);
  await tab.wait();
  return tab;
}

async function drop(form: object, open?: FakeTab): Promise<FakeTab> {
  const tab = open ?? (await openFakeTab('#/raft/election-and-write'));
  await openFileText(tab.lab, plugins, JSON.stringify({ consensusLab: NEWEST_FORMAT, ...form }), 'test.lab.json');
  await tab.wait();
  return tab;
}

test('a reload keeps the text, the action and the place that the address did not get', async () => {
  const tab = await write('Old.');
  await stepTo(tab.lab, 'Leader elected');
  await tab.lab.choose(parse('crash n1'));
  writeHere(tab.lab, 'New.');
  const lab = await tab.reload();
  expect((await remarksOf(lab)).map(({ text }) => text)).toEqual(['Old.', 'New.']);
  expect([isWriting(lab), remarkOnScreen(lab), lab.store.getState().branch.script.length]).toEqual([true, 'New.', 1]);
  writeHere(lab, 'Newer.');
  expect(listDrafts()).toHaveLength(1);
});

test('a reload keeps what the author did in a run whose guide was still loading', async () => {
  const tab = await write('First.');
  vi.spyOn(controllerOf(tab.lab), 'whileLoading').mockImplementation((open) =>
    open().then(() => new Promise(() => {})),
  );
  await tab.visit('#/raft/figure-8');
  addRun(tab.lab);
  writeHere(tab.lab, 'Second.');
  const lab = await tab.reload();
  expect([lab.store.getState().branch.scenario.servers.length, remarkOnScreen(lab)]).toEqual([5, 'Second.']);
});

test('after a reload, Undo of a deleted step returns the remarks to their moments', async () => {
  const tab = await write('Calm.');
  await stepTo(tab.lab, 'Conclusion');
  await tab.lab.choose(parse('crash n3'));
  await writeRemarks(tab.lab, [['Conclusion', 'Another leader.']]);
  const lines = await linesOf(tab.lab);
  await changeSteps(tab.lab, stepsOf(tab.lab.store.getState().branch).slice(0, -1));
  expect(await linesOf(tab.lab)).toEqual(['start: Calm.', 'unplaced: Another leader.']);
  (await tab.reload()).undo();
  expect([await linesOf(tab.lab), remarkOnScreen(tab.lab)]).toEqual([lines, 'Another leader.']);
});

test('after a reload, Undo of an action at an early remark brings back the later steps', async () => {
  const tab = await write('Calm.');
  await stepTo(tab.lab, 'Conclusion');
  await tab.lab.choose(parse('crash n3'));
  writeHere(tab.lab, 'Gone.');
  const lines = await linesOf(tab.lab);
  await goToRun(tab.lab, 0);
  await tab.lab.choose(parse('crash n1'));
  (await tab.reload()).undo();
  expect([await linesOf(tab.lab), tab.lab.store.getState().branch.script[0]![2]]).toEqual([lines, parse('crash n3')]);
});

test('remarks return to their moments with the first size, even across a reload', async () => {
  const tab = await write('Calm.');
  await writeRemarks(tab.lab, [
    ['Leader elected', 'Elected.'],
    ['Conclusion', 'Done.'],
  ]);
  const lines = await linesOf(tab.lab);
  await resizeRun(tab.lab, 5);
  expect(await linesOf(tab.lab)).not.toEqual(lines);
  const { kind, text } = await readView(tab.lab);
  expect(await readView(await tab.reload())).toMatchObject({ kind, text });
  await resizeRun(tab.lab, 3);
  expect(await linesOf(tab.lab)).toEqual(lines);
});

test.each<[string, (lab: Lab) => Promise<unknown>]>([
  ['acts', (lab) => lab.choose(parse('crash n1'))],
  ['opens another subject', (lab) => openSubject(lab, plugins, 'paxos')],
])('a reader who %s and reloads still returns to where they left', async (_, leave) => {
  const tab = await drop({ ...TWO_RUNS, next: [{ protocol: 'raft', remarks: ['event 20: Here.'] }] });
  await goToRun(tab.lab, 1);
  await goOn(tab.lab);
  await leave(tab.lab);
  await tab.wait();
  await backToRemarks(await tab.reload());
  expect([isWriting(tab.lab), remarkOnScreen(tab.lab), listDrafts()]).toEqual([false, 'Here.', []]);
});

test('two tabs that edit one draft each keep their text, and Back shows this tab’s own', async () => {
  const first = await drop({ ...TWO_RUNS, title: '' });
  startWriting(first.lab);
  const { fragment } = await linkTo(first.lab);
  await goToRun(first.lab, 1);
  await first.wait();
  const second = await first.browser.openTab(`#${fragment}`);
  startWriting(second.lab);
  writeHere(second.lab, 'Second.');
  await first.focus();
  writeHere(first.lab, 'First.');
  expect(first.lab.store.getState().problem?.title).toBe('Another tab has changed this draft.');
  await first.wait();
  await first.back();
  expect(remarkOnScreen(first.lab)).toBe('Watch the leader.');
  expect(namesOfDrafts()).toEqual(['Second.', 'Watch the leader.']);
  await first.forward();
  expect(remarkOnScreen(first.lab)).toBe('First.');
});

test('a handout that is too long for a link survives a reload, for a reader and for an author', async () => {
  const rng = new Rng(1);
  const text = Array.from({ length: 3_000 }, () => rng.below(2 ** 30).toString(36)).join(' ');
  const tab = await drop({ ...TWO_RUNS, remarks: ['start: Short.', `event 20: ${text}`] });
  expect((await linkTo(tab.lab)).size).toBe('too-long');
  expect((await settledHandout(await tab.reload())).runs.map(({ remarks }) => remarks.length)).toEqual([2, 1]);
  await drop({ ...TWO_RUNS, remarks: ['start: Short.', `event 20: ${text}`] }, tab);
  startWriting(tab.lab);
  await goOn(tab.lab);
  writeHere(tab.lab, `${text} More.`);
  writeHere(tab.lab, `${text} More. And more.`);
  expect([isWriting(await tab.reload()), remarkOnScreen(tab.lab)]).toEqual([true, `${text} More. And more.`]);
});

test('with full local storage, a reload keeps the newer text, and the page still warns', async () => {
  const tab = await write('Old.');
  tab.browser.localStorage.quota = 0;
  writeHere(tab.lab, 'Old, and longer.');
  expect(remarkOnScreen(await tab.reload())).toBe('Old, and longer.');
  expect(await tab.asksBeforeLeaving()).toBe(true);
});

test('an author who opens another handout finds their own unchanged with Back', async () => {
  const tab = await write('Mine.');
  const { undoable } = tab.lab.store.getState();
  await drop(TWO_RUNS, tab);
  expect([isWriting(tab.lab), remarkOnScreen(tab.lab)]).toEqual([false, 'Watch the leader.']);
  await tab.back();
  expect([isWriting(tab.lab), remarkOnScreen(tab.lab)]).toEqual([true, 'Mine.']);
  expect(tab.lab.store.getState().undoable).toBe(undoable);
});
