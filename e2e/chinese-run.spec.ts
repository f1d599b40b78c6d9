// Tests that the introduction and the run screen fit in Chinese, and which parts of the translation they download.
import { join } from 'node:path';
import { test as fresh, type Page } from '@playwright/test';
import { plugins } from '#protocols/index.ts';
import { root } from '#setup/dependencies.mjs';
import { readLoadReport } from '#setup/load-sizes.mjs';
import { sample } from '#testing/vitest/sample.ts';
import { CHINESE } from '#translations/zh-Hans/zh-text.ts';
import { hiddenPixels } from './hidden-pixels.ts';
import { expect, linkTo, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';
import { showRun } from './show-run.ts';
import { labelProblems } from './stage-labels.ts';
import { hasChineseFont, NO_CHINESE_FONT, textProblems } from './text-problems.ts';
import { SIZES } from './window-sizes.ts';

const STORIES = (await Promise.all(plugins.map(({ load }) => load()))).flatMap(({ protocol, scenarios }) =>
  scenarios.filter(({ isStory }) => isStory).map(({ id }) => `${protocol.name}/${id}`),
);
const ROUNDS = 4;

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** The page, the picture, the sentence and the bar. Their accessible names are in Chinese. */
const PARTS = ['html', '[data-fitted]', 'main section:has([data-line=say])', '[data-bar]'];

async function layoutProblems(page: Page): Promise<readonly string[]> {
  for (const part of ['[data-stage-area]', '[data-line=say]', '[data-next]'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
  const hidden = await Promise.all(
    PARTS.map(async (part) => [part, await hiddenPixels(page.locator(part).last())] as const),
  );
  const scrolling = hidden.filter(([, pixels]) => pixels > 1).map(([part, pixels]) => `${pixels} px of ${part}`);
  return [...scrolling, ...(await labelProblems(page)), ...(await textProblems(page))];
}

test.describe('with a Chinese font', () => {
  test.beforeEach(async ({ page }) => {
    test.skip(!(await hasChineseFont(page)), NO_CHINESE_FONT);
  });

  test('the checks of Chinese text find planted faults', async ({ page }) => {
    await page.setContent(`
      <p>没有问题</p><p style="font-size: 10px">太小</p><p style="width: 1em">换行</p>
      <p style="width: 32px; overflow: hidden; white-space: nowrap">被截断</p>
      <main><section><svg role="toolbar">
        <text x="10" y="30">任期</text><text x="20" y="30">同意</text><text x="100" y="30">投票</text>
      </svg></section></main>`);
    expect(await labelProblems(page)).toEqual(['“同意” covers “任期”']);
    expect(await textProblems(page)).toEqual([
      '“太小” has a size of 10 px',
      '“换行” takes 2 lines',
      '16 px of “被截断” are cut off',
    ]);
  });

  test('nothing is clipped or covered in any story', async ({ lab, page }) => {
    test.setTimeout(180_000);
    await lab.prefer({ language: CHINESE });
    await lab.open(await linkTo({ length: 1, open: 'none' }));
    await expect(lab.root).toHaveAttribute('lang', 'zh-Hans');
    const stories = sample('Chinese stories', STORIES, { oneIn: 20, groups: (story) => story.split('/', 1) });

    for (const scenario of stories) {
      await showRun(page, `#/${scenario}`);
      for (let round = 1; round <= ROUNDS && (await lab.canGoOn()); round++) await lab.goOn();
      for (const size of SIZES) {
        await page.setViewportSize(size);
        await expect(lab.root).not.toHaveAttribute('data-loading');
        await expect.poll(() => layoutProblems(page), `${scenario}, ${size.width} px`).toEqual([]);
      }
      const details = page.locator('[data-part=drawers] button');
      await details.click();
      await expect(page.getByRole('tabpanel').getByRole('definition').first()).toBeAttached();
      await expect.poll(() => textProblems(page), `${scenario}, State`).toEqual([]);
      await details.click();
    }
  });
});

/** Returns a function that lists the scripts of the translation that the page has requested since the last call. */
function watchTranslation(page: Page): () => readonly string[] {
  const scripts: string[] = [];
  page.on('request', (request) => scripts.push(...(/assets\/zh-Hans\/.*/.exec(request.url()) ?? [])));
  return () => scripts.splice(0).toSorted();
}

async function visit(page: Page, address: string): Promise<void> {
  await page.goto(`./${address}`);
  await expect(page.locator('main [data-line=say]')).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('data-typeface');
  await expect(page.locator('html')).not.toHaveAttribute('data-loading');
}

const englishPhrasesIn = (text: string): readonly string[] => text.match(/[a-z]+( [a-z]+){2,}/g) ?? [];

const RAFT = '#/raft/election-and-write';
const countedTables = (): readonly string[] =>
  readLoadReport(join(root, 'dist'))
    .run.translations['zh-Hans']!.files.filter((file) => file.startsWith('assets/zh-Hans/'))
    .toSorted();

fresh('an English reader downloads none of the translation', async ({ page }) => {
  skipUnlessSampled();
  const fetched = watchTranslation(page);
  await visit(page, '');
  await page.goto('./favicon.svg');
  await visit(page, '#/paxos/one-proposer');
  expect(fetched()).toEqual([]);
});

fresh.describe('in a Chinese browser', () => {
  fresh.use({ locale: 'zh-CN' });

  fresh('the introduction downloads only the tables that the build counted', async ({ page }) => {
    const fetched = watchTranslation(page);
    await visit(page, '');
    expect(fetched()).toEqual(countedTables());
  });

  fresh('nothing is clipped in the introduction', async ({ page }) => {
    fresh.skip(!(await hasChineseFont(page)), NO_CHINESE_FONT);
    await visit(page, '');
    for (const size of SIZES) {
      await page.setViewportSize(size);
      await expect.poll(() => textProblems(page), `${size.width} px`).toEqual([]);
      await expect.poll(() => hiddenPixels(page.locator('html')), `${size.width} px`).toBe(0);
    }
  });

  fresh('Raft downloads only its own tables, and those of Paxos arrive before it is shown', async ({ page }) => {
    const fetched = watchTranslation(page);
    const textOf = async (files: readonly string[]): Promise<string> =>
      (await Promise.all(files.map(async (file) => (await page.request.get(file)).text()))).join();
    await visit(page, RAFT);
    const ofRaft = fetched();
    expect(ofRaft).toEqual(countedTables());

    const shown = await page.evaluateHandle(() => {
      const main = document.querySelector('main')!;
      const texts = [main.innerText];
      new MutationObserver(() => texts.push(main.innerText)).observe(main, {
        subtree: true,
        childList: true,
        characterData: true,
      });
      return texts;
    });
    await page.evaluate(() => void (location.hash = '#/paxos/one-proposer'));
    await page.waitForFunction(() => window.lab.store.getState().scenarioId === 'one-proposer');
    await page.evaluate(() => window.lab.screen.queue(async () => {}));
    await expect(page.locator('html:not([data-loading]) [data-fitted]')).toBeVisible();
    // English that stays on screen is a text that is marked as outdated.
    const [before, ...frames] = (await shown.jsonValue()).map(englishPhrasesIn);
    const lasting = [...before!, ...frames.at(-1)!];
    expect(frames.flat().filter((phrase) => !lasting.includes(phrase))).toEqual([]);

    const title = '一个 Proposer，一个值';
    expect(await textOf(fetched())).toContain(title);
    expect(await textOf(ofRaft)).not.toContain(title);
  });
});
