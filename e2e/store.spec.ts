// Tests the store's page. `src/app/tool-pages/load/store-page.test.ts` tests its state in more detail.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { writeFile } from '#app/share/file.ts';
import { decodeLoadTest, encodeLoadTest } from '#app/tool-pages/load/load-link.ts';
import { specsOf, type LoadTest, type RunSpec } from '#app/tool-pages/load/load-test.ts';
import { traceUntil } from '#model/trace.ts';
import store from '#protocols/store/index.ts';
import { reportOf, smallStoreTest } from '#testing/app/load-tests.ts';
import { findingsLightAndDark } from './axe.ts';
import { expect, test } from './lab.ts';
import { button, clickChart, expectMeasured, field, region, slider } from './measured-page.ts';
import { skipUnlessSampled } from './sampled.ts';

const spec = smallStoreTest();
const addressOf = async (run: RunSpec, page = 'store'): Promise<string> =>
  `#/${page}?${await encodeLoadTest(store, run)}`;
const select = (page: Page, name: string): Locator => page.getByRole('combobox', { name, exact: true });

test.beforeEach(({ page }) => page.setViewportSize({ width: 1440, height: 900 }));

test('a link gives the same checksum as Node, and a spike names its cause and opens', async ({ lab, page }) => {
  await lab.open(await addressOf(spec, 'load'));
  await expect(page).toHaveURL(/#\/store\?/);
  await expectMeasured(page, reportOf(spec).checksum);
  await clickChart(page, 2_150 / 5_000);
  await expect(region(page, 'What happened')).toContainText(/^2–3 s.* p99 rose to .*Crash s1. .*s1. takes over/);
  await expect(button(page, /^monitor/)).toHaveAccessibleName(/Thinks s1. is the leader, but it is down/);
  expect(await findingsLightAndDark(lab, '[data-page]')).toEqual([]);
  await button(page, 'Open this second').click();
  await expect(region(page, 'Load test')).toContainText(/3 s\. The slowest request .*was c1\.\d+/);
  await page.getByRole('button', { name: /as a table/i }).click();
  const events = page.getByRole('table').last();
  await expect(events).toContainText(/Response from lb1 to c1/);
  await events.hover();
  await page.mouse.wheel(0, -2_000);
  await expect(events).toContainText(/crash s1/);
  await expect(events).not.toContainText(/s2[abc]/);
  expect(Number(await events.getAttribute('aria-rowcount'))).toBeLessThan(60);
  await button(page, 'Back to the charts').click();
  await expect(button(page, /^s1., down/)).toBeVisible();
});

test('a node is crashed with the keyboard, and the address replays the run', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open(await addressOf(smallStoreTest({ plan: [] })));
  await expectMeasured(page);
  await slider(page).fill('1500');
  await button(page, /^s2., the leader/).press('Enter');
  await expect(page.getByRole('menuitem', { name: /^Crash s2/ })).toBeFocused();
  expect(await findingsLightAndDark(lab, '[role=menu]')).toEqual([]);
  await lab.press('Enter');
  await expect(button(page, /^s2., down/)).toBeFocused();
  const sources = [{ name: 'store', load: async () => store }];
  const linked = async () => (await decodeLoadTest(sources, page.url().replace(/^.*\?/, ''))) as LoadTest;
  await expect.poll(async () => (await linked()).setup.plan).toBe('1.5s crash leader:s2');
  const [run] = specsOf(await linked()) as readonly RunSpec[];
  await expectMeasured(page, reportOf(run!).checksum);
});

test('an impossible design is refused, and a risky one leads to a run with wrong answers', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open(await addressOf(spec));
  await button(page, 'All settings').click();
  await select(page, 'Locks').selectOption('fenced');
  await expect(page.getByRole('alert')).toContainText('set “Workload: YCSB F');
  await expect(select(page, 'Locks')).toHaveValue('fenced');
  await select(page, 'Locks').selectOption('none');
  await select(page, 'Replication').selectOption('primary-async');
  await button(page, 'Show me').first().click();
  await expect(page).toHaveURL(/experiment=async-failover$/);
  await button(page, 'Figures').click();
  const open = page.getByRole('list', { name: 'Lost writes' }).getByRole('button').first();
  const second = Number(/\d+/.exec((await open.textContent())!)![0]);
  const write = /c1\.\d+/.exec((await open.locator('..').textContent())!)![0];
  await open.click();
  await expect(region(page, 'Load test')).toContainText(new RegExp(`–${second + 1} s.* Write ${write} .*acknowledged`));
  await expect(select(page, 'Show only one shard or one request').locator(':checked')).toHaveText(write);
  await button(page, 'Back to the charts').click();
  await button(page, 'Back to your design').click();
  await expect(page.getByRole('textbox', { name: 'Shards', exact: true })).toHaveValue('2');
  await expect(select(page, 'Replication')).toHaveValue('primary-async');
});

test('a check runs, opens, and loses its result when the design changes', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open(await addressOf(spec));
  await button(page, 'Checklist').click();
  const line = region(page, 'Checklist').getByRole('listitem').first();
  await line.getByRole('button', { name: /^Run:/ }).click();
  await expect(line.getByRole('img')).toHaveAccessibleName('Passed');
  await line.getByRole('button', { name: 'Open the run' }).click();
  await button(page, 'Back to your design').click();
  await expect(line.getByRole('img')).toHaveAccessibleName('Passed');
  await button(page, 'Compare').click();
  await button(page, 'Pin').click();
  await button(page, 'Close').click();
  await select(page, 'Replication').selectOption('zab');
  await button(page, 'Checklist').click();
  await expect(line.getByRole('img')).toHaveAccessibleName('Not run yet');
  await button(page, 'Compare').click();
  await expect(page.getByRole('table', { name: 'Runs side by side' })).toContainText('Pinned A Replication: Raft');
  await expect(region(page, 'Conclusion')).toContainText('Current settings 1 of 2');
});

test('a click takes a zone down and brings it back, here and in an opened second', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open(await addressOf(smallStoreTest({ plan: [] })));
  await button(page, 'All settings').click();
  await select(page, 'Placement').selectOption('Three zones');
  await expectMeasured(page);
  const time = slider(page);
  const down = page.getByRole('button', { name: /down, in zone z2$/ });
  await time.fill('1000');
  await button(page, 'Crash zone z2').click();
  await expect(down).toHaveCount(3);
  await expectMeasured(page);
  await time.fill('1900');
  await expect(page.getByRole('list', { name: 'Events on the time axis' })).toContainText('Crash zone z2');
  expect(await findingsLightAndDark(lab, '[data-page]')).toEqual([]);
  await button(page, 'Open this second').click();
  await expect(region(page, 'Load test')).toContainText('The slowest request');
  await button(page, 'Crash zone z1').press('Enter');
  await button(page, 'Restart zone z1').click();
  await button(page, 'Crash zone z1').waitFor();
  await button(page, 'Back to the charts').click();
  await button(page, 'Restart zone z2').click();
  await expect(down).toHaveCount(0);
});

test('the chart’s menu shows the parts of the latency, which add up, also with 12 shards', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1100, height: 700 });
  await lab.open(await addressOf({ ...smallStoreTest({ settings: { shards: 12 } }), duration: 3_000 }));
  await expectMeasured(page);
  await button(page, 'Requests per second').click();
  await page.getByRole('menuitemradio', { name: /^Where the time goes/ }).click();
  await button(page, 'Figures').click();
  const parts = page.locator('[data-chart=stack]');
  const means = await parts.locator('figcaption b').allTextContents();
  const mean = await region(page, 'Figures').locator('dd strong').nth(2).textContent();
  expect(means.reduce((sum, text) => sum + Number.parseFloat(text), 0)).toBeCloseTo(Number.parseFloat(mean!), 0);
  await button(page, 'Compare').click();
  await select(page, 'Compare with').selectOption({ index: 1 });
  await expect(parts).toHaveCount(2);
  await button(page, /^Where the time goes/).click();
  await page.getByRole('menuitemradio', { name: 'Successful per second' }).click();
  await expect(region(page, 'Charts')).toBeInViewport({ ratio: 1 });
});

test('a fault that is scheduled for a role says when it has no effect', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open(await addressOf(smallStoreTest({ plan: [], settings: { replication: 'zab' } })));
  await button(page, 'Schedule a fault').click();
  await expect(region(page, 'Schedule a fault')).toBeFocused();
  await select(page, 'Fault').selectOption('Slow down 10×');
  await select(page, 'Server').selectOption('a follower of s1');
  await page.getByRole('textbox', { name: /^Start of the fault/ }).fill('2');
  await button(page, 'Add').click();
  await expect(region(page, 'Faults')).toContainText('Slow down a follower of s1 10×');
  await expect(region(page, 'Conclusion')).toContainText(/no effect/);
  await button(page, 'Undo').click();
  await expect(region(page, 'Faults').getByRole('listitem')).toHaveCount(0);
});

test('an outage leads the page, is shaded and is where the run opens, also on a phone', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#/store');
  await field(page, 'Copies').fill('2');
  await lab.press('Enter');
  await expectMeasured(page);
  const headline = region(page, 'Conclusion').getByRole('status');
  await expect(headline).toHaveText('Shard s1 was down for 6.2 s, because 1 of 2 copies is not a majority.');
  // These are the steps with which the manual's page opens.
  expect(readFileSync('docs/store.md', 'utf8')).toContain(
    `"${await headline.textContent()}"`.replaceAll('\u00A0', ' '),
  );
  await expect(page.locator('[data-band]')).toHaveText(['s1 down for 6.2 s']);
  await expect(slider(page)).toHaveAttribute('aria-valuetext', /^12 s\. Requests per second/);
  await expect(region(page, 'Live picture')).toContainText('no majority');
  await expect(region(page, 'What happened')).toContainText('718 requests were waiting. 242 succeeded');
  await page.setViewportSize({ width: 390, height: 664 });
  for (const part of [headline, region(page, 'Charts'), button(page, 'Open this second')])
    await expect(part).toBeInViewport({ ratio: 1 });
  for (const [name, shown] of Object.entries({ Design: 'Design', Fault: 'Schedule a fault', Details: 'Figures' })) {
    await button(page, name).click();
    await expect(region(page, shown)).toBeInViewport();
    await expect(region(page, 'Charts')).toHaveCount(0);
    expect(await page.locator('[data-page]').evaluate((main) => main.scrollWidth)).toBe(390);
  }
});

test('a file from store --save opens with its duration and warm-up', async ({ lab, page }) => {
  const { scenario, duration, warmUp } = spec;
  const saved = { trace: traceUntil(scenario, [], 0), position: 0, checksum: null, measure: { duration, warmUp } };
  await lab.openAt(10);
  await lab.drop('store.json', writeFile(store, saved));
  await expect(page).toHaveURL(new RegExp(`#/store\\?for=${duration}&warmUp=${warmUp}&`));
  await expectMeasured(page, reportOf(spec).checksum);
});
