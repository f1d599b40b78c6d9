// Tests the glossary's tooltips by pointer, touch and keyboard, and the glossary dialog.
import primaryBackup from '#protocols/primary-backup/index.ts';
import type { Locator, Page } from '@playwright/test';
import { findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const MEANING = 'A numbered period with at most one leader.';
const tip = (page: Page) => page.getByText(MEANING);

/** Returns a point at half the element's height. `along` is a fraction of its width. */
async function middleOf(element: Locator, along: number): Promise<[x: number, y: number]> {
  const { x, y, width, height } = (await element.boundingBox())!;
  return [x + along * width, y + height / 2];
}

async function openNode(lab: Lab): Promise<void> {
  await lab.openAt(150);
  await lab.press('2');
  await lab.openTab('State');
  await lab.page.getByText('Raw state').click();
}

test('a label shows its definition on hover and by keyboard, and still works as a label', async ({ lab, page }) => {
  skipUnlessSampled();
  await openNode(lab);
  const term = page.getByRole('button', { name: 'currentTerm' });
  await term.hover();
  await expect(tip(page)).toBeVisible();
  await page.mouse.move(5, 5);
  await expect(tip(page)).toHaveCount(0);
  await term.focus();
  await lab.press('Tab', 'Tab');
  await expect(page.getByRole('button', { name: 'log', exact: true })).toBeFocused();
  await expect(page.getByText(/^The numbered list of commands/)).toBeVisible();
  await expect(page.getByRole('term').filter({ hasText: /^currentTerm$/ })).toBeVisible();
  expect(await findingsLightAndDark(lab, '[role=tabpanel]')).toEqual([]);
});

test('a picture’s title shows its definition on hover', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(150);
  await lab.openPicture('Terms');
  await lab.pictureTitle.hover();
  await expect(tip(page)).toBeVisible();
  await lab.pictureTitle.click();
  await expect(tip(page)).toHaveCount(0);
});

test('a picture’s title shows its definition if the pointer arrived before the glossary loaded', async ({
  lab,
  page,
}) => {
  // Raft's glossary arrives together with the screen, but other protocols load theirs separately.
  await page.route('**/glossary-*.js', async (route) => {
    await lab.pictureTitle.hover();
    await route.continue();
  });
  await lab.open(`#/primary-backup/${primaryBackup.scenarios[0]!.id}`);
  await expect(page.getByText(/^The numbered list of commands/)).toBeVisible();
});

test('the stage, timeline and grid show definitions, and can still be clicked and dragged', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(150);
  const word = await middleOf(lab.node('n2').getByText(/^term \d+$/), 0.3);
  await page.mouse.move(...word);
  await expect(tip(page)).toBeVisible();
  await page.mouse.click(...word);
  await expect(lab.node('n2')).toHaveAttribute('aria-pressed', 'true');
  await expect(tip(page)).toHaveCount(0);

  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Tab');
  await expect(tip(page)).toContainText(/^(follower|leader): /m);
  await page.keyboard.press('Escape');
  await expect(tip(page)).toHaveCount(0);
  await expect(page.locator('svg [aria-pressed=true]')).toHaveCount(0);

  await page.getByRole('rowheader').locator('[data-words]').first().hover();
  await expect(tip(page)).toBeVisible();
  await page.mouse.move(5, 5);
  await expect(tip(page)).toHaveCount(0);
  await page.mouse.move(...(await middleOf(page.locator('canvas[role=img]'), 0.02)));
  await expect(tip(page)).toBeVisible();
});

test('the status line shows definitions on hover, and by keyboard in its popover', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openRun({ length: 150, open: 'state' });
  const verdict = page.getByText(/The system behaves like a single server/);
  await lab.strip.getByText('linearizable').hover();
  await expect(verdict).toBeVisible();

  await lab.strip.getByRole('button', { name: /properties hold/ }).press('Enter');
  const details = page.getByRole('dialog', { name: 'Properties, history and cost so far' });
  await expect(details).toBeFocused();
  await expect(details.getByRole('button', { name: 'Properties', exact: true })).toBeVisible();
  await lab.press('Tab', 'Tab', 'ArrowRight');
  await expect(tip(page)).toBeVisible();
  await details.getByRole('button', { name: 'linearizable' }).focus();
  await expect(verdict).toBeVisible();
  expect(await findingsLightAndDark(lab, '[role=dialog]')).toEqual([]);
});

test('the glossary lists the protocol’s terms and the general terms', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(20);
  await lab.press('Shift+?');
  await page.getByRole('button', { name: 'Glossary' }).click();
  const params = page.getByRole('dialog', { name: 'Glossary' });
  await expect(params.getByRole('region', { name: 'In Raft' })).toContainText(MEANING);
  await expect(params.getByRole('region', { name: 'In the lab' })).toContainText('linearizable');
  expect(await findingsLightAndDark(lab, '[role=dialog]')).toEqual([]);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('tapping a term on the stage, in a label or in the status line shows its definition', async ({ lab, page }) => {
    skipUnlessSampled();
    await lab.openRun({ length: 150, open: 'none' });
    await page.touchscreen.tap(...(await middleOf(lab.node('n2').getByText(/^term \d+$/), 0.3)));
    await expect(tip(page)).toContainText(/^term: /);
    await page.getByRole('button', { name: /^term \d+$/ }).tap();
    await expect(tip(page)).toContainText(/^A number/);
    await lab.openTab('State');
    await lab.strip.getByRole('button', { name: /properties hold/ }).tap();
    await page.getByRole('dialog').getByRole('button', { name: 'leader', exact: true }).tap();
    await expect(page.getByText(/^The server that puts client commands in order/)).toBeVisible();
  });
});
