/** Locators and steps for the load test and Build a store. */
import type { Locator, Page } from '@playwright/test';
import { expect } from './lab.ts';

export const region = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true });
export const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true });
export const field = (page: Page, name: string): Locator => page.getByRole('textbox', { name, exact: true });
export const slider = (page: Page): Locator => page.getByRole('slider', { name: 'Time in the charts' });

export const expectMeasured = (page: Page, checksum: string | RegExp = /./): Promise<void> =>
  expect(region(page, 'Charts')).toHaveAttribute('data-checksum', checksum, { timeout: 60_000 });

/** `share` is the position on the time axis, from 0 to 1. */
export async function clickChart(page: Page, share: number): Promise<void> {
  const { x, y, width } = (await page.locator('[data-part=plots] g > line').first().boundingBox())!;
  await page.mouse.click(x + width * share, y - 20);
}
