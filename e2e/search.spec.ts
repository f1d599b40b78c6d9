// The search, the manual, and the start pages of the history checker and the log viewer.
import type { Locator } from '@playwright/test';
import { findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

async function ask({ page }: Lab, question: string, id: string): Promise<void> {
  await page.getByRole('combobox', { name: 'Search' }).fill(question);
  await expect(page.getByRole('listbox')).toHaveAttribute('aria-busy', 'false');
  await expect(page.getByRole('option').first()).toHaveAttribute('data-result-id', id);
}

/** Checks accessibility in both themes, and then that nothing scrolls sideways on a phone. */
async function expectUsable(lab: Lab, selector: string, ...inner: readonly Locator[]): Promise<void> {
  const { page } = lab;
  const size = page.viewportSize()!;
  expect(await findingsLightAndDark(lab, selector)).toEqual([]);
  await page.setViewportSize({ width: 390, height: 844 });
  for (const part of [page.locator('html'), page.locator(selector), ...inner])
    await expect.poll(() => part.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  await page.setViewportSize(size);
}

test('the search suggests questions, and opens a scenario with its guide', async ({ lab, page }) => {
  await lab.open('#/tools');
  await lab.site.getByRole('button', { name: 'Search' }).click();
  await expect(page.getByRole('option').first()).toContainText('leader is partitioned');
  await ask(lab, '2PC coordinator dies', 'scenario:two-phase/coordinator-crash');
  await expect(page.getByRole('option').first()).toContainText('Scenario Two-phase commit');
  await expectUsable(lab, '[role=dialog]', page.getByRole('listbox'));
  await lab.press('Enter');
  await expect(lab.root).toHaveAttribute('data-protocol', 'two-phase');
  await expect(page.getByRole('button', { name: 'Next round', exact: true })).toBeVisible();
});

test('the search opens a placement scheme and a term of the glossary', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#/tools');
  await lab.press('Control+k');
  await ask(lab, 'envoy maglev', 'scheme:maglev-envoy');
  await lab.press('Enter');
  await expect(page.getByRole('combobox', { name: 'Scheme' })).toHaveValue('maglev-envoy');
  await lab.press('Control+k');
  await ask(lab, 'what is a zxid', 'term:zab/zxid');
  await lab.press('Enter');
  await expect(page.locator('[data-found]')).toContainText('zxid');
  await expect(page.locator('[data-found]')).toBeInViewport();
  await expectUsable(lab, '[data-page]');
});

test('a myth is marked in front of its claim, and the comparison of Raft and Paxos opens', async ({ lab, page }) => {
  await lab.open('#/tools');
  await lab.press('Control+k');
  await ask(lab, 'is raft slower than paxos', 'claim:raft-is-slower');
  await expect(page.getByRole('option').first()).toHaveText(/^Myth: Raft is slower than Paxos/);
  await ask(lab, 'difference between paxos and raft', 'page:overview');
  await lab.press('Enter');
  await expect(lab.home.getByRole('table')).toBeInViewport({ ratio: 0.9 });
  await expect(page.getByRole('region', { name: /^How do Raft/ })).toBeFocused();
  await expect(page.getByText('Part of the link could not be read')).toHaveCount(0);
  await page.getByRole('link', { name: 'Another is elected for the next term' }).click();
  await expect(lab.picker).toContainText('The leader crashes, and another takes over');
});

test('the search opens during the introduction, and closing it keeps the introduction', async ({ lab, page }) => {
  skipUnlessSampled();
  const skip = page.getByRole('button', { name: /^Skip/ });
  await page.goto('./?opening');
  await expect(skip).toBeVisible();
  await lab.press('Control+k');
  await page.keyboard.type('2 phase');
  await expect(page.getByRole('combobox', { name: 'Search' })).toHaveValue('2 phase');
  await lab.press('Escape');
  await expect(skip).toBeVisible();
  await page.getByRole('button', { name: 'Search' }).click();
  await ask(lab, 'zab stale read', 'scenario:zab/stale-read');
  await lab.press('Enter');
  await expect(lab.root).toHaveAttribute('data-protocol', 'zab');
  await expect(lab.site).toBeVisible();
});

test('the manual has an index, pages with sections, and pictures', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#/docs');
  await page.locator('a[href="#/docs/reference/commands"]').click();
  await page.getByRole('article').getByRole('cell').getByRole('link', { name: 'fuzz' }).first().click();
  await expect(page).toHaveURL(/#\/docs\/reference\/commands\?section=fuzz$/);
  await expect(page.getByRole('heading', { name: 'fuzz', exact: true })).toBeInViewport();
  await page.reload();
  await expect(page.getByRole('heading', { name: 'fuzz', exact: true })).toBeInViewport();
  await page.getByRole('navigation', { name: 'Contents' }).locator('a[href="#/docs/guide"]').click();
  const picture = page.getByRole('article').getByRole('img').first();
  await picture.scrollIntoViewIfNeeded();
  await expect.poll(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBeGreaterThan(0);
  await expectUsable(lab, '[data-page]');
});

test('a pasted history is checked, and an error keeps the text and selects the line', async ({ lab, page }) => {
  skipUnlessSampled();
  const lines = ['{:process 0 :type :invoke :f :write :value 1}', '{:process 0 :type :strange :f :write :value 1}'];
  const box = page.getByRole('textbox', { name: 'Paste a history' });
  await lab.open('#history');
  await box.fill(lines.join('\n'));
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(page.getByRole('alert')).toContainText(/line 2/i);
  await expect(box).toHaveValue(lines.join('\n'));
  await expect
    .poll(() => box.evaluate((area: HTMLTextAreaElement) => area.value.slice(area.selectionStart, area.selectionEnd)))
    .toBe(lines[1]);
  await expectUsable(lab, '[data-page]');
  await box.fill(lines.join('\n').replace('strange', 'ok'));
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  await page.getByRole('button', { name: 'Paste text' }).click();
  await page.getByRole('button', { name: 'A stale read' }).click();
  await expect(page.locator('[data-page]')).toContainText('Not linearizable');
  await page.getByRole('button', { name: 'Paste text' }).click();
  await expect(box).toHaveValue(lines.join('\n').replace('strange', 'ok'));
});

test('the samples of the log viewer open', async ({ lab, page }) => {
  await lab.open('#/tools/trace');
  await expectUsable(lab, '[data-page]');
  for (const [sample, events] of [
    ['Logs of three servers', '8 events'],
    ['A log with vector clocks', '7 events'],
  ] as const) {
    await page.getByRole('button', { name: sample }).click();
    await expect(page.locator('[data-page]')).toContainText(events);
    await page.getByRole('button', { name: 'Paste text' }).click();
  }
});

test('the address of a page that the manual no longer has opens the search for its name', async ({ lab, page }) => {
  const field = page.getByRole('combobox', { name: 'Search' });
  await page.goto('./#/docs/store-checks');
  await expect(field).toHaveValue('store checks');
  await expect(page.getByRole('dialog')).toContainText('The manual has no page at this address.');
  await expect(page.getByRole('listbox')).toHaveAttribute('aria-busy', 'false', { timeout: 30_000 });
  await expect(page.locator('[data-result-id]:not([data-result-id^="docs:"])')).toHaveCount(0);
  await page.getByRole('option').first().click();
  await expect(page).toHaveURL(/#\/docs\/.*store/);
  await expect(page.getByRole('article')).toBeVisible();
  await page.goto('./#/docs/pictures');
  await expect(field).toHaveValue('pictures');
  await page.keyboard.press('Escape');
  await expect(lab.titled('Page not found')).toContainText('no page named “pictures”');
});

test('the Chinese search answers a question, and only it downloads the Chinese vocabulary', async ({ lab, page }) => {
  skipUnlessSampled();
  const scripts: Promise<string>[] = [];
  page.on('response', (response) => response.url().endsWith('.js') && void scripts.push(response.text()));
  const hasVocabulary = async () => (await Promise.all(scripts)).some((script) => script.includes('二阶段提交'));
  await lab.open('#/tools');
  await lab.press('Control+k');
  await ask(lab, '2PC', 'subject:two-phase');
  expect(await hasVocabulary()).toBe(false);
  await lab.press('Escape');

  await page.getByRole('button', { name: '中文', exact: true }).click();
  await page.getByRole('button', { name: '搜索' }).click();
  await page.getByRole('combobox', { name: '搜索' }).fill('切换语言');
  await expect(page.getByRole('listbox')).toHaveAttribute('aria-busy', 'false');
  await expect(page.getByRole('option').first()).toHaveAttribute('data-result-id', 'docs:zh-Hans#切换语言');
  expect(await hasVocabulary()).toBe(true);
  await lab.press('Enter');
  await expect(page.getByRole('heading', { name: '切换语言' })).toBeInViewport();
});
