/**
 * Tests that code from elsewhere is evaluated only after the user agrees.
 * @module-tag slow
 */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { linkTo, openFragment, sharedRun } from '#app/site/address/address.ts';
import { openFileText } from '#app/site/address/open-file.ts';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import { forProtocol } from '#app/play/compare/other-protocol.ts';
import { compareWith } from '#app/play/compare/start.ts';
import { BLANK_FORM } from '#app/learn/open/exercise-draft.ts';
import { encodeExercise } from '#app/learn/exercises/link.ts';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { writeFile } from '#app/share/file.ts';
import { ownCode } from '#model/own-name.ts';
import {
  answerQuestions,
  closeBrowser,
  openTab,
  stubBrowser,
  typeAndRun,
  workerRequests,
} from '#testing/app/editor-tabs.ts';
import { counterSource } from '#testing/own-protocols/counter-source.ts';
import { goTo } from '#testing/app/idle-lab.ts';
import { editorOf } from './editor.ts';
import { openCodeFile, openExample, openOwnCode } from './open.ts';

const SOURCE = counterSource();
type Tab = Awaited<ReturnType<typeof openTab>>;

let browser: ReturnType<typeof stubBrowser>;
beforeEach(() => void (browser = stubBrowser()));
afterEach(closeBrowser);

const sourcesOn = (lab: Lab): readonly (string | null)[] =>
  (comparisonOf(lab).getState()?.labs ?? [lab]).map(({ store }) => ownCode(store.getState().plugin.protocol.name));

const addressOf = async (lab: Lab): Promise<string> => `#${(await linkTo(lab)).fragment}`;

async function authorsLab(): Promise<Lab> {
  const { lab } = await openTab();
  await typeAndRun(lab, SOURCE);
  await goTo(lab, 200);
  return lab;
}

/** Another user's browser, in which nothing has run. */
async function strangersTab(): Promise<Tab> {
  await closeBrowser();
  browser = stubBrowser();
  return openTab();
}

const byLink = (link: string) => (tab: Tab) => openFragment(tab.lab, tab.plugins, link);

const WAYS: { readonly [way: string]: (author: Lab) => Promise<(tab: Tab) => Promise<unknown>> } = {
  'a link': async (author) => byLink(await addressOf(author)),
  'a file': async (author) => {
    const text = writeFile(author.store.getState().plugin, sharedRun(author));
    return ({ lab, plugins }) => openFileText(lab, plugins, text, 'run.lab.json');
  },
  'an exercise with a student’s run': async (author) => {
    const form = { ...BLANK_FORM, options: [], title: 'Crash', task: 'Crash n1.', goal: 'down n1' };
    return byLink(`${await addressOf(author)}&${await encodeExercise(form, author.store.getState().branch, null)}`);
  },
  'the second run of a comparison': async (author) => {
    const { lab } = await openTab();
    await compareWith(lab, forProtocol(lab.store.getState().branch, author.store.getState().plugin));
    return byLink(await addressOf(lab));
  },
};

describe.each(Object.keys(WAYS))('the code in %s', (way) => {
  test('reaches no sandbox if the user declines', async () => {
    const open = await WAYS[way]!(await authorsLab());
    const tab = await strangersTab();
    const asked = answerQuestions(tab.lab, 'cancel');
    await open(tab);
    expect(asked).toEqual([{ source: SOURCE, wasInterrupted: false }]);
    expect([workerRequests, sourcesOn(tab.lab), browser.items.size]).toEqual([[], [null], 0]);
    expect(tab.lab.store.getState().problem?.detail).toMatch(/^It needs its own code, which you chose not to run\./);
  });

  test('is tried in a worker and runs after one question', async () => {
    const open = await WAYS[way]!(await authorsLab());
    const tab = await strangersTab();
    const asked = answerQuestions(tab.lab, 'run');
    await open(tab);
    expect([asked.length, sourcesOn(tab.lab).at(-1), tab.lab.store.getState().problem]).toEqual([1, SOURCE, null]);
    expect(workerRequests.at(-1)).toMatchObject({ type: 'try', source: SOURCE, trace: { version: 1 } });
    expect(controllerOf(tab.lab).exercise?.exercise.title ?? null).toBe(way.includes('exercise') ? 'Crash' : null);
  });
});

test('code that has run in this browser needs no question, except in an embedded lab', async () => {
  const open = byLink(await addressOf(await authorsLab()));
  const [tab, frame] = [await openTab(), await openTab()];
  frame.lab.screen.store.setState({ embedded: true });
  const asked = [tab, frame].map(({ lab }) => answerQuestions(lab, 'cancel'));
  await open(frame);
  await open(tab);
  expect([asked.map(({ length }) => length), sourcesOn(tab.lab), sourcesOn(frame.lab)]).toEqual([
    [0, 1],
    [SOURCE],
    [null],
  ]);
});

test('an example needs no question, but a changed copy of it does', async () => {
  const { lab: author } = await openTab();
  await openExample(author, 'broadcast');
  const [example] = sourcesOn(author);
  const links = [await addressOf(author)];
  await typeAndRun(author, `${example} `);
  links.push(await addressOf(author));
  const tab = await strangersTab();
  const asked = answerQuestions(tab.lab, 'cancel');
  for (const link of links) await byLink(link)(tab);
  expect([asked.map(({ source }) => source), sourcesOn(tab.lab)]).toEqual([[`${example} `], [example]]);
});

test('code that was only edited or dropped does not run, not even on the next visit', async () => {
  const open = byLink(await addressOf(await authorsLab()));
  const tab = await strangersTab();
  answerQuestions(tab.lab, 'edit');
  await open(tab);
  expect(editorOf(tab.lab).document.text).toBe(SOURCE);
  editorOf(tab.lab).edit(`${SOURCE}// edited`);
  openCodeFile(tab.lab, 'dropped.ts', SOURCE);
  const { lab: later } = await openTab();
  await openOwnCode(later);
  expect(editorOf(later).document.text).toBe(`${SOURCE}// edited`);
  expect([workerRequests, sourcesOn(tab.lab), sourcesOn(later)]).toEqual([[], [null], [null]]);
});

test('code during which a tab froze does not run again by itself', async () => {
  const author = await authorsLab();
  const open = byLink(await addressOf(author));
  await goTo(author, 400);
  // A frozen tab never gets to its next task, so the storage stays as it is now.
  const left = new Map(browser.items);
  const tab = await strangersTab();
  for (const [key, value] of left) browser.items.set(key, value);
  const asked = answerQuestions(tab.lab, 'cancel');
  await openOwnCode(tab.lab);
  await open(tab);
  expect([asked, workerRequests, sourcesOn(tab.lab)]).toEqual([[{ source: SOURCE, wasInterrupted: true }], [], [null]]);
});

test('Edit without running closes the page that would hide the editor', async () => {
  const link = await addressOf(await authorsLab());
  const { lab, plugins } = await strangersTab();
  lab.openDialog({ type: 'home' });
  answerQuestions(lab, 'edit');
  await openFragment(lab, plugins, link);
  expect([lab.store.getState().page, editorOf(lab).document.text]).toEqual([null, SOURCE]);
});
