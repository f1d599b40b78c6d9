// Tests the page with real processes. The tests send all requests and hold the key messages, so timing does not matter.
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import { attachProcess, type AttachProcess } from '#testing/attach/attach-process.ts';
import { findings } from './axe.ts';
import { fileChooser } from './file-chooser.ts';
import { elsewhere, expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test.setTimeout(120_000);

let attached: AttachProcess;
test.beforeEach(async () => {
  attached = await attachProcess(['--rate', '0', '--latency', '1', '--timeout', '600s', '--settle', '0s']);
});
test.afterEach(async ({ page }) => {
  await page.close();
  await attached.end();
});

const bar = (page: Page) => page.getByRole('region', { name: 'Attached programs' });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const state = (page: Page) => bar(page).getByRole('status').first();
/** The card of c1, once its broadcast has been acknowledged. */
const answered = (page: Page, value: number) =>
  page.getByRole('button', { name: /\bclient c1, .*idle/ }).filter({ hasText: `broadcast ${value}` });

/** Disables prefetching, which takes seconds. */
const withoutCaching = (page: Page) => page.route('**/parts', (route) => route.fulfill({ json: [] }));

/** Opens the page and waits until its layout is stable. */
async function open(page: Page): Promise<void> {
  await page.goto(attached.address);
  await expect(state(page)).toHaveText('Live');
  await expect(page.getByRole('group', { name: 'Standard error of n0' })).toContainText('<b>listening</b>');
}

/** Sends a broadcast from the client's menu. The dialog suggests the next value. */
async function broadcast(page: Page, value: number): Promise<void> {
  await page.getByRole('button', { name: /\bclient c1/ }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^n0/ }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Send' }).click();
  await expect(answered(page, value)).toBeVisible();
}

/** Only the columns in view have arrows, and the number of rounds depends on timing, so this visits every column. */
async function listArrows(timeline: Locator, name: RegExp): Promise<readonly string[]> {
  const names = new Set<string>();
  for (const title of await timeline.getByRole('button', { name: /^Round / }).all()) {
    await title.press('Shift'); // A title scrolls into view if the keyboard reaches it.
    const arrows = timeline.getByRole('button', { name });
    for (const label of await arrows.allTextContents()) names.add(label);
  }
  return [...names].sort();
}

test('Heal ends a hold on all messages of a type', async ({ lab, page }) => {
  skipUnlessSampled();
  await open(page);
  await page.getByRole('button', { name: 'link between n0 and n2' }).press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Hold all messages on it' }).click();
  await broadcast(page, 1);
  const held = page.getByRole('button', { name: 'message tell from n0 to n2, held' });
  await held.first().press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Hold all of this type on this link' }).click();
  const active = page.getByRole('group', { name: 'Active faults' });
  await expect(active).toBeVisible();
  await lab.faults.getByRole('button', { name: 'Heal', exact: true }).click();
  await expect(active).toHaveCount(0);
  await expect(held).toHaveCount(0);
});

test('delaying one message with the mouse loses a value, and the saved run opens without the programs', async ({
  lab,
  page,
  browser,
}) => {
  await open(page);
  await page.getByRole('button', { name: 'link between n0 and n2' }).press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Hold all messages on it' }).click();
  await broadcast(page, 1);
  await broadcast(page, 2);
  const held = page.getByRole('button', { name: 'message tell from n0 to n2, held' });
  await held.and(page.locator('[aria-description^="tell 2 2"]')).locator('circle').first().click({ force: true });
  await expect(state(page)).toHaveText('Stopped');
  await lab.selected.getByRole('button', { name: 'Deliver now' }).click();
  await expect(held).toHaveCount(1);
  await button(page, 'Finish').click();
  await expect(lab.sentence).toContainText('“Nothing is lost” is violated');
  await lab.openTab('Timeline', 'as it opens');
  await expect(button(page, 'By time')).toHaveAttribute('aria-pressed', 'true');
  await button(page, 'By round').click();
  await expect(button(page, 'Round 1: Hold')).toBeAttached();
  expect(await listArrows(lab.timeline, /^tell from n0 to n2/)).toEqual([
    'tell from n0 to n2, tell 1 1',
    'tell from n0 to n2, tell 2 2',
  ]);
  await button(page, 'By time').click();
  const card = page.locator('[data-part=why]');
  await expect(card).toContainText('Violated: Nothing is lost');
  await expect(card).toContainText(/n0>n2#\d+.*overtaken by n0>n2#\d+/);
  await expect(state(page)).toHaveText('Failed');
  expect(await findings(lab)).toEqual([]);

  await page.locator('html[data-cached]').waitFor({ state: 'attached' });
  await attached.end();
  await expect(bar(page)).toContainText('The lab has exited');
  await lab.openShare();
  const link = page.getByRole('dialog').getByRole('textbox').first();
  await expect(link).toHaveValue(/^http:\/\/127\.0\.0\.1:4173\/#s=/);
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save the run').click()]);
  const buffer = await readFile(await download.path());

  await elsewhere(browser, async (other) => {
    const asked: string[] = [];
    other.page.on('request', (request) => asked.push(request.url()));
    await other.openAt(5);
    const chooser = await fileChooser(other.page, () => other.press('Control+o'));
    await chooser.setFiles({ name: 'run.lab.json', mimeType: 'application/json', buffer });
    await expect(other.page.locator('[data-part=why]')).toContainText('Violated: Nothing is lost');
    await expect(bar(other.page)).toContainText('consensus-lab attach --rerun FILE');
    await expect(other.page.getByRole('alert')).toHaveCount(0);
    expect(asked.filter((url) => /stream|live-page/.test(url))).toEqual([]);
  });
});

test('two pages show the same run, a reload keeps the position, and acting in the past reruns it', async ({
  lab,
  page,
  browser,
}) => {
  skipUnlessSampled();
  await withoutCaching(page);
  await open(page);
  await broadcast(page, 1);
  await elsewhere(browser, async (other) => {
    await withoutCaching(other.page);
    await open(other.page);
    await other.openTab('Timeline');
    await other.controls.getByRole('button', { name: 'Pause' }).click();
    await expect(state(page)).toHaveText('Stopped');
    await page.keyboard.press('Home');
    await lab.rests(0);
    await lab.openTab('Timeline');
    // All ten nodes start before anything else happens.
    for (let seq = 1; seq <= 10; seq++) await button(page, 'Next event').click();
    await lab.rests(10);
    await page.reload();
    await lab.rests(10);
    await expect(state(page)).toHaveText('In the past');

    await expect(page.getByRole('separator').first()).toBeVisible();
    await lab.node('n1').click({ button: 'right' });
    await page.getByRole('menuitem', { name: /^Crash/ }).click();
    await button(page, 'Rerun, then apply it').click();
    for (const one of [page, other.page]) {
      await expect(one.getByRole('button', { name: /^n1, (.*, )?down/ })).toBeVisible();
      await expect(one.getByRole('button', { name: 'Branches' })).toHaveText('2/2');
    }
    await other.page.close();
  });
  await page.getByRole('button', { name: 'Branches' }).click();
  await page.getByRole('menuitemradio', { name: 'original run' }).click();
  await expect(state(page)).toHaveText('Earlier branch');
  await expect(answered(page, 1)).toBeVisible();
});

test('the Network drawer delivers a program’s held message, and Heal ends its faults in one round', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await withoutCaching(page);
  await open(page);
  await page.evaluate(() => window.lab.choose({ type: 'holdLink', links: ['n0>n2'] }));
  await broadcast(page, 1);
  await button(page, 'Network').click();
  await lab.network.getByRole('button', { name: /^Deliver: tell .* from n0 to n2/ }).click();
  await expect(lab.message('tell from n0 to n2')).toHaveCount(0);
  await button(page, 'All links, Loss: 0%').click();
  await button(page, '30%').click();
  await expect(lab.cluster).toContainText('30% of messages are lost');
  await lab.faults.getByRole('button', { name: 'Heal' }).click();
  await expect(page.locator('[data-part=network-faults]')).toHaveCount(0);
  const script = await page.evaluate(() => window.lab.trace().script);
  const timeOf = (type: string): number => script.findLast(([, , choice]) => choice.type === type)![1];
  expect(timeOf('heal')).toBe(timeOf('loss'));
  await expect(state(page)).toHaveText('Live');
  await lab.openTab('Timeline', 'as it opens');
  await button(page, 'By round').click();
  await expect(lab.timeline.getByRole('button', { name: /^Round \d+: Heal/ })).toHaveCount(1);
});
