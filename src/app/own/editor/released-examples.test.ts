import { afterEach, beforeEach, expect, test } from 'vitest';
import { openFragment } from '#app/site/address/address.ts';
import { answerQuestions, closeBrowser, openTab, stubBrowser } from '#testing/editor-tabs.ts';
import { textOf } from '#testing/saved-runs/saved.ts';

const LINKS = textOf('code.txt')
  .trim()
  .split('\n')
  .map((line) => line.split(' '));

beforeEach(() => void stubBrowser());
afterEach(closeBrowser);

test.each(LINKS)('the released link to %s opens without a question', { tags: 'slow' }, async (_name, _digest, link) => {
  const { lab, plugins } = await openTab();
  const questions = answerQuestions(lab, 'cancel');
  expect(await openFragment(lab, plugins, `#${link}`)).toBe(true);
  expect(questions).toEqual([]);
});
