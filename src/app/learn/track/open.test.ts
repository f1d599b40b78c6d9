/** @module-tag slow */
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { editorOf } from '#app/own/editor/editor.ts';
import { openCodeFile, openExample, openSavedFile } from '#app/own/editor/open.ts';
import { savedFiles } from '#app/own/editor/saved-files.ts';
import { isTrackFile } from '#app/own/editor/track-file.ts';
import { STARTING_CODE } from '#hosts/own/track.ts';
import { closeBrowser, openTab, stubBrowser } from '#testing/app/editor-tabs.ts';
import { assignTests, openStep, takeStartingCode } from './open.ts';

beforeEach(() => void stubBrowser());
afterEach(closeBrowser);

function hasTestsOfStep(lab: Lab): boolean {
  assignTests(lab, 'raft-2', 'Step 2');
  const { suite, document } = editorOf(lab).store.getState();
  return suite!.appliesTo(document);
}

test('every step’s code is recognised', () => {
  expect(Object.values(STARTING_CODE).filter((text) => !isTrackFile({ id: null, text }))).toEqual([]);
});

test('a downloaded file has the steps’ tests on another device, and the steps continue with it', async () => {
  const { lab } = await openTab();
  const text = `${STARTING_CODE['raft-2']}// My work`;
  await openStep(lab, 'raft-1');
  openCodeFile(lab, 'raft (1).ts', text);
  expect(hasTestsOfStep(lab)).toBe(true);
  await openExample(lab, 'raft');
  expect(hasTestsOfStep(lab)).toBe(false);
  await openStep(lab, 'raft-2');
  expect(editorOf(lab).document.text).toBe(text);
});

test('the copy that Use the solution leaves has the steps’ tests and a name of its own', async () => {
  const { lab } = await openTab();
  await openStep(lab, 'raft-1');
  editorOf(lab).edit('my work');
  await takeStartingCode(lab, 'raft-2');
  const copy = savedFiles().find(({ text }) => text === 'my work')!;
  await openSavedFile(lab, copy);
  expect([copy.fileName, hasTestsOfStep(lab)]).toEqual(['raft-2.ts', true]);
});
