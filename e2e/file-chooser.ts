import type { FileChooser, Page } from '@playwright/test';

/** Returns the file chooser that `open` brings up. */
export async function fileChooser(page: Page, open: () => Promise<void>): Promise<FileChooser> {
  const chooser = page.waitForEvent('filechooser');
  // A key press can overtake the request to report choosers, but a script cannot.
  await page.evaluate(() => {});
  await open();
  return chooser;
}
