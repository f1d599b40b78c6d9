import { expect, type Page } from '@playwright/test';

/** Opens a run at its start, without loading the page again. */
export async function showRun(page: Page, fragment: string): Promise<void> {
  const first = await page.evaluateHandle(() => window.lab.store.getState().branch.moments[0]);
  await page.evaluate((hash) => void (location.hash = hash), fragment);
  await page.waitForFunction((old) => window.lab.store.getState().branch.moments[0] !== old, first);
  // A scenario without a guide starts to play.
  await page.evaluate(async () => {
    await window.lab.screen.queue(async () => {});
    window.lab.pause();
    window.lab.seek(0);
  });
  await expect(page.locator('html:not([data-loading]) main svg[role=group]')).toBeVisible();
}
