/** Links, files, exported progress and browser storage that a release wrote still open with their whole content. */
import { expect, onTestFinished, test } from 'vitest';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { openFileText } from '#app/site/address/open-file.ts';
import { progressOf } from '#app/learn/course/progress.ts';
import { handoutOf } from '#app/play/handout.ts';
import { listDrafts, type Draft } from '#app/play/remarks/drafts.ts';
import { openDraft } from '#app/play/remarks/open.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { rememberUnfinishedVisit, rememberVisit } from '#app/screen/visit.ts';
import { isFirstVisit } from '#app/site/address/opening.ts';
import { keepPreferences, storedPreferences } from '#app/screen/preferences.ts';
import { reviewsOf } from '#app/learn/review/schedule.ts';
import { settled } from '#testing/app/idle-lab.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { describeScreen, labInFakePage, savedFile, SOURCES } from './page.ts';
import { textOf } from './saved.ts';

interface OpenedCase {
  readonly name: string;
  /** The fragment of a link, or the name of a file in `testdata/files`. */
  readonly source: string;
  readonly screen: object;
}

interface BrowserData {
  /** The contents of `localStorage` after one feature has been used. */
  readonly storage: {
    readonly [
      feature in 'opening' | 'unfinishedOpening' | 'preferences' | 'view' | 'viewByRound' | 'progress' | 'handoutDraft'
    ]: {
      readonly [key: string]: string;
    };
  };
  /** The names of finished lessons, each with the time at which its review is due. */
  readonly reviewsDue: readonly (readonly [name: string, due: number])[];
  /** Whether an address with this query shows the opening to a visitor who has seen it before. */
  readonly showsOpening: readonly (readonly [query: string, shows: boolean])[];
}

const CASES = JSON.parse(textOf('opened.json')) as readonly OpenedCase[];
const BROWSER = JSON.parse(textOf('browser.json')) as BrowserData;

const storageOf = (feature: keyof BrowserData['storage']) => new Map(Object.entries(BROWSER.storage[feature]));
const parsedValues = (storage: ReadonlyMap<string, string>) =>
  Object.fromEntries([...storage].map(([key, text]) => [key, JSON.parse(text) as object]));

sweep(CASES.filter(({ source }) => source.startsWith('#')))('link: $name', async ({ source, screen }) => {
  const lab = await labInFakePage();
  expect(await openFragment(lab, SOURCES, source)).toBe(true);
  expect(describeScreen(lab)).toMatchObject(screen);
  if (!source.startsWith('#s=')) return;
  // Sharing it again writes the same runs in the newest format, and the same parameters, followed by the screen.
  const withoutRuns = (fragment: string) => fragment.replace(/\b([sb]=)\d+\.[\w-]+/g, '$1');
  const { fragment } = await linkTo(lab);
  const shared = source.includes('&open=') ? fragment : fragment.replace(/&open=[^&]+$/, '');
  expect(withoutRuns(`#${shared}`)).toBe(withoutRuns(source));
  const again = await labInFakePage();
  await openFragment(again, SOURCES, `#${shared}`);
  expect(describeScreen(again)).toMatchObject(screen);
  expect(again.store.getState().provenance).toEqual(lab.store.getState().provenance);
});

sweep(CASES.filter(({ source }) => !source.startsWith('#')))('file: $name', async ({ source, screen }) => {
  const lab = await labInFakePage();
  const text = textOf(`files/${source}`);
  await openFileText(lab, SOURCES, text, source);
  expect(describeScreen(lab)).toMatchObject(screen);
  // The newest format also lists the rules and corrections that the run's own format lacked.
  const saved = savedFile(lab);
  const withoutFixes = (key: string, value: unknown) =>
    /^(consensusLab|off|uncorrected)$/.test(key) ? undefined : value;
  const { about, ...form } = JSON.parse(text, withoutFixes);
  // A description is saved as a remark, which the reader reaches from the start.
  const remark = about && { position: 0, remarks: [`event ${form.position}: ${about}`] };
  expect(JSON.parse(saved)).toMatchObject({ ...form, ...remark });
  const again = await labInFakePage();
  await openFileText(again, SOURCES, saved, source);
  if (about !== undefined) controllerOf(again).seek(form.position);
  await settled(again);
  expect(describeScreen(again)).toMatchObject(screen);
  expect(again.trace()).toEqual(lab.trace());
});

test('the first visit is remembered under the same key', async () => {
  const storage = new Map<string, string>();
  await labInFakePage('', storage);
  expect(isFirstVisit({ hash: '', search: '' }, false)).toBe(true);
  rememberVisit();
  expect(storage).toEqual(storageOf('opening'));
  for (const [search, shows] of BROWSER.showsOpening) expect(isFirstVisit({ hash: '', search }, false)).toBe(shows);
});

test('an unfinished introduction is stored as before, and is shown again', async () => {
  const storage = new Map<string, string>();
  await labInFakePage('', storage);
  rememberUnfinishedVisit();
  expect(storage).toEqual(storageOf('unfinishedOpening'));
  expect(isFirstVisit({ hash: '', search: '' }, false)).toBe(true);
});

test.each(['preferences', 'view', 'viewByRound'] as const)('stored %s: read and written as before', async (feature) => {
  const storage = storageOf(feature);
  const stored = parsedValues(storage);
  const lab = await labInFakePage('', storage);
  const preferences = storedPreferences();
  expect([preferences]).toMatchObject(Object.values(stored));
  expect(isFirstVisit({ hash: '', search: '' }, false)).toBe(false);
  storage.clear();
  onTestFinished(keepPreferences(lab.screen));
  lab.setPreferences(preferences);
  expect(parsedValues(storage)).toMatchObject(stored);
});

test('stored progress is read, schedules the same reviews and is exported unchanged', async () => {
  const progress = progressOf(await labInFakePage('', storageOf('progress')));
  expect(reviewsOf(progress.store.getState()).map(({ lesson, due }) => [lesson.id, due])).toEqual(BROWSER.reviewsDue);
  expect(JSON.parse(progress.export())).toMatchObject(JSON.parse(textOf('files/consensus-lab-progress.json')));
});

test('exported progress is imported and stored under the same key', async () => {
  const storage = new Map<string, string>();
  progressOf(await labInFakePage('', storage)).import(textOf('files/consensus-lab-progress.json'));
  expect(parsedValues(storage)).toMatchObject(parsedValues(storageOf('progress')));
});

test.each(['track', 'short-course'])('%s progress is read from storage and from an exported file', async (name) => {
  const text = textOf(`files/${name}-progress.json`);
  const { format: _, ...records } = JSON.parse(text) as { readonly format: string };
  const [key] = storageOf('progress').keys();
  const stored = progressOf(await labInFakePage('', new Map([[key!, text]])));
  expect(stored.store.getState()).toMatchObject(records);
  const imported = progressOf(await labInFakePage());
  imported.import(text);
  expect(JSON.parse(imported.export())).toMatchObject(JSON.parse(text));
});

test('a stored draft of a handout is listed, and opens for its author with all its content', async () => {
  const storage = storageOf('handoutDraft');
  const { name, savedAt, file } = JSON.parse([...storage.values()][0]!) as Draft;
  const lab = await labInFakePage('', storage);
  // Drafts that other test files wrote without a storage are listed too.
  const draft = listDrafts().find((one) => one.savedAt === savedAt)!;
  expect(draft).toMatchObject({ name, file });
  await openDraft(lab, SOURCES, draft.id);
  expect([lab.store.getState().problem, handoutOf(lab).getState()?.isAuthor]).toEqual([null, true]);
  const { title, remarks, plan, script, checksum } = JSON.parse(file) as { readonly [field: string]: unknown };
  expect(JSON.parse(savedFile(lab))).toMatchObject({ title, remarks, plan, script, checksum });
});
