import type { Locator } from '@playwright/test';

/** How many pixels of an element are scrolled out of sight or outside the window. */
export const hiddenPixels = (element: Locator): Promise<number> =>
  element.evaluate((it) => {
    const { right, bottom } = it.getBoundingClientRect();
    const hidden = [it.scrollHeight - it.clientHeight, it.scrollWidth - it.clientWidth];
    return Math.floor(Math.max(...hidden, right - window.innerWidth, bottom - window.innerHeight));
  });
