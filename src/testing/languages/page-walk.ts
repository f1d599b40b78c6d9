/** Walks through the page in a browser test, and notes the texts that it shows. */
import { expect, vi } from 'vitest';
import { page } from 'vitest/browser';
import { PageTexts } from './page-texts.ts';

export const seen = new PageTexts();

export async function drawn(frames = 3): Promise<void> {
  for (let i = 0; i < frames; i++) await new Promise((resolve) => requestAnimationFrame(resolve));
}

export const until = (check: () => void) => vi.waitFor(check, { timeout: 60_000, interval: 20 });
export const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
export const button = (name: string) => page.getByRole('button', { name, exact: true });

export async function clickAll(selector: string, after = async (): Promise<void> => undefined): Promise<void> {
  for (const element of all(selector)) {
    if (!element.isConnected || element.matches(':disabled')) continue;
    seen.place = `${seen.place.split(' / ')[0]} / ${element.getAttribute('aria-label') ?? element.textContent}`;
    element.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    await drawn();
    await after();
  }
}

/** Waits until the page that was just opened has replaced the previous one. */
export async function pageShown(): Promise<void> {
  await drawn();
  await until(() => expect(all('[data-page]').filter((main) => main.checkVisibility())).toHaveLength(1));
}
