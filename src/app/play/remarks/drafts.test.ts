/** @module-tag slow */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { isWriting } from '#app/play/handout.ts';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { plugins } from '#protocols/index.ts';
import { stubStorage } from '#testing/app/browser-storage.ts';
import { stubFrames } from '#testing/app/frames.ts';
import { TWO_RUNS } from '#testing/app/handouts.ts';
import { openForm, writeRemarks } from '#testing/app/remarks.ts';
import { openLab, openLinkOf } from '#testing/walk/walker.ts';
import { startWriting, writeHere } from './author.ts';
import { drafts, listDrafts } from './drafts.ts';
import { remarkOnScreen } from './on-screen.ts';
import { openDraft } from './open.ts';

let browser: ReturnType<typeof stubStorage>;

beforeEach(() => {
  stubFrames();
  browser = stubStorage();
  // Other test files in this thread write remarks without a storage, and those drafts stay in memory.
  for (const id of drafts.ids()) drafts.set(null, id);
});
afterEach(() => void vi.unstubAllGlobals());

const namesOfDrafts = (): readonly string[] =>
  listDrafts()
    .map(({ name }) => name)
    .toSorted();

async function write(text: string): Promise<Lab> {
  const lab = await openLab('#/raft/election-and-write');
  await writeRemarks(lab, [['Start', text]]);
  return lab;
}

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
