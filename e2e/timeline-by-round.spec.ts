import type { Locator } from '@playwright/test';
import { findings } from './axe.ts';
import { expect, linkTo, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const button = (lab: Lab, name: string | RegExp): Locator => lab.timeline.getByRole('button', { name });
const titles = (lab: Lab): Locator => button(lab, /^Round \d/);
const current = (lab: Lab): Locator => lab.timeline.locator('[aria-current=step]');

async function openStory(lab: Lab, presses: number, story = 'two-phase/all-or-nothing'): Promise<void> {
  await lab.open(`#/${story}`);
  await lab.settles();
  await lab.openTab('Timeline', 'as it opens');
  await expect(lab.timeline).toContainText('Each round adds');
  for (let press = 0; press < presses; press++) await lab.goOn();
}

test('the Timeline opens by round and grows, and its titles and arrows work by mouse and keyboard', async ({
  lab,
  page,
}) => {
  await openStory(lab, 3);
  await expect(titles(lab)).toHaveCount(3);
  await lab.press('ArrowRight');
  await expect(current(lab)).toHaveAccessibleName('Round 4: Vote');
  await button(lab, 'Round 2').click();
  await expect(current(lab)).toHaveAccessibleName('Round 2: Work done');
  await expect(titles(lab)).toHaveCount(4);
  await button(lab, 'WORK from n1 to n3').click();
  await expect(page.locator('[data-card]')).toContainText('WORK from n1 to n3');

  await button(lab, 'Close Timeline').focus();
  await lab.press('Tab', 'ArrowRight', 'Enter');
  await expect(current(lab)).toHaveAccessibleName(/^Round 3/);
  await lab.press('ArrowDown', 'Enter');
  await expect(page.locator('[data-card]')).toContainText('PREPARE from n1 to n2');

  // The link's run includes round 4, which its reader has not seen.
  await expect(page).toHaveURL(/open=by-round\.message-\d\d-0/);
  await page.reload();
  await expect(titles(lab)).toHaveCount(3);
  await lab.play();
  await expect(button(lab, 'Round 4')).toBeVisible();
});

test('By time first fits the messages, and its shortcuts switch to it', async ({ lab, page }) => {
  skipUnlessSampled();
  await openStory(lab, 6);
  await lab.press('/');
  await expect(lab.timeline.getByRole('textbox')).toBeFocused();
  await expect(page).toHaveURL(/open=timeline/);
  await expect(async () => {
    const { start, scale, extent } = await page.evaluate(() => window.lab.timeline.getState().viewport);
    // The messages are in flight from 100 to 170 ms.
    expect([start <= 100, start + extent / scale >= 170, 70 * scale > extent / 2]).toEqual([true, true, true]);
  }).toPass();
});

test('a fault in the past replaces the later rounds, and Undo removes it', async ({ lab }) => {
  skipUnlessSampled();
  await openStory(lab, 4);
  await button(lab, 'Round 1').click();
  await expect(current(lab)).toHaveAccessibleName(/^Round 1/);
  await lab.page.evaluate(() => window.lab.choose({ type: 'crash', node: 'n2' }));
  await expect(titles(lab).last()).toHaveAccessibleName('Round 2: Crash');
  await lab.press('Control+z');
  await expect(button(lab, 'Crash')).toHaveCount(0);
});

test('a click opens a fold, and Save figure offers the diagram', async ({ lab }) => {
  skipUnlessSampled();
  await openStory(lab, 1, 'raft/lease-pause');
  await button(lab, 'Open 13 folded rounds').click();
  await expect(titles(lab)).toHaveCount(14);
  expect(await findings(lab)).toEqual([]);
  await button(lab, 'Save figure').click();
  await expect(lab.page.getByRole('dialog').getByLabel('Content')).toHaveValue('diagram');
});

test('a long run shows its current round, and leads to earlier ones', async ({ lab }) => {
  skipUnlessSampled();
  await lab.openRun({ plan: '400ms request c1 traffic 120ms', length: 900, open: 'by-round' });
  await expect(current(lab)).toBeInViewport();
  const first = Number(/Rounds (\d+)–/.exec(await lab.timeline.innerText())![1]);
  await button(lab, 'Earlier').click();
  await expect(button(lab, `Round ${first - 1}:`)).toBeInViewport();
  for (let press = 0; press < 6; press++) {
    await lab.goOn();
    await expect(current(lab)).toBeInViewport({ ratio: 0.9 });
  }
});

test('in a comparison, a title moves both runs, and both diagrams follow', async ({ lab, page }) => {
  skipUnlessSampled();
  await page.setViewportSize({ width: 1366, height: 650 });
  const [a, b] = [await linkTo({ length: 150 }), await linkTo({ length: 150, plan: '300ms crash n4' })];
  await lab.open(`${a}${b.replace('#s=', '&b=').replace('&t=', '&bt=')}&open=by-round`);
  await expect(current(lab)).toHaveCount(2);
  await button(lab, 'Round 13: Leader elected').click();
  await expect(current(lab).first()).toHaveAccessibleName('Round 12: Commit');
  for (const title of await current(lab).all()) await expect(title).toBeInViewport({ ratio: 0.9 });
});

test('a run without rounds is shown by time', async ({ lab }) => {
  skipUnlessSampled();
  await openStory(lab, 0);
  await lab.page.evaluate(() => {
    const { plugin, scenario } = window.lab.store.getState().branch;
    return window.lab.open(plugin, { ...scenario, plan: [] }, null);
  });
  await expect(button(lab, 'By time')).toHaveAttribute('aria-pressed', 'true');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('the diagram replaces the stage, except while a fault needs a server', async ({ lab }) => {
    skipUnlessSampled();
    await openStory(lab, 2);
    await expect(lab.cluster).toBeHidden();
    await lab.controls.getByRole('button', { name: 'Crash' }).tap();
    await lab.node('n2').tap();
    await expect(lab.cluster).toBeHidden();
    await expect(button(lab, 'Round 3: Crash')).toBeInViewport({ ratio: 1 });
  });
});
