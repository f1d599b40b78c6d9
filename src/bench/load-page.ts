/** How quickly the load test page and the store's page respond in Chromium. */
import type { Page } from 'playwright';
import { timing, type Figure } from './figures.ts';
import { SITE, withSite } from './site.ts';

export function full(): Promise<readonly Figure[]> {
  return withSite(async (inPage) => [
    ...(await inPage((page) => measurePage(page, 300))),
    ...(await inPage(measureStorePage)),
  ]);
}

export function summary(): Promise<readonly Figure[]> {
  return withSite((inPage) => inPage((page) => measurePage(page, 60)));
}

/** Returns the page's clock when the selector first matches. */
async function timeWhen(page: Page, selector: string): Promise<number> {
  const time = await page.waitForFunction(
    (wanted) => document.querySelector(wanted) !== null && performance.now(),
    selector,
    { polling: 10 },
  );
  return (await time.jsonValue()) as number;
}

async function measurePage(page: Page, seconds: number): Promise<readonly Figure[]> {
  await page.goto(`${SITE}#/load`);
  const firstPoint = await timeWhen(page, '[data-chart=lines] path[d*="M"]:not([aria-hidden] *)');
  await page.locator('[data-checksum]').waitFor();
  await page.getByRole('button', { name: 'All settings' }).click();
  await page.evaluate(() => {
    const tasks: number[] = [0];
    new PerformanceObserver((list) => tasks.push(...list.getEntries().map(({ duration }) => duration))).observe({
      type: 'longtask',
    });
    Object.assign(window, { tasks });
  });
  const duration = page.getByRole('textbox', { name: 'Duration' });
  await duration.fill(String(seconds));
  await duration.press('Enter');
  await page.locator('[data-checksum]').waitFor({ timeout: 120_000 });
  const longest = await page.evaluate(() => Math.max(...(window as unknown as { readonly tasks: number[] }).tasks));
  await page.getByRole('slider').press('End');
  const pressed = await page.evaluate(() => performance.now());
  await page.keyboard.press('Enter');
  const opened = await timeWhen(page, 'section[aria-label="Load test"]');
  return [
    timing('first point of the charts', firstPoint, 'ms after load'),
    timing(`longest task while ${seconds} s are measured (0: none over 50 ms)`, longest, 'ms'),
    timing('a second of that run, opened', opened - pressed, 'ms'),
  ];
}

async function measureStorePage(page: Page): Promise<readonly Figure[]> {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const openCrash = async (): Promise<number> => {
    await page.locator('[data-checksum]').waitFor({ state: 'attached', timeout: 120_000 });
    await page.getByRole('slider', { name: 'Time in the charts' }).fill('8500');
    const pressed = await page.evaluate(() => performance.now());
    await page.keyboard.press('Enter');
    return (await timeWhen(page, 'body:not(:has([data-page])) section[aria-label="Load test"]')) - pressed;
  };
  await page.goto(`${SITE}#/store`);
  const firstPoint = await timeWhen(page, '[data-chart=lines] path[d*="M"]:not([aria-hidden] *)');
  const usual = await openCrash();
  await button('Back to the charts').click();
  await page.getByRole('button', { name: 'All settings' }).click();
  await page.getByRole('textbox', { name: 'Think time' }).fill('0');
  await page.keyboard.press('Enter');
  return [
    timing('store: first point of the charts', firstPoint, 'ms after load'),
    timing('store: the second of a leader crash, opened', usual, 'ms'),
    timing('store: the same without think time', await openCrash(), 'ms'),
  ];
}
