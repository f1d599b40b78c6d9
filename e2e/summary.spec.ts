// Tests the summary of a run, and the table of single failures.
import type { Page } from '@playwright/test';
import { encodeLink } from '#app/share/codec.ts';
import { assemble } from '#app/share/scenario.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { traceUntil } from '#model/trace.ts';
import raft from '#protocols/raft/index.ts';
import { THREE_REGIONS } from '#testing/subjects/sites.ts';
import { findings } from './axe.ts';
import { expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const summaryOf = (page: Page) => page.getByRole('main', { name: 'Summary' });
const headlineOf = (page: Page) => summaryOf(page).getByRole('heading');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function incident(): Promise<string> {
  const settings = { electionTimeout: 1000, heartbeat: 100, followers: 'forward', retryAfter: 1000 };
  const plan = ['0ms fire fra-1 election', '1s request c1 traffic 400ms', '3s crash Frankfurt'];
  const { scenario } = assemble(raft, { ...THREE_REGIONS, settings, plan });
  const length = [...play(raft.protocol, scenario, clockSchedulerUntil(scenario, 7_000), 9_000)].at(-1)!.world.seq;
  const shared = { trace: traceUntil(scenario, [], length), position: length, checksum: null };
  return `#${(await encodeLink(raft, shared)).fragment}`;
}

test('a run’s summary can be copied, saved and reloaded, and a row leads to its moment', async ({ lab, page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await lab.open(await incident());
  await lab.fromMenu('menuitem', 'Summary');
  await expect(headlineOf(page)).toHaveText(/^Writes stopped for 1\.\d s\.$/);
  expect(await findings(lab, 'main')).toEqual([]);
  await button(page, 'Copy as Markdown').click();
  await expect(button(page, 'Copied')).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain(
    '| Frankfurt goes down | none | **Stopped',
  );
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save the picture').click()]);
  expect(download.suggestedFilename()).toBe('raft-summary.png');
  await expect(page).toHaveURL(/open=.*summary/);
  await page.reload();
  await button(page, 'Frankfurt goes down').press('Enter');
  await expect(summaryOf(page)).toHaveCount(0);
  await expect(lab.sentence).toContainText('Frankfurt goes down');
});

test('on a phone, a link opens on the table of failures, and a cell opens its run', async ({ lab, page }) => {
  skipUnlessSampled();
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(`./${await incident()}&open=any-failure`);
  await expect(headlineOf(page)).toHaveText('Survives the loss of any site.', { timeout: 60_000 });
  expect(await findings(lab, 'main')).toEqual([]);
  await button(page, 'Dublin').click();
  const result = page
    .getByRole('row', { name: /^Dublin goes down/ })
    .getByRole('button')
    .first();
  const outage = await result.innerText();
  await result.click();
  await expect(summaryOf(page)).toHaveCount(0);
  await expect(page.getByText(`while the leader is in Dublin. Writes stop for ${outage}.`)).toBeVisible();
  await expect(page).not.toHaveURL(/any-failure/);
  await page.goBack();
  await expect(headlineOf(page)).toHaveText('Survives the loss of any site.');
  await page.keyboard.press('Escape');
  await expect(summaryOf(page)).toHaveCount(0);
});
