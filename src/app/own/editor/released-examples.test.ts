import { afterEach, beforeEach, expect, test } from 'vitest';
import { openFragment } from '#app/site/address/address.ts';
import { answerQuestions, closeBrowser, openTab, stubBrowser } from '#testing/app/editor-tabs.ts';
import { textOf } from '#testing/saved-runs/saved.ts';

const LINKS = textOf('code.txt')
  .trim()
  .split('\n')
  .map((line) => line.split(' '));

/** The one frozen link whose code was never an example. */
const USERS_CODE = 'built-ins/standard';

beforeEach(() => void stubBrowser());
afterEach(closeBrowser);

test.each(LINKS)(
  'the released link to %s asks for consent only if it is no example',
  { tags: 'slow' },
  async (name, _digest, link) => {
    const { lab, plugins } = await openTab();
    const questions = answerQuestions(lab, 'cancel');
    expect(await openFragment(lab, plugins, `#${link}`)).toBe(name !== USERS_CODE);
    expect(questions).toHaveLength(name === USERS_CODE ? 1 : 0);
  },
);
