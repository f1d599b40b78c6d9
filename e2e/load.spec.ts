// Tests the load test page, and opening one of its seconds as a run.
import { readFileSync } from 'node:fs';
import { decodeLoadTest, encodeLoadTest } from '#app/tool-pages/load/load-link.ts';
import type { RunSpec } from '#app/tool-pages/load/load-test.ts';
import balancer from '#protocols/balancer/index.ts';
import { reportOf, smallLoadTest } from '#testing/app/load-tests.ts';
import { findingsLightAndDark } from './axe.ts';
import { elsewhere, expect, test } from './lab.ts';
import { button, clickChart, expectMeasured, field, region, slider } from './measured-page.ts';
import { skipUnlessSampled } from './sampled.ts';

const plugins = [{ name: 'balancer', load: async () => balancer }];
const spec = smallLoadTest({ settings: { serviceDistribution: 'exponential' } });
const addressOf = async (run: RunSpec): Promise<string> => `#/load?${await encodeLoadTest(balancer, run)}`;

test('a link gives the same numbers as in Node, and they can be exported', async ({ lab, page }) => {
  const report = reportOf(spec);
  await lab.open(await addressOf(spec));
  await expectMeasured(page, report.checksum);
  await button(page, 'Figures').click();
  await expect(region(page, 'Figures')).toContainText(`p99${report.latency!.p99} ms`);
  const exported = async (name: RegExp): Promise<string> => {
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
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
  await expectMeasured(page);
  await clickChart(page, 2_650 / 4_000);
  await button(page, 'Open this second').click();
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
    await expectMeasured(other.page, reportOf(spec).checksum);
  });
  await button(page, 'Back to the charts').click();
  await slider(page).press('End');
  await expect(slider(page)).toHaveAttribute('aria-valuetext', /^4 s\. Requests per second: Successful \d+/);
  await slider(page).press('Enter');
  await expect(bar).toContainText('3–4 s');
  await button(page, 'Previous second').click();
  await expect(bar).toContainText('2–3 s');
});

test('a long run can be stopped, and too much load is refused without losing the input', async ({ lab, page }) => {
  await lab.open(await addressOf({ ...spec, duration: 3_000_000 }));
  await expect(page.getByRole('progressbar')).not.toHaveAttribute('value', '0');
  await button(page, 'Stop').click();
  await expect(region(page, 'Conclusion')).toContainText(/stopped early, at [\d.]+ s\./);
  await field(page, 'Request rate').fill('50000');
  await field(page, 'Request rate').press('Enter');
  await expect(page.getByRole('alert')).toContainText('10000');
  await expect(field(page, 'Request rate')).toHaveValue('50000');
  await expectMeasured(page);
});

test('a pasted file runs with a fault that was added by clicking, and the address keeps both', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await lab.open(await addressOf(smallLoadTest({ plan: [] })));
  await button(page, 'Compare').click();
  await button(page, 'Pin').click();
  await button(page, 'Paste an nginx or HAProxy file').click();
  await page
    .getByRole('textbox', { name: 'nginx or HAProxy configuration' })
    .fill('upstream app { server 10.0.0.1 weight=3; server 10.0.0.2; }');
  await button(page, 'Put this pool under load').click();
  await button(page, 'Figures').click();
  await expect(page.getByRole('region', { name: 'Servers' }).getByRole('row')).toHaveText([/Share/, /75%/, /25%/]);
  await button(page, 'Schedule a fault').click();
  await page.getByRole('combobox', { name: 'Fault' }).selectOption('Crash');
  await page.getByRole('textbox', { name: /^Start of the fault/ }).fill('1');
  await button(page, 'Add').click();
  await expect(page.getByRole('list', { name: 'Events on the time axis' })).toContainText('Crash s1');
  await expect(page).toHaveURL(/#\/load\?file=own$/);
  const draft = () => page.evaluate(() => sessionStorage.getItem('consensus-lab.draft.test of a file')!);
  const kept = async () => decodeLoadTest(plugins, JSON.parse(await draft()));
  await expect.poll(kept).toMatchObject({ setup: { plan: '1s crash s1\n6s restart s1' } });
  const measured = (await page.locator('[data-checksum]').getAttribute('data-checksum'))!;
  await page.reload();
  await expectMeasured(page, measured);
  await button(page, 'Compare').click();
  await expect(page.getByRole('radio')).toHaveCount(2);
});
