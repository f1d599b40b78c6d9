// Tests that every page fits in Chinese. The run screen is tested in chinese-run.spec.ts.
import type { Page } from '@playwright/test';
import { addressOfSubject } from '#app/tool-pages/load/load-address.ts';
import { describeSubjects } from '#app/site/subjects/subjects.ts';
import type { Language } from '#model/language.ts';
import { plugins } from '#protocols/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { routes } from '#ui/root/routes.ts';
import { expect, test } from './lab.ts';
import { RESULTS } from './page-results.ts';
import { hasChineseFont, NO_CHINESE_FONT, textProblems } from './text-problems.ts';
import { SIZES } from './window-sizes.ts';

/** `home` is another address of the front page. */
const ROUTES = routes
  .filter(({ name }) => name !== 'home')
  .map(({ name, path }) => `#/${name === 'subject' ? 'no-such-page' : path}`);
const LEARN = ['challenges', 'raft', 'misconceptions', 'teachers'].map((part) => `#/learn/${part}`);

const GROUPS = {
  'the pages with results': ROUTES.filter((address) => address in RESULTS),
  'the other pages': [...ROUTES.filter((address) => !(address in RESULTS)), ...LEARN, '#/docs/terms', '#/docs/zh-Hans'],
  'the pages of the subjects': (await describeSubjects(plugins)).map(({ name }) => addressOfSubject(name)),
};

/** The number of pixels by which the window or the page scrolls sideways. */
const sidewaysPixels = (page: Page): Promise<number> =>
  page.evaluate(() =>
    Math.max(...[...document.querySelectorAll('html, [data-page]')].map((box) => box.scrollWidth - box.clientWidth)),
  );

async function layoutProblems(page: Page): Promise<readonly string[]> {
  const pixels = await sidewaysPixels(page);
  return [...(pixels > 1 ? [`the page scrolls sideways by ${pixels} px`] : []), ...(await textProblems(page))];
}

test.use({ viewport: SIZES[0], contextOptions: { reducedMotion: 'reduce' } });

for (const [group, addresses] of Object.entries(GROUPS))
  test(`${group} fit in Chinese at every size, and have the language switch`, async ({ lab, page }) => {
    test.skip(!(await hasChineseFont(page)), NO_CHINESE_FONT);
    test.setTimeout(180_000);
    await lab.prefer({ language: 'zh-Hans' as Language });
    for (const [index, address] of sample('Chinese pages', addresses, { oneIn: 8 }).entries()) {
      // The previous page stays on screen until this one has loaded.
      const title = await page.title();
      await page.goto(`./${address}`);
      await expect(page).not.toHaveTitle(title);
      await expect(page.locator(`[data-page] ${RESULTS[address] ?? 'h1'}`).first()).toBeAttached({ timeout: 60_000 });
      await expect(lab.root).not.toHaveAttribute('data-loading');
      await expect(lab.root).toHaveAttribute('lang', 'zh-Hans');
      // Each page starts at the size at which the previous one ended, because resizing is slow.
      for (const size of index % 2 === 0 ? SIZES : SIZES.toReversed()) {
        const where = `${address} at ${size.width} px`;
        await page.setViewportSize(size);
        await expect(lab.root.getByRole('button', { name: 'English' }), where).toBeInViewport({ ratio: 1 });
        await expect.poll(() => layoutProblems(page), where).toEqual([]);
      }
    }
  });
