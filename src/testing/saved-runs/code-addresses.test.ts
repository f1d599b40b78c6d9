/** Every address in `testdata/code-addresses.txt` still opens its file and scenario, without a question. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { openFragment } from '#app/site/address/address.ts';
import { editorOf } from '#app/own/editor/editor.ts';
import { answerQuestions, closeBrowser, openTab, stubBrowser } from '#testing/app/editor-tabs.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { textOf } from './saved.ts';

const LINES = textOf('code-addresses.txt').trim().split('\n');

beforeEach(() => void stubBrowser());
afterEach(closeBrowser);

/** Lines with a third word name a scenario. One that violates a property has a guide, which needs animation frames. */
sweep(LINES)('%s', async (line) => {
  const [address = '', fileName, scenario] = line.split(' ');
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('cancelAnimationFrame', () => undefined);
  const { lab, plugins } = await openTab();
  const questions = answerQuestions(lab, 'cancel');
  expect(await openFragment(lab, plugins, address)).toBe(true);
  const { problem, scenarioId, status } = lab.store.getState();
  lab.pause();
  expect({ questions, problem }).toEqual({ questions: [], problem: null });
  expect(editorOf(lab).document.fileName).toBe(fileName);
  if (scenario === undefined) expect(status).toBe('paused');
  else expect(scenarioId).toBe(scenario);
});

test.each([
  ['#/examples/zab', 'There is no example named “zab”. The examples are broadcast, '],
  ['#/examples/constructor', 'There is no example named “constructor”.'],
  ['#/learn/raft/5', 'The track has no step “5”. Its steps are 1 to 4.'],
])('%s is refused with the reason', async (address, reason) => {
  const { lab, plugins } = await openTab();
  expect(await openFragment(lab, plugins, address)).toBe(false);
  expect(lab.store.getState().problem?.detail).toContain(reason);
});
