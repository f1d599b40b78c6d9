/** Operates the built page for the tools that take pictures of it. */
import type { Page } from 'playwright';
import { SITE } from '#bench/site.ts';

export async function setUpAsNewUser(page: Page, size: { width: number; height: number }): Promise<void> {
  // The benchmarks' preferences open the Timeline, which a new user does not see.
  await page.addInitScript(() => localStorage.removeItem('consensus-lab.preferences'));
  await page.setViewportSize(size);
  await page.emulateMedia({ reducedMotion: 'reduce' });
}

export async function waitUntilIdle(page: Page): Promise<void> {
  await page.evaluate(() => window.lab.screen.queue(async () => undefined));
  await page.locator('html[data-typeface]:not([data-loading])').waitFor();
}

export async function openRun(page: Page, fragment: string): Promise<void> {
  await page.goto(`${SITE}#${fragment}`);
  await page.locator('html[data-workers]:not([data-loading]) [data-part=round]').waitFor();
}
