// Tests the store's page. `src/app/load/store-page.test.ts` tests its state in more detail.
import type { Locator, Page } from '@playwright/test';
import { decodeLoadTest, encodeLoadTest } from '#app/load/load-link.ts';
import { specsOf, type LoadTest, type RunSpec } from '#app/load/load-test.ts';
import store from '#protocols/store/index.ts';
import { reportOf, smallStoreTest } from '#testing/load-tests.ts';
import { findingsLightAndDark } from './axe.ts';
import { expect, test } from './lab.ts';

const spec = smallStoreTest();
const addressOf = async (run: RunSpec, page = 'store'): Promise<string> =>
  `#/${page}?${await encodeLoadTest(store, run)}`;
const checksum = (page: Page): Locator => page.locator('[data-checksum]');
const region = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true });
const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true });
const select = (page: Page, name: string): Locator => page.getByRole('combobox', { name, exact: true });

test.beforeEach(({ page }) => page.setViewportSize({ width: 1440, height: 900 }));

test('a link gives the same checksum as Node, and a spike names its cause and opens', async ({ lab, page }) => {
  await lab.open(await addressOf(spec, 'load'));
  await expect(page).toHaveURL(/#\/store\?/);
  await expect(checksum(page)).toHaveText(reportOf(spec).checksum);
  await expect(region(page, 'Bottleneck')).not.toContainText('when the run has ended');
  const charts = page.getByRole('slider', { name: 'Time in the charts' });
  await charts.click({ position: { x: (await charts.boundingBox())!.width * (2_150 / 5_000), y: 100 } });
  await expect(region(page, 'What happened')).toContainText(/^2–3 s p99 rose to .*Crash s1. .*s1. takes over/);
  await expect(button(page, /^monitor/)).toContainText(/Thinks s1. is the leader, but it is down/);
  expect(await findingsLightAndDark(lab, '[data-page]')).toEqual([]);
  await button(page, 'Open this second').click();
  await expect(region(page, 'Load test')).toContainText('2–3 s');
  await button(page, 'Follow the slowest request').click();
  await page.getByRole('button', { name: /as a table/i }).click();
  const events = page.getByRole('table').last();
  await expect(events).toContainText(/crash s1/);
  await expect(events).not.toContainText(/s2[abc]/);
  expect(Number(await events.getAttribute('aria-rowcount'))).toBeLessThan(60);
  await button(page, 'Back to the charts').click();
  await expect(button(page, /^s1., down/)).toBeVisible();
});

test('a node is crashed with the keyboard, and the address replays the run', async ({ lab, page }) => {
  await lab.open(await addressOf(smallStoreTest({ plan: [] })));
  await expect(checksum(page)).toBeAttached();
  await page.getByRole('slider', { name: 'Time in the picture' }).fill('1500');
  await button(page, /^s2., the leader/).press('Enter');
  await expect(page.getByRole('menuitem', { name: /^Crash s2/ })).toBeFocused();
  expect(await findingsLightAndDark(lab, '[role=menu]')).toEqual([]);
  await lab.press('Enter');
  await expect(button(page, /^s2., down/)).toBeFocused();
  const sources = [{ name: 'store', load: async () => store }];
  const linked = async () => (await decodeLoadTest(sources, page.url().replace(/^.*\?/, ''))) as LoadTest;
  await expect.poll(async () => (await linked()).setup.plan).toBe('1.5s crash leader:s2');
  const [run] = specsOf(await linked()) as readonly RunSpec[];
  await expect(checksum(page)).toHaveText(reportOf(run!).checksum);
});

test('an impossible design is refused, and a risky one leads to a run with wrong answers', async ({ lab, page }) => {
  await lab.open(await addressOf(spec));
  await select(page, 'Locks').selectOption('fenced');
  await expect(page.getByRole('alert')).toContainText('ycsb-f');
  await expect(select(page, 'Locks')).toHaveValue('fenced');
  await select(page, 'Locks').selectOption('none');
  await select(page, 'Replication').selectOption('primary-async');
  await button(page, 'Show me').first().click();
  await expect(page).toHaveURL(/experiment=async-failover$/);
  await page.getByText(/^List the [\d,]+ wrong answers$/).click();
  await page.getByRole('button', { name: /^Lost writes/ }).click();
  const open = page.getByRole('list', { name: 'Lost writes' }).getByRole('button').first();
  const second = Number(/\d+/.exec((await open.textContent())!)![0]);
  await open.click();
  await expect(region(page, 'Load test')).toContainText(`${second}–${second + 1} s`);
  await expect(region(page, 'Load test')).toContainText(/Write c1\.\d+ .*acknowledged/);
  await button(page, 'Back to the charts').click();
  await button(page, 'Back to your design').click();
  await expect(page.getByRole('textbox', { name: 'Shards', exact: true })).toHaveValue('2');
  await expect(select(page, 'Replication')).toHaveValue('primary-async');
});

test('a check runs, opens, and loses its result when the design changes', async ({ lab, page }) => {
  await lab.open(await addressOf(spec));
  const line = region(page, 'Checklist').getByRole('listitem').first();
  await line.getByRole('button', { name: /^Run:/ }).click();
  await expect(line.getByRole('img')).toHaveAccessibleName('Passed');
  await line.getByRole('button', { name: 'Open the run' }).click();
  await button(page, 'Back to your design').click();
  await expect(line.getByRole('img')).toHaveAccessibleName('Passed');
  await button(page, 'Pin').click();
  await select(page, 'Replication').selectOption('zab');
  await expect(line.getByRole('img')).toHaveAccessibleName('Not run yet');
  await expect(page.getByRole('table', { name: 'Runs side by side' })).toContainText('Pinned A Replication: Raft');
  await expect(region(page, 'Summary')).toContainText('Current settings:');
});

test('a phone shows the page in four tabs', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await lab.open(await addressOf(spec));
  const parts = { Live: 'Live picture', Charts: 'Charts', Design: 'Settings', Checks: 'Checklist' };
  for (const [tab, shown] of Object.entries(parts)) {
    await button(page, tab).click();
    for (const name of Object.values(parts)) await expect(region(page, name)).toHaveCount(name === shown ? 1 : 0);
    expect(await page.locator('[data-page]').evaluate((main) => main.scrollWidth)).toBe(390);
  }
});
