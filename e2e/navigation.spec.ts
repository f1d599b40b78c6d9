// Addresses, the browser's history and the header.
import { expect, linkTo, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test('a visit that begins on a page starts no run, and Back retraces every step', async ({ lab, page }) => {
  const backToRun = page.getByRole('button', { name: 'Back to the run' });
  await lab.open('#/');
  await page.getByRole('link', { name: 'Paxos', exact: true }).click();
  await expect(page).toHaveTitle('Paxos · Consensus Lab');
  await expect(page).toHaveURL(/#\/paxos$/);
  await lab.press('Escape');
  await expect(backToRun).toHaveCount(0);
  expect(page.workers()).toEqual([]);

  await page.getByRole('link', { name: 'Start', exact: true }).click();
  await expect(page).toHaveTitle(/. · Paxos · Consensus Lab$/);
  await expect(lab.sentence).toBeVisible();
  await page.goBack();
  await expect(lab.titled('Paxos')).toBeVisible();
  await expect(backToRun).toBeVisible();
  await page.goBack();
  await expect(lab.home).toBeVisible();
  await expect(page).toHaveURL(/#\/$/);
  await expect(lab.site.getByRole('link', { name: 'Consensus Lab' })).toHaveAttribute('aria-current', 'page');
});

test('a page pauses the run and ignores its keys, and Back resumes it', async ({ lab, page }) => {
  await lab.open();
  await lab.play();
  await lab.press('g');
  await expect(lab.home).toBeFocused();
  await expect(page).toHaveURL(/#\/$/);
  await expect(lab.root).toHaveAttribute('data-status', 'paused');
  const seq = await lab.seq();
  await lab.press('.', 'k');
  await lab.goTo('Tools');
  await lab.rests(seq);
  await page.goBack();
  await page.goBack();
  await lab.plays();
  await expect.poll(() => lab.seq()).toBeGreaterThan(seq);
});

test('Back returns to the same place in a long page, and the same link restarts its scenario', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await lab.open('#/raft');
  await page
    .getByRole('region', { name: 'Scenarios' })
    .getByRole('button', { name: /^All scenarios/ })
    .click();
  const link = page.locator('a[href="#/raft/leader-leaves-in-vain"]');
  await link.click();
  await expect(lab.sentence).toBeVisible();
  await page.goBack();
  await expect(link).toBeInViewport();
  await page.evaluate(() => Object.assign(window, { before: window.lab.store.getState().branch }));
  await link.click();
  await page.waitForFunction(() => window.lab.store.getState().branch !== Reflect.get(window, 'before'));
});

test('the addresses of earlier releases open the same pages', async ({ lab, page }) => {
  await lab.open('#home');
  await expect(lab.home).toBeVisible();
  for (const [address, title] of [
    ['#search', 'Find violations'],
    ['#learn', 'Learn'],
    ['#learn?claim=all-acceptors', 'Myths'],
    ['#rules', 'Rules'],
    ['#placement', 'Key placement'],
    ['#history', 'Check a history'],
    ['#trace', 'Open a log or trace'],
    ['#locks', 'Compare lock services'],
  ] as const) {
    await page.goto(`./${address}`);
    await expect(lab.titled(title)).toBeVisible();
  }
});

test('an unknown page and an unknown scenario are reported', async ({ lab, page }) => {
  await lab.open('#/<b>raft');
  await expect(lab.titled('Page not found')).toContainText('There is no page at #/');
  await page.goto('./#/learn/nothing');
  await expect(lab.titled('Page not found')).toContainText('There is no page at #/learn/nothing.');
  await page.goto('./#/raft/figure-9');
  await expect(page.getByRole('alert')).toContainText('Raft has no scenario named “figure-9”.');
  await page.goto('./#/tools');
  await expect(lab.titled('Tools')).toBeVisible();
  await expect(page.getByText('Raft has no scenario named')).toHaveCount(0);
});

test('search opens on top of a page by key and by its button, and closing it keeps the page', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#/tools');
  await lab.press('Control+k');
  const field = page.getByRole('dialog').getByRole('combobox');
  await expect(field).toBeFocused();
  await lab.press('Escape');
  await expect(lab.titled('Tools')).toBeVisible();
  await expect(page).toHaveURL(/#\/tools$/);
  await lab.site.getByRole('button', { name: 'Search' }).click();
  await field.fill('Check a history');
  await expect(page.getByRole('option').first()).toContainText('Check a history');
  await lab.press('Enter');
  await expect(page).toHaveURL(/#\/tools\/history$/);
});

test('a run can be opened from the header by keyboard', async ({ lab, page }) => {
  skipUnlessSampled();
  const tabTo = async (name: string): Promise<void> => {
    const link = page.getByRole('link', { name, exact: true }).first();
    for (let i = 0; i < 40 && !(await link.evaluate((element) => element === document.activeElement)); i++)
      await lab.press('Tab');
    await expect(link).toBeFocused();
    await lab.press('Enter');
  };
  await lab.open('#/tools');
  await lab.site.getByRole('link').first().focus();
  await tabTo('Consensus Lab');
  await expect(lab.home).toBeFocused();
  await tabTo('Raft');
  await expect(lab.titled('Raft')).toBeFocused();
  await tabTo('Start');
  await lab.steps();
});

test('a link to the placement lesson shows its question and starts no run', async ({ lab, page }) => {
  await lab.open('#lesson=adding-a-node');
  await expect(page.getByRole('button', { name: /^Ring 20%/ }).first()).toBeVisible();
  await expect(page.getByRole('button', { name: 'Back to the run' })).toHaveCount(0);
});

test('on a page, the header opens tools and subjects, copies the link and keeps settings', async ({ lab, page }) => {
  skipUnlessSampled();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const button = (name: string) => lab.site.getByRole('button', { name });
  const current = lab.site.locator('[aria-current]');
  await lab.open('#/learn');
  await expect(current).toHaveText('Learn');
  const place = await current.boundingBox();
  await button('More').click();
  await page.getByRole('menuitem', { name: 'Check a history' }).click();
  await expect(current).toHaveText('Check a history');
  await button('Copy link').click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/#\/tools\/history$/);
  await expect(lab.root).not.toHaveAttribute('data-host', 'workers');

  await button('Raft').click();
  await expect(current).toHaveText('Raft');
  await expect(page).toHaveTitle('An election and a write · Raft · Consensus Lab');
  await expect(page).toHaveURL(/#s=/);
  expect(await lab.site.getByRole('link', { name: 'Learn' }).boundingBox()).toEqual(place);
  await page.goBack();
  await expect(lab.titled('Check a history')).toBeVisible();
  await lab.fromSettings('menuitemradio', 'Dark');
  await page.reload();
  await expect(lab.root).toHaveAttribute('data-theme', 'dark');
});

test('a presentation has no header', async ({ lab, page }) => {
  await lab.open(`?present${await linkTo({ length: 20 })}`);
  await lab.rests(20);
  await expect(page.locator('main[tabindex]')).toBeVisible();
  await expect(lab.site).toHaveCount(0);
});

test('an address that is typed during the introduction opens', async ({ lab, page }) => {
  skipUnlessSampled();
  for (const [address, title] of [
    ['#learn', 'Learn · Consensus Lab'],
    ['#/zab/leader-crash', /· ZAB · Consensus Lab$/],
  ] as const) {
    await lab.open('?opening');
    await expect(page.getByRole('button', { name: 'Skip the introduction' })).toBeVisible();
    await page.evaluate((hash) => location.assign(hash), address);
    await expect(page).toHaveTitle(title);
  }
});

test('after the introduction the address holds the run, and Back stays on the site', async ({ lab, page }) => {
  await lab.open('?opening');
  await expect.poll(() => lab.seq()).toBeGreaterThan(2);
  await page.getByRole('button', { name: 'Skip the introduction' }).click();
  await expect(page).toHaveURL(/#s=/);
  await page.goBack();
  await lab.steps();
  await expect(lab.site).toBeVisible();
});
