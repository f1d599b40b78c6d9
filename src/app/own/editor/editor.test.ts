/** Tests that the editor never loses a text. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { openTab, stubBrowser } from '#testing/app/editor-tabs.ts';
import { editorOf, type Editor } from './editor.ts';
import { fillEmptyEditor, openCodeFile } from './open.ts';
import { deleteFile, savedFile, savedFiles } from './saved-files.ts';
import { isTrackFile } from './track-file.ts';

let browser: ReturnType<typeof stubBrowser>;
beforeEach(() => void (browser = stubBrowser()));
afterEach(() => {
  for (const { id } of savedFiles()) deleteFile(id);
  vi.unstubAllGlobals();
});

const savedTexts = (): readonly string[] =>
  savedFiles()
    .map(({ text }) => text)
    .toSorted();

async function editorWith(text: string): Promise<Editor> {
  const { lab } = await openTab();
  openCodeFile(lab, 'mine.ts', '');
  editorOf(lab).edit(text);
  return editorOf(lab);
}

async function secondTabOf({ document }: Editor): Promise<Editor> {
  const editor = editorOf((await openTab()).lab);
  editor.showFile(savedFile(document.id!)!);
  return editor;
}

test('an opened file is saved only once it is edited, and never over another text', async () => {
  const editor = await editorWith('first');
  openCodeFile(editor.lab, 'mine.ts', 'dropped');
  expect(savedTexts()).toEqual(['first']);
  editor.edit('dropped and edited');
  expect(savedTexts()).toEqual(['dropped and edited', 'first']);
});

test('a tab follows the edits of another tab', async () => {
  const first = await editorWith('one');
  const second = await secondTabOf(first);
  first.edit('one two');
  browser.tellOtherTabs();
  expect(second.document.text).toBe('one two');
  second.edit('one two three');
  expect(savedTexts()).toEqual(['one two three']);
});

test('a tab that has missed an edit keeps the other text as a copy', async () => {
  const first = await editorWith('one');
  const second = await secondTabOf(first);
  const [key, stored] = [...browser.items][0]!;
  browser.items.set(key, stored.replace('one', 'from the first tab'));
  second.edit('from the second tab');
  expect(savedTexts()).toEqual(['from the first tab', 'from the second tab']);
});

test('if the storage is full, the text stays in memory and closing the page asks first', async () => {
  const mayClose = (): boolean => browser.events.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  const editor = await editorWith('short');
  const full = vi.spyOn(browser.storage, 'setItem').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  editor.edit('too long');
  expect([editor.document.place, savedTexts(), mayClose()]).toEqual(['memory', ['too long'], false]);
  full.mockRestore();
  editor.edit('fits');
  expect([editor.document.place, savedTexts(), mayClose()]).toEqual(['storage', ['fits'], true]);
});

test('an embedded lab stores nothing', async () => {
  const { lab } = await openTab();
  lab.screen.store.setState({ embedded: true });
  editorOf(lab).edit('text');
  expect([editorOf(lab).document.place, browser.items.size]).toEqual(['memory', 0]);
});

test('a deleted file stays in the editor, and a damaged entry does not hide the others', async () => {
  await editorWith('kept');
  const editor = await editorWith('deleted');
  editor.delete();
  browser.items.set('consensus-lab.file.damaged', '{"text":');
  expect([editor.document.text, savedTexts()]).toEqual(['deleted', ['kept']]);
});

const savedNames = (): readonly string[] =>
  savedFiles()
    .map(({ fileName }) => fileName)
    .toSorted();

test('no two files get the same name', async () => {
  await editorWith('first');
  await editorWith('second');
  const editor = await editorWith('third');
  expect(savedNames()).toEqual(['mine-2.ts', 'mine-3.ts', 'mine.ts']);
  expect([editor.rename('mine'), editor.rename(' '), editor.document.fileName]).toEqual([false, true, 'mine-3.ts']);
  expect([editor.rename(' gossip '), savedNames()]).toEqual([true, ['gossip.ts', 'mine-2.ts', 'mine.ts']]);
});

test('a second tab follows a new name, a deletion and its undo', async () => {
  const first = await editorWith('text');
  const second = await secondTabOf(first);
  first.rename('gossip');
  first.delete();
  browser.tellOtherTabs();
  expect([savedNames(), second.document]).toMatchObject([[], { fileName: 'gossip.ts', place: 'deleted' }]);
  first.restore(first.deletedFiles[0]!);
  browser.tellOtherTabs();
  expect([savedNames(), first.document.place, second.document.place]).toEqual([['gossip.ts'], 'storage', 'storage']);
});

test('a deleted file can be restored after a reload, without replacing a newer one', async () => {
  const before = await editorWith('old');
  before.delete();
  before.edit('new');
  const editor = editorOf((await openTab()).lab);
  editor.restore(editor.deletedFiles[0]!);
  expect([savedTexts(), editor.deletedFiles]).toEqual([['new', 'old'], []]);
});

test('a reload shows the file of its own tab, not the one that another tab saved last', async () => {
  await editorWith('this tab');
  const other = { fileName: 'other.ts', text: 'other tab', ran: null, savedAt: Date.now() + 1000 };
  browser.items.set('consensus-lab.file.other', JSON.stringify(other));
  const { lab } = await openTab();
  await fillEmptyEditor(lab);
  expect(editorOf(lab).document.text).toBe('this tab');
});

test('a file that ran without being edited keeps its name after a reload', async () => {
  const { lab } = await openTab();
  openCodeFile(lab, 'mirror.ts', 'its code');
  editorOf(lab).markRun('its code');
  const reloaded = editorOf((await openTab()).lab);
  reloaded.showSource('its code', '镜像');
  expect(reloaded.document.fileName).toBe('mirror.ts');
  reloaded.showSource('other code', 'Two Copies');
  expect(reloaded.document.fileName).toBe('two-copies.ts');
});

test('any file can be copied to “Build Raft yourself”', async () => {
  const editor = await editorWith('renamed beyond recognition');
  editor.copyToTrack();
  expect(
    savedFiles()
      .map((file) => [file.fileName, isTrackFile(file)])
      .toSorted((a, b) => String(a[0]).localeCompare(String(b[0]))),
  ).toEqual([
    ['mine-2.ts', true],
    ['mine.ts', false],
  ]);
});
