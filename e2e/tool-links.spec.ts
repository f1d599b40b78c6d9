// Tests that a tool page's form, address and copied link describe what is on screen.
import type { Page } from '@playwright/test';
import { encodeLoadTest } from '#app/tool-pages/load/load-link.ts';
import balancer from '#protocols/balancer/index.ts';
import { smallLoadTest } from '#testing/app/load-tests.ts';
import { elsewhere, expect, test } from './lab.ts';
import { button, expectMeasured, region } from './measured-page.ts';

const notice = (page: Page) => page.locator('[data-part=copy-notice]');

/** Returns the fragment of the link that Copy link copies. */
async function copyLink(page: Page): Promise<string> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await button(page, 'Copy link').click();
  await expect(page.locator('[data-copied=true]')).toBeVisible();
  return new URL(await page.evaluate(() => navigator.clipboard.readText())).hash;
}

test('a load test’s link opens the selected run, and its form names its own run', async ({ lab, page, browser }) => {
  const variants = [{ name: 'A', changes: { settings: { rate: 10 } } }];
  await lab.open(`#/load?${await encodeLoadTest(balancer, smallLoadTest(), { variants })}`);
  await page.getByRole('button', { name: /1 of 2/ }).click();
  await page.getByRole('menuitemradio', { name: 'Pinned A' }).click();
  await expect(page).toHaveURL(/&run=A$/);
  await expect(page.locator('[data-part=other-run]')).toContainText('describes “Current settings”');
  await expectMeasured(page);
  const checksum = (await region(page, 'Charts').getAttribute('data-checksum'))!;
  const link = await copyLink(page);
  await elsewhere(browser, async (other) => {
    await other.open(link);
    await expectMeasured(other.page, checksum);
    await button(other.page, 'Show the form’s run').click();
    await expect(other.page).not.toHaveURL(/run=/);
  });

  await button(page, 'Paste an nginx or HAProxy file').click();
  await page
    .getByRole('textbox', { name: 'nginx or HAProxy configuration' })
    .fill('upstream app { server 10.0.0.1; } server { location / { limit_req zone=one; proxy_pass http://app; } }');
  await button(page, 'Put this pool under load').click();
  await copyLink(page);
  await expect(notice(page)).toContainText('some directives are not modelled');
});

test('the search form survives a reload, and its link repeats a clean search', async ({ lab, page, browser }) => {
  await lab.open('#/tools/violations');
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption('store');
  await page.getByLabel('Servers').fill('2');
  await page.getByLabel('Servers').blur();
  await expect(page.getByLabel('Servers')).toHaveValue('4');

  await page.getByRole('combobox', { name: 'Protocol' }).selectOption('raft');
  await page.getByLabel('Servers').fill('1');
  await page.getByLabel('Commands').fill('put x 7');
  await button(page, 'Search').last().click();
  const headline = (of: Page) => of.locator('[data-part=headline]');
  await expect(headline(page)).toContainText(/Search complete.*With 1 server/);
  const link = await copyLink(page);
  await elsewhere(browser, async (other) => {
    await other.open(link);
    await expect(headline(other.page)).toContainText(/Search complete.*With 1 server/);
    await expect(other.page.getByLabel('Commands')).toHaveValue('put x 7');
    await other.open(link.replace(/.{9}&start=1/, ''));
    await expect(other.page.getByRole('alert')).toContainText('This link could not be opened');
  });
  await expect(page).toHaveURL(({ hash }) => `${hash}&start=1` === link);
  await page.reload();
  await expect(page.getByLabel('Commands')).toHaveValue('put x 7');
});

test('a comparison’s pair is in its link, and is still chosen after playing it', async ({ lab, page }) => {
  await lab.open('#/tools/locks?first=redis-lock&second=missing');
  await expect(page.getByRole('alert')).toContainText('“missing”');
  const second = page.getByRole('combobox', { name: /^with/ });
  await second.selectOption('row-lock');
  await expect(page.getByRole('alert')).toHaveCount(0);
  expect(await copyLink(page)).toBe('#/tools/locks?first=redis-lock&second=row-lock');
  await page.getByRole('rowheader').getByRole('button').first().click();
  await expect(page).toHaveURL(/&b=/);
  await page.goBack();
  await expect(second).toHaveValue('row-lock');
});

test('the pipeline says that its link lacks the user’s text', async ({ lab, page }) => {
  await lab.open('#/tools/pipeline');
  await page.getByRole('textbox').press('x');
  await copyLink(page);
  await expect(notice(page)).toContainText('does not contain your own files or text');
});

test('Back returns to the rules with their filter', async ({ lab, page }) => {
  await lab.open('#/tools/safeguards/raft');
  const filter = page.getByRole('main').getByRole('searchbox');
  await filter.fill('vote');
  await page
    .getByRole('main')
    .getByRole('button', { name: /^Find violations/ })
    .first()
    .click();
  await expect(page).toHaveURL(/#\/tools\/violations/);
  await page.goBack();
  await expect(filter).toHaveValue('vote');
});

test('the address of a search of own code says that the code is missing', async ({ lab, page }) => {
  await lab.open('#/tools/violations?own');
  await expect(page.getByText('This address is for a search of your own protocol')).toBeVisible();
});
