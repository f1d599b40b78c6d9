/** @module-tag slow */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { resizeRun } from '#app/play/compare/resize-run.ts';
import { isWriting } from '#app/play/handout.ts';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { remarksEntryOf } from '#app/site/address/remarks-entry.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { stubStorage } from '#testing/app/browser-storage.ts';
import { stubFrames } from '#testing/app/frames.ts';
import { TWO_RUNS } from '#testing/app/handouts.ts';
import { openForm, remarksOf, settledHandout, stepTo, writeRemarks } from '#testing/app/remarks.ts';
import { openLab, openLinkOf } from '#testing/walk/walker.ts';
import { startWriting, writeHere } from './author.ts';
import { drafts, listDrafts } from './drafts.ts';
import { remarkOnScreen } from './on-screen.ts';
import { openDraft, resumeHandout } from './open.ts';
import { backToRemarks, goOn, goToRun } from './reader.ts';

let browser: ReturnType<typeof stubStorage>;

beforeEach(() => {
  stubFrames();
  browser = stubStorage();
  // Other test files in this thread write remarks without a storage, and those drafts stay in memory.
  for (const id of drafts.ids()) drafts.set(null, id);
});
afterEach(() => void vi.unstubAllGlobals());

const addressOf = async (lab: Lab): Promise<string> => `#${(await linkTo(lab, true)).fragment}`;
const namesOfDrafts = (): readonly string[] =>
  listDrafts()
    .map(({ name }) => name)
    .toSorted();
const textsOf = async (lab: Lab): Promise<readonly string[]> => (await remarksOf(lab)).map(({ text }) => text);

async function write(text: string): Promise<Lab> {
  const lab = await openLab('#/raft/election-and-write');
  await writeRemarks(lab, [['Start', text]]);
  return lab;
}

/** Opens the lab's history entry in a new page. Its address may be older than the entry. */
async function reload(lab: Lab, address?: string, isUndo = false): Promise<Lab> {
  const entry = structuredClone(remarksEntryOf(lab)!);
  const reloaded = await openLab(address ?? (await addressOf(lab)), true);
  await resumeHandout(reloaded, plugins, { ...entry, isUndo });
  return reloaded;
}

test('a reload keeps the text, the action and the place that the address did not get', async () => {
  const lab = await write('Old.');
  const address = await addressOf(lab);
  await stepTo(lab, 'Leader elected');
  await lab.choose(parse('crash n1'));
  writeHere(lab, 'New.');
  await settledHandout(lab);
  const reloaded = await reload(lab, address);
  expect(await textsOf(reloaded)).toEqual(['Old.', 'New.']);
  expect([isWriting(reloaded), remarkOnScreen(reloaded)]).toEqual([true, 'New.']);
  expect(reloaded.store.getState().branch.script).toHaveLength(1);
  writeHere(reloaded, 'Newer.');
  expect(listDrafts()).toHaveLength(1);
});

test('Undo after a reload returns to the earlier run with the latest text', async () => {
  const lab = await write('Old.');
  const earlier = await addressOf(lab);
  await resizeRun(lab, 7);
  expect((await settledHandout(lab)).runs[0]!.shared.trace.scenario.servers).toHaveLength(7);
  writeHere(lab, 'New.');
  const { runs } = await settledHandout(await reload(lab, earlier, true));
  expect(runs.map(({ shared, remarks }) => [shared.trace.scenario.servers.length, remarks[0]!.text])).toEqual([
    [3, 'New.'],
  ]);
});

test('a reader who reloads during a detour still returns to where they left', async () => {
  const lab = await openForm({ ...TWO_RUNS, next: [{ protocol: 'raft', remarks: ['event 20: Here.'] }] });
  await goToRun(lab, 1);
  await goOn(lab);
  await lab.choose(parse('crash n1'));
  const reloaded = await reload(lab);
  await backToRemarks(reloaded);
  expect([isWriting(reloaded), remarkOnScreen(reloaded)]).toEqual([false, 'Here.']);
  expect(listDrafts()).toEqual([]);
});

test('another handout neither replaces a draft nor becomes one', async () => {
  const lab = await write('Mine.');
  await openFragment(lab, plugins, `#${(await linkTo(await openForm(TWO_RUNS))).fragment}`);
  expect([isWriting(lab), namesOfDrafts()]).toEqual([false, ['Mine.']]);
  const { id } = listDrafts()[0]!;
  startWriting(lab);
  expect(namesOfDrafts()).toEqual(['A crash', 'Mine.']);
  await openDraft(lab, plugins, id);
  expect([isWriting(lab), remarkOnScreen(lab)]).toEqual([true, 'Mine.']);
});

test('two tabs that edit one draft each keep their text', async () => {
  const first = await write('Both.');
  const second = await reload(first);
  writeHere(second, 'Second.');
  writeHere(first, 'First.');
  writeHere(second, 'Second again.');
  expect(namesOfDrafts()).toEqual(['First.', 'Second again.']);
  expect(await textsOf(await reload(first))).toEqual(['First.']);
});

test('editing a copy of one’s own link continues its draft, and an empty handout leaves none', async () => {
  const copy = await openLinkOf(await write('Mine.'));
  startWriting(copy);
  writeHere(copy, 'Better.');
  expect(namesOfDrafts()).toEqual(['Better.']);
  writeHere(copy, '');
  expect(listDrafts()).toEqual([]);
});

test('the page warns before closing only if the browser has refused a draft', async () => {
  const leaves = (): boolean => browser.events.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  const lab = await write('Stored.');
  expect(leaves()).toBe(true);
  const setItem = vi.spyOn(browser.storage, 'setItem').mockImplementation(() => {
    throw new DOMException('The storage is full.', 'QuotaExceededError');
  });
  writeHere(lab, 'Only in memory.');
  expect([leaves(), namesOfDrafts()]).toEqual([false, ['Only in memory.']]);
  setItem.mockRestore();
});
