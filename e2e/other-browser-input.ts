/** Finds and clicks elements in Firefox and WebKit. An element is given as an expression that returns it. */
import { expect } from '@playwright/test';
import type { OtherBrowser } from './other-browsers.ts';

export const button = (text: string) =>
  `[...document.querySelectorAll('button, [role=menuitem]')].find((one) => one.textContent.trim().startsWith('${text}'))`;

export async function locate(browser: OtherBrowser, element: string) {
  await expect.poll(() => browser.evaluate(`${element} != null`), element).toBe(true);
  const { x, y, width, height } = (await browser.evaluate(`${element}.getBoundingClientRect().toJSON()`)) as Record<
    'x' | 'y' | 'width' | 'height',
    number
  >;
  return { x: x + width / 2, y: y + height / 2, radius: width / 2 };
}

export async function click(browser: OtherBrowser, element: string): Promise<void> {
  const { x, y } = await locate(browser, element);
  await browser.stroke([[x, y]]);
}
