// Tests the choice of the language, and typing with an input method.
import { test as fresh, type Page } from '@playwright/test';
import { expect, linkTo, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const HAN = /\p{Script=Han}/u;
const switchTo = (page: Page, name: '中文' | 'English') => page.getByRole('button', { name, exact: true });
const isIn = (page: Page, language: string) => expect(page.locator('html')).toHaveAttribute('lang', language);
/** The event on screen and the whole final state of the run, from which its checksum is computed. */
const positionOf = (page: Page) =>
  page.evaluate(() => {
    const { branch, cursor } = window.lab.store.getState();
    return JSON.stringify([cursor, branch.moments.at(-1)!.world]);
  });

fresh.describe('in a Chinese browser', () => {
  fresh.use({ locale: 'zh-CN', contextOptions: { reducedMotion: 'reduce' } });

  fresh('the introduction is in Chinese from its first frame, and the switch keeps its place', async ({ page }) => {
    await page.addInitScript(() => {
      const frames: string[] = [];
      Object.assign(window, { shownTexts: frames });
      new MutationObserver(() => {
        const text = document.querySelector('#root')?.textContent ?? '';
        if (text !== '') frames.push(`${document.documentElement.lang} ${text}`);
      }).observe(document, { subtree: true, childList: true, characterData: true });
    });
    await page.goto('./');
    const caption = page.locator('main [data-line=say]');
    await expect(caption).toContainText(HAN);
    const frames = await page.evaluate(() => Reflect.get(window, 'shownTexts') as string[]);
    expect(frames).not.toEqual([]);
    expect(frames.filter((text) => !text.startsWith('zh-Hans ') || /[a-z]+ [a-z]+ [a-z]+/.test(text))).toEqual([]);

    await page.locator('button[data-next]').click({ clickCount: 2 });
    await expect(caption).toContainText('n3 成为 Leader');
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(switchTo(page, 'English')).toBeInViewport({ ratio: 1 });
    await switchTo(page, 'English').click();
    await expect(caption).toContainText('n3 is the leader');
    await page.reload();
    await expect(caption).toContainText('How can three servers agree');
  });
});

fresh('a link with only a language opens the introduction, and lasts until the reader chooses', async ({ page }) => {
  await page.goto('./#lang=zh');
  await expect(page.locator('main [data-line=say]')).toContainText(HAN);
  await page.reload();
  await switchTo(page, 'English').click();
  await isIn(page, 'en');
  await page.reload();
  await expect(switchTo(page, '中文')).toBeVisible();
});

for (const viewport of [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
])
  test(`at ${viewport.width} px the switch keeps the run and the page`, async ({ lab, page }) => {
    await page.setViewportSize(viewport);
    await lab.openRun({ length: 150, at: 120, open: 'none' });
    const before = await positionOf(page);
    await expect(switchTo(page, '中文')).toBeInViewport({ ratio: 1 });
    await switchTo(page, '中文').click();
    await expect(page.getByRole('button', { name: '下一轮' })).toBeVisible();
    await page.evaluate(() => void (location.hash = '#/tools'));
    await expect(page.locator('main[data-page] h1')).toHaveText('工具');
    await expect(switchTo(page, 'English')).toBeInViewport({ ratio: 1 });
    await switchTo(page, 'English').click();
    await expect(lab.titled('Tools')).toBeVisible();
    expect(await positionOf(page)).toBe(before);
  });

test('a link gives the same run in both languages, and lang= works in every kind of link', async ({ lab, page }) => {
  const link = await linkTo({ length: 150, plan: '200ms crash leader' });
  await lab.open(link);
  await lab.rests(150);
  const english = await positionOf(page);
  for (const address of [`?embed=1&lang=zh-CN${link}`, `?present&lang=zh${link}`, `${link}&lang=zh-hans`]) {
    await page.evaluate(() => sessionStorage.clear());
    await lab.open(address);
    await lab.rests(150);
    await isIn(page, 'zh-Hans');
    expect(await positionOf(page)).toBe(english);
    expect(await page.evaluate(() => window.lab.store.getState().problem)).toBeNull();
  }
  await page.evaluate(() => void (location.hash = '#lang=en'));
  await isIn(page, 'en');
  await expect(page).toHaveURL(/#s=/);
  expect(await positionOf(page)).toBe(english);

  await page.evaluate(() => void (location.hash = '#/docs/guide?lang=zh-Hans'));
  await expect(page.locator('h1:visible').first()).toHaveAttribute('lang', 'en');
  await expect(page).toHaveURL(/#\/docs\/guide$/);
  await page.locator('article > p a').click();
  await expect(page.getByRole('heading', { name: '中文简介' })).toHaveAttribute('lang', 'zh-Hans');
  expect(await page.evaluate(() => window.lab.store.getState().preferences.language)).toBeNull();
});

/** Presses keys while an input method composes text in the focused field, and confirms it as Safari does. */
async function compose(page: Page, text: string): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const press = (key: string, modifiers = 0) =>
    session.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key, modifiers, windowsVirtualKeyCode: 229 });
  for (const typed of ['x', 'xuan', 'xuan ju'])
    await session.send('Input.imeSetComposition', {
      text: typed,
      selectionStart: typed.length,
      selectionEnd: typed.length,
    });
  for (const key of ['ArrowDown', 'Enter', 'Escape']) await press(key);
  await press('k', 2); // Ctrl+K
  await session.send('Input.insertText', { text });
  await press('Enter');
  await press('Escape');
}

test('the keys of an input method trigger nothing in the search, a dialog, a page or the editor', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  const dialog = () => page.evaluate(() => window.lab.store.getState().dialog?.type ?? null);
  await lab.openAt(60);
  await lab.press('Control+k');
  const search = page.getByRole('combobox', { name: 'Search' });
  await search.fill('raft ');
  await expect(page.getByRole('option').first()).toBeVisible();
  await compose(page, '选举');
  await expect(search).toHaveValue('raft 选举');
  expect(await dialog()).toBe('palette');
  await lab.press('Escape');

  await page.evaluate(() => window.lab.openDialog({ type: 'request', client: 'c1', to: null }));
  const command = page.getByRole('textbox', { name: 'Command' });
  await command.fill('put x ');
  await compose(page, '选举');
  await expect(command).toHaveValue('put x 选举');
  await command.fill('ｇｅｔ　x');
  await expect(page.getByText('The command has full-width characters. Write get x')).toBeVisible();
  await lab.press('Escape');

  await lab.fromMenu('menuitem', 'Write your own protocol');
  await page.locator('.cm-line').first().click();
  await lab.press('Control+End');
  await page.keyboard.type('// ');
  await compose(page, '选举');
  await expect(page.locator('.cm-line').last()).toHaveText('// 选举');
  expect(await dialog()).toBeNull();

  await page.evaluate(() => void (location.hash = '#/tools/history'));
  const field = page.locator('main[data-page] textarea');
  await field.fill('');
  await compose(page, '选举');
  await expect(field).toHaveValue('选举');
  await expect(field).toBeFocused();
});
