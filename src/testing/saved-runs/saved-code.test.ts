/** Code that a release stored in the browser, in a link or in a file still opens in the editor and runs. */
import { afterEach, beforeEach, expect, vi } from 'vitest';
import { openFragment } from '#app/site/address/address.ts';
import { openFileText } from '#app/site/address/open-file.ts';
import { editorOf } from '#app/own/editor/editor.ts';
import { savedFiles } from '#app/own/editor/saved-files.ts';
import { ownCode } from '#model/own-name.ts';
import { answerQuestions, closeBrowser, openTab, stubBrowser } from '#testing/app/editor-tabs.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { describePosition } from './guide-position.ts';
import { textOf } from './saved.ts';

interface SavedCode {
  /** The contents of `localStorage` after the user has edited two files. */
  readonly storage: { readonly [key: string]: string };
  /** Those files, the latest first, each with the address that opens it. */
  readonly files: readonly { address: string; fileName: string; text: string; ran: string }[];
  /** Links, and names of files in `testdata/files`, that contain the code which the latest file last ran. */
  readonly runs: readonly { name: string; source: string; position: object }[];
}

const SAVED = JSON.parse(textOf('saved-code.json')) as SavedCode;

beforeEach(() => {
  stubBrowser();
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('cancelAnimationFrame', () => undefined);
});
afterEach(closeBrowser);

sweep(SAVED.files)('$address opens the stored file and runs it without a question', async ({ address, ...file }) => {
  for (const [key, value] of Object.entries(SAVED.storage)) localStorage.setItem(key, value);
  expect(savedFiles().map(({ text }) => text)).toEqual(SAVED.files.map(({ text }) => text));
  const { lab, plugins } = await openTab();
  const questions = answerQuestions(lab, 'cancel');
  await openFragment(lab, plugins, address);
  lab.pause();
  expect(questions).toEqual([]);
  expect(editorOf(lab).document).toMatchObject(file);
  expect(ownCode(lab.store.getState().plugin.protocol.name)).toBe(file.ran);
});

sweep(SAVED.runs)('$name opens in another browser once the user agrees', async ({ source, position }) => {
  const { lab, plugins } = await openTab();
  const questions = answerQuestions(lab, 'run');
  if (source.startsWith('#')) await openFragment(lab, plugins, source);
  else await openFileText(lab, plugins, textOf(`files/${source}`), source);
  expect(questions).toMatchObject([{ source: SAVED.files[0]!.ran }]);
  expect(lab.store.getState().problem).toBeNull();
  expect(describePosition(lab)).toMatchObject(position);
});
