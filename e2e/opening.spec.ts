// Tests the introduction. Each test has a new browser context, so nothing is stored yet.
import { test, type Page } from '@playwright/test';
import { findClippedText } from './clipped-text.ts';
import { expect, linkTo } from './lab.ts';

const PROBLEM = 'How can three servers agree';
const STORY = 'An election and a write';

const caption = (page: Page) => page.locator('main [data-line=say]');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const crash = (page: Page) => page.getByRole('button', { name: /^Crash/ });

test('it plays and is announced, and Skip opens the first story', { tag: '@smoke' }, async ({ page }) => {
  await page.goto('./');
  await expect(page.locator('html[data-status=playing] [data-part=announcer]')).not.toBeEmpty();
  await button(page, 'Pause').click();
  await expect(page.locator('html')).toHaveAttribute('data-status', 'paused');
  await button(page, 'Skip the introduction').press('Enter');
  await expect(caption(page)).toHaveText(STORY);
  await expect(page.locator('html')).toHaveAttribute('data-now', '0');
  await expect(button(page, 'Next round')).toBeFocused();
});

test.describe('with reduced motion', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } });

  test('a first or unfinished visit gets it, but a link, a frame and a later visit do not', async ({ page }) => {
    const visit = async (address: string, isIntroduced: boolean): Promise<void> => {
      await page.goto('./favicon.svg');
      await page.goto(`./${address}`);
      await expect(page.locator('html')).toHaveAttribute('data-seq', /[1-9]/);
      await expect(caption(page)).toBeVisible();
      await expect(button(page, 'Skip the introduction')).toHaveCount(Number(isIntroduced));
    };
    await visit('', true);
    await visit(await linkTo({ length: 60 }), false);
    await visit('?embed=1', false);
    await visit('', true);
    await page
      .locator('[data-stage-area]')
      .getByRole('button', { name: /n1.*follower/ })
      .click();
    await expect(crash(page)).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(crash(page)).toBeHidden();
    await expect(caption(page)).toContainText(PROBLEM);
    await page.keyboard.press('Escape');
    await expect(caption(page)).toHaveText(STORY);
    await visit('', false);
    await visit('?opening', true);
  });

  test('a visitor who goes on alone gets Traffic, and keeps the run after a visit to Docs', async ({ page }) => {
    await page.goto('./');
    await expect(page.locator('[data-part=announcer]')).toContainText(PROBLEM);
    await page
      .locator('[data-stage-area]')
      .getByRole('button', { name: /n1.*follower/ })
      .click();
    await crash(page).click();
    await expect(button(page, 'Traffic')).toBeVisible();
    await page.getByRole('banner').getByRole('link', { name: 'Docs' }).click();
    await expect(page).toHaveURL(/docs/);
    await page.getByRole('banner').getByRole('button', { name: 'Raft', exact: true }).click();
    await expect(button(page, 'Undo')).toBeEnabled();
    await expect(caption(page)).toContainText('n1');
  });

  for (const viewport of [
    { width: 1440, height: 900 },
    { width: 1366, height: 650 },
    { width: 390, height: 664 },
  ])
    test(`at ${viewport.width} px it waits for each press, and the stage never moves`, async ({ page }) => {
      await page.setViewportSize(viewport);
      await page.goto('./');
      await expect(page.locator('[data-part=announcer]')).toContainText(PROBLEM);
      const stage = page.locator('[data-stage-area]');
      const box = await stage.boundingBox();
      const pressThrough = async (texts: readonly string[]): Promise<void> => {
        for (const text of texts) {
          await expect(button(page, 'Play')).toBeVisible();
          await expect(button(page, 'Partition')).toBeHidden();
          await button(page, 'Next round').click();
          await expect(caption(page)).toContainText(text);
          expect(await stage.boundingBox()).toEqual(box);
        }
      };
      await pressThrough(['Each ring', 'Two votes', 'A client', 'A majority', 'Only now', 'Now crash']);
      await expect(page.locator('[data-part=log-key]')).toHaveText(/^x not committed yetx committed$/);
      await expect(stage).not.toContainText(/follower|term \d|Append/, { useInnerText: true });
      expect(page.url()).not.toContain('#');
      await stage.getByRole('button', { name: /n3.*leader/ }).click();
      await crash(page).click();
      await expect(caption(page)).toContainText('n3 is down');
      await expect(page).toHaveURL(/#s=/);
      await pressThrough(['n1 times out', 'n1 leads term 2', 'That is consensus']);
      await expect(button(page, 'Partition')).toBeVisible();
      await expect(page.locator('[data-actions] > button').first()).toHaveText('Why a majority?');
      await expect.poll(() => findClippedText(page.locator('[data-part=round]'))).toEqual([]);
      await expect(page.getByRole('gridcell', { name: /n3.*x = 1/ })).toBeInViewport({ ratio: 1 });
      await button(page, 'Compare the protocols').click();
      await expect(page).toHaveURL(/\?overview$/);
    });
});
