/** Tests the first use of a menu, whose code is not in the first load. */
import type { Page } from '@playwright/test';
import { expect, test, type Lab } from './lab.ts';

const MENU_CODE = '**/assets/menus-*.js';

/** Opens a story, and holds back the menus' code until the returned function is called. */
async function openWithoutMenus(lab: Lab): Promise<() => void> {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await lab.page.route(MENU_CODE, (route) => released.then(() => route.continue()));
  await lab.open('#/raft/new-leader');
  return release;
}

const sizeButton = (page: Page) => page.getByRole('button', { name: /^\d servers$/ });

test('a click, a key and a screen reader each open a menu whose code is still arriving', async ({ lab, page }) => {
  const release = await openWithoutMenus(lab);
  await sizeButton(page).click();
  await expect(sizeButton(page)).toHaveAttribute('aria-busy', 'true');
  release();
  await expect(page.getByRole('menu')).toBeFocused();
  await lab.press('Escape');
  await expect(sizeButton(page)).toBeFocused();

  await lab.controls.getByRole('button', { name: /^Speed/ }).press('ArrowUp');
  await expect(page.getByRole('menuitemradio', { name: 'Continuous' })).toBeFocused();
  await lab.press('Escape');

  await lab.picker.press('Enter');
  await expect(page.getByRole('option', { selected: true })).toBeFocused();
  await lab.press('Escape');
  await expect(lab.picker).toBeFocused();

  // A screen reader sends a click without any pointer event.
  await lab.faults.getByRole('button', { name: 'Crash' }).evaluate((button: HTMLElement) => button.click());
  await expect(page.getByRole('menuitem', { name: /n1/ })).toBeFocused();
});

test('a menu that was dismissed while it loaded stays closed', async ({ lab, page }) => {
  const release = await openWithoutMenus(lab);
  await sizeButton(page).press('Enter');
  await lab.press('Escape');
  await lab.node('n2').press('Shift+F10');
  release();
  await expect(page.getByRole('menuitem', { name: /^Crash/ })).toBeVisible();
  await expect(page.getByRole('menu')).toHaveCount(1);
  await lab.press('Escape');
  await expect(lab.node('n2')).toBeFocused();
});

test('a failed download of the menus is reported', async ({ lab, page }) => {
  await page.route(MENU_CODE, (route) => route.abort());
  await lab.open('#/raft/new-leader');
  await sizeButton(page).click();
  await expect(page.getByRole('alert')).toContainText('could not be');
  await expect(sizeButton(page)).not.toHaveAttribute('aria-busy');
  await page.unroute(MENU_CODE);
  await sizeButton(page).click();
  await expect(page.getByRole('menu')).toBeVisible();
  lab.errors.clear();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a long press and a tap each open a menu whose code is still arriving', async ({ lab, page }) => {
    const release = await openWithoutMenus(lab);
    const { x, y, width, height } = (await lab.node('n2').locator('circle').first().boundingBox())!;
    const session = await page.context().newCDPSession(page);
    const touchPoints = [{ x: x + width / 2, y: y + height / 2 }];
    await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints });
    await expect(lab.cluster.locator('[style*=progress]')).toBeVisible();
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    release();
    await page.getByRole('menuitem', { name: /^Crash/ }).tap();
    await expect(lab.node('n2')).toHaveAccessibleName(/, down/);
    await expect(lab.selected).toHaveCount(0);

    await lab.site.getByRole('button', { name: 'Menu' }).tap();
    await expect(page.getByRole('menuitem', { name: 'Docs' })).toBeVisible();
  });

  test('a run goes on after a long press for which the browser also fires contextmenu', async ({ lab, page }) => {
    await lab.open('#/raft/new-leader');
    const { x, y, width, height } = (await lab.node('n2').locator('circle').first().boundingBox())!;
    const [clientX, clientY] = [x + width / 2, y + height / 2];
    const session = await page.context().newCDPSession(page);
    await page.evaluate(() => window.lab.play());
    await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: clientX, y: clientY }] });
    await expect(page.getByRole('menu')).toBeVisible();
    await page.locator('[data-key="node n2"]').dispatchEvent('contextmenu', { clientX, clientY });
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect(lab.root).toHaveAttribute('data-status', 'paused');
    await lab.press('Escape');
    await expect(lab.root).toHaveAttribute('data-status', 'playing');
  });
});
