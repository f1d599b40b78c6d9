/** Browsers that are reused from test to test. */
import type { Browser, BrowserContext, Page } from '@playwright/test';
import { slowAnimationLoops } from './frame-rate.ts';

interface Kept {
  readonly context: BrowserContext;
  /** An idle page of the same site. */
  readonly keeper: Page;
}

/** The reusable browsers, by the name of their user. */
const kept = new Map<string, Kept>();

/**
 * Lends a browser with empty storage and no open pages. It reuses the process and compiled code of the previous test,
 * because starting a new process for each test would take half of the total time.
 */
export async function borrow(
  browser: Browser,
  who: string,
  lend: (context: BrowserContext) => Promise<void>,
): Promise<void> {
  const { context, keeper } = kept.get(who) ?? (await keep(browser));
  kept.set(who, { context, keeper });
  await lend(context);
  const opened = context.pages().filter((page) => page !== keeper);
  await Promise.all(opened.map((page) => page.close()));
  await context.clearPermissions();
  await keeper.evaluate(() => localStorage.clear());
}

/** Creates the browser of a new user who has seen the introduction and has changed no preference. */
async function keep(browser: Browser): Promise<Kept> {
  const context = await browser.newContext();
  await context.addInitScript(() => {
    if (location.search.includes('embed=1')) return localStorage.clear(); // Embedded labs store nothing.
    localStorage.setItem('consensus-lab.opening', 'seen');
  });
  await context.addInitScript(slowAnimationLoops);
  const keeper = await context.newPage();
  await keeper.goto('./favicon.svg');
  return { context, keeper };
}
