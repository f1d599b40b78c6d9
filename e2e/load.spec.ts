// Tests the load test page, and opening one of its seconds as a run.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { decodeLoadTest, encodeLoadTest } from '#app/tool-pages/load/load-link.ts';
import type { RunSpec } from '#app/tool-pages/load/load-test.ts';
import balancer from '#protocols/balancer/index.ts';
import { reportOf, smallLoadTest } from '#testing/load-tests.ts';
import { findingsLightAndDark } from './axe.ts';
import { elsewhere, expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const plugins = [{ name: 'balancer', load: async () => balancer }];
const spec = smallLoadTest({ settings: { serviceDistribution: 'exponential' } });
const addressOf = async (run: RunSpec): Promise<string> => `#/load?${await encodeLoadTest(balancer, run)}`;
const checksum = (page: Page): Locator => page.locator('[data-checksum]');
const charts = (page: Page): Locator => page.getByRole('slider', { name: 'Time in the charts' });
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const field = (page: Page, name: string): Locator => page.getByRole('textbox', { name, exact: true });

test('a link gives the same numbers as in Node, and they can be exported', async ({ lab, page }) => {
  const report = reportOf(spec);
  await lab.open(await addressOf(spec));
  await expect(checksum(page)).toHaveText(report.checksum);
  await expect(page.getByRole('region', { name: 'Summary' })).toContainText(`p99${report.latency!.p99} ms`);
  const exported = async (name: RegExp): Promise<string> => {
    await button(page, 'Export').click();
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('menuitem', { name }).click()]);
    return readFileSync(await file.path(), 'utf8');
  };
  const [head, ...rows] = (await exported(/^Time series/))
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(','));
  expect(rows).toHaveLength(40);
  expect(rows.reduce((sum, row) => sum + Number(row[head!.indexOf('ok')]), 0)).toBe(report.ok);
  expect(JSON.parse(await exported(/JSON/))).toMatchObject({ ok: report.ok, checksum: report.checksum });
  expect(await findingsLightAndDark(lab, '[data-page]')).toEqual([]);
});

test('a spike opens as a run, whose link works elsewhere, and Back shows the same charts', async ({
  lab,
  page,
  browser,
}) => {
  skipUnlessSampled();
  await lab.open(await addressOf(spec));
  await expect(checksum(page)).toBeVisible();
  const { width } = (await charts(page).boundingBox())!;
  await charts(page).click({ position: { x: width * (2_650 / 4_000), y: 100 } });
  const bar = page.getByRole('region', { name: 'Load test' });
  await expect(bar).toContainText('Load test, 2–3 s.');
  await expect(page).toHaveURL(/#s=.*&from=2000&for=4000&open=/);
  await expect(lab.root).not.toHaveAttribute('data-seq', '0');
  const seq = await lab.seq();
  await lab.press('.');
  await lab.rests(seq + 1);
  await elsewhere(browser, async (other) => {
    await other.open(new URL(page.url()).hash);
    await expect(other.page.getByRole('region', { name: 'Load test' })).toContainText('2–3 s');
    await expect(other.page.getByRole('alert')).toHaveCount(0);
    await button(other.page, 'Back to the charts').click();
    await expect(checksum(other.page)).toHaveText(reportOf(spec).checksum);
  });
  await button(page, 'Back to the charts').click();
  await charts(page).press('End');
  await expect(charts(page)).toHaveAttribute('aria-valuetext', /^3\.9 s\. Requests per second: Offered \d+/);
  await charts(page).press('Enter');
  await expect(bar).toContainText('3–4 s');
  await button(page, 'Previous second').click();
  await expect(bar).toContainText('2–3 s');
});

test('a long run can be stopped, and too much load is refused without losing the input', async ({ lab, page }) => {
  await lab.open(await addressOf({ ...spec, duration: 3_000_000 }));
  await expect(page.getByRole('progressbar')).not.toHaveAttribute('value', '0');
  await button(page, 'Stop').click();
  await expect(page.getByRole('region', { name: 'Summary' })).toContainText(/Stopped at [\d.]+ s\./);
  await field(page, 'Request rate').fill('50000');
  await field(page, 'Request rate').press('Enter');
  await expect(page.getByRole('alert')).toContainText('10000');
  await expect(field(page, 'Request rate')).toHaveValue('50000');
  await expect(checksum(page)).toBeVisible();
});

test('a pasted file runs with a fault that was added by clicking, and the address keeps both', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await lab.open(await addressOf(smallLoadTest({ plan: [] })));
  await button(page, 'Pin').click();
  await button(page, 'Paste an nginx or HAProxy file').click();
  await page
    .getByRole('textbox', { name: 'nginx or HAProxy configuration' })
    .fill('upstream app { server 10.0.0.1 weight=3; server 10.0.0.2; }');
  await button(page, 'Put this pool under load').click();
  await expect(page.getByRole('region', { name: 'Servers' }).getByRole('row')).toHaveText([/Share/, /75 %/, /25 %/]);
  await page.getByRole('combobox', { name: 'Fault' }).selectOption('Crash');
  await page.getByRole('textbox', { name: /^Start of the fault/ }).fill('1');
  await button(page, 'Add').click();
  await expect(page.getByRole('list', { name: 'Events on the time axis' })).toContainText('Crash s1');
  const linked = () => decodeLoadTest(plugins, page.url().replace(/^.*\?/, ''));
  await expect.poll(linked).toMatchObject({ setup: { plan: '1s crash s1\n6s restart s1' } });
  const measured = (await checksum(page).textContent())!;
  await page.reload();
  await expect(checksum(page)).toHaveText(measured);
  await expect(page.getByRole('radio')).toHaveCount(2);
});
