// Two runs side by side.
import { readFileSync } from 'node:fs';
import { findings } from './axe.ts';
import { elsewhere, expect, linkTo, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const run = ({ page }: Lab, letter: string) => page.getByRole('region', { name: `Run ${letter}` });
const node = (lab: Lab, letter: string, id: string) => run(lab, letter).locator(lab.node(id));
const headline = (lab: Lab) => lab.narration.locator('[data-line=say]');

/** Opens two runs, paused at event 150. Later, n2 crashes in run B only. */
async function openPair(lab: Lab, open = 'timeline'): Promise<void> {
  const [a, b] = [await linkTo({ length: 150, plan: '' }), await linkTo({ length: 150, plan: '2s crash n2' })];
  await lab.open(`${a}${b.replace('#s=', '&b=').replace('&t=', '&bt=')}&open=${open}`);
  await expect(run(lab, 'B').getByRole('heading').first()).toContainText('crash n2 at 2,000 ms');
  await expect(node(lab, 'B', 'n1')).toBeAttached();
}

test('by keyboard: a rule offers a comparison, and the changed run can continue on its own', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(150);
  await lab.drawerButton('Checks').press('Enter');
  await page.getByRole('button', { name: 'Rules', exact: true }).press('Enter');
  const rule = page.getByRole('switch', { name: 'Sync to disk before acknowledging' });
  await expect(lab.details.getByRole('button', { name: 'Compare on and off' })).toHaveCount(5);
  await page.getByText(/^\d+ more rules$/).press('Enter');
  await page
    .getByRole('listitem')
    .filter({ has: rule })
    .getByRole('button', { name: 'Compare on and off' })
    .press('Enter');
  await expect(page.getByRole('radio', { name: 'Rule' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(run(lab, 'B').getByRole('heading').first()).toContainText('without “Sync to disk before acknowledging”');
  await page.getByRole('button', { name: 'First difference' }).press('Enter');
  await expect(headline(lab)).toHaveText(/^At /);
  await page.getByRole('button', { name: 'Only B' }).press('Enter');
  await expect(rule).not.toBeChecked();
});

test('the default comparison shows a difference, and a ready-made pair plays until both runs conclude', async ({
  lab,
  page,
}) => {
  await lab.openAt(20);
  const firstDifference = page.getByRole('button', { name: 'First difference' });
  const compare = page.getByRole('dialog').getByRole('button', { name: 'Compare', exact: true });
  await lab.command('Compare with');
  await expect(page.locator('optgroup[label="Rules that change this run"] option:checked')).toHaveCount(1);
  await compare.click();
  await firstDifference.click();
  await expect(headline(lab)).toHaveText(/^At /);
  await lab.command('Compare with');
  await page.getByRole('radio', { name: 'Ready-made pair' }).check();
  await page.getByRole('combobox', { name: 'Ready-made pair' }).selectOption('figure-8-broken');
  await compare.click();
  await expect(run(lab, 'B').getByRole('heading').first()).toContainText(/without .*term/);
  await firstDifference.click();
  await expect(headline(lab)).toContainText('At 80 ms');
  await page.evaluate(() => {
    window.lab.setPreferences({ stopAtViolation: false });
    window.lab.setSpeed(2);
  });
  await lab.playButton.click();
  await lab.narration.getByRole('heading', { name: 'Conclusion' }).waitFor();
  await expect(page.locator('[data-part=announcer]')).toHaveText(/^B Committed entry 2 was lost.* A .*cannot be lost/);
  await expect(lab.narration.locator('[data-letter]')).toHaveText([
    /^A .*cannot be lost/,
    /^B Committed entry 2 was lost/,
  ]);
  await expect(lab.next).toBeDisabled();
  await expect(lab.controls.locator('[data-checks]')).toHaveAttribute('data-checks', 'violated');
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(lab.narration.getByText('One run each, not a benchmark')).toBeInViewport();
  await expect(lab.narration.locator('[data-kind=harm] [data-line=say]')).toBeInViewport({ ratio: 1 });
  expect(await findings(lab)).toEqual([]);
  const steps = lab.narration.locator('[data-letter=B] li');
  const count = await steps.count();
  await lab.narration.getByRole('button', { name: /^Why\? \(\d+ more steps?\)$/ }).click();
  await expect(steps.nth(count)).toBeVisible();
});

test('an action that B skips is listed in the dialog, and stays beside the conclusion', async ({ lab, page }) => {
  skipUnlessSampled();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('#/two-phase/all-or-nothing');
  await page.waitForFunction(() => {
    const { plugin, branch, cursor } = window.lab.store.getState();
    return plugin.protocol.name === 'two-phase' && branch.moments[cursor]!.world.nodes['c1']!.status === 'up';
  });
  await page.evaluate(async () => {
    await window.lab.choose({ type: 'request', node: 'c1', command: 'traffic 100ms' });
    await window.lab.choose({ type: 'request', node: 'c1', command: 'traffic off' });
  });
  await lab.command('Compare with');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('radio', { name: 'Protocol' }).check();
  await expect(dialog.getByRole('option')).toHaveText(['Three-phase commit', 'Sharded store']);
  await expect(dialog.getByRole('status')).toContainText(/not possible in B: .*traffic 100ms/);
  await dialog.getByRole('button', { name: 'Compare', exact: true }).click();
  await expect(run(lab, 'B')).toBeAttached();
  await page.evaluate(async () => {
    while (window.lab.storyEnd.getState() === null) await window.lab.paired!.rounds.next(false);
  });
  await expect(lab.narration).toContainText(/The experiments differ\. Only A ran .*traffic 100ms/);
  await expect(headline(lab)).toHaveText([/^A Two-phase commit: /, /^B Three-phase commit: /]);
});

test('a file holds both runs, and an export the one that is chosen', async ({ lab, page }) => {
  skipUnlessSampled();
  await openPair(lab);
  await lab.openShare();
  await lab.unfoldShare();
  const saved = async (name: string) => {
    const button = page.getByRole('button', { name, exact: true });
    const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
    return { name: download.suggestedFilename(), text: readFileSync(await download.path(), 'utf8') };
  };
  const file = await saved('Save as a file');
  expect(JSON.parse(file.text)).toMatchObject({ plan: [], comparison: { b: { plan: ['2000ms crash n2'] } } });
  await page.getByLabel('Run to export').selectOption({ index: 1 });
  expect((await saved('Export')).name).toBe('B-raft-150-events.ndjson');
});

test('keys and dialogs act on the active run, or on both when locked, and the address contains both', async ({
  lab,
  page,
  browser,
}) => {
  skipUnlessSampled();
  // In a lower window, the timelines take the place of the strip of rounds.
  await page.setViewportSize({ width: 1440, height: 900 });
  await openPair(lab);
  await expect(page.getByRole('slider', { name: 'Position in the run' })).toHaveCount(2);
  await expect(page.getByRole('slider', { name: 'Rounds' })).toHaveCount(1);
  await node(lab, 'B', 'n1').press('c');
  for (const letter of 'AB') await expect(node(lab, letter, 'n1')).toHaveAccessibleName(/, down/);
  await page.getByRole('button', { name: 'Faults in both', pressed: true }).press('Enter');
  await lab.press('q');
  await page.getByRole('dialog').locator('[type=submit]').press('Enter');
  const operations = ({ page: shown }: Lab) => shown.getByRole('row', { name: /^Operations/ }).getByRole('cell');
  await lab.controls.getByRole('button', { name: 'Table' }).click();
  await expect(operations(lab)).toHaveText(['none', '1 waiting']);
  expect(await findings(lab)).toEqual([]);
  await expect(page).toHaveURL(/&t=151&b=.*&bt=152&.*unlocked=1.*&open=timeline\.table/);
  await elsewhere(browser, async (other) => {
    await other.open(new URL(page.url()).hash);
    await expect(operations(other)).toHaveText(['none', '1 waiting']);
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('swiping switches between the two stages', async ({ lab, page }) => {
    skipUnlessSampled();
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openPair(lab, 'none');
    await page.getByRole('button', { name: 'Next difference' }).tap();
    await page.evaluate(() => window.lab.screen.queue(async () => {}));
    await expect(headline(lab)).toContainText('in B: n2 crashed');
    await expect(node(lab, 'B', 'n2')).toHaveAccessibleName(/, down/);
    await expect(node(lab, 'B', 'n2')).not.toBeInViewport();
    expect(await findings(lab)).toEqual([]);
    // The swipe crosses the stage's background, because the logs scroll sideways themselves.
    const { y } = (await run(lab, 'A').getByRole('group', { name: 'Cluster', exact: true }).boundingBox())!;
    const touch = await page.context().newCDPSession(page);
    for (const x of [370, 300, 200, 100, 20])
      await touch.send('Input.dispatchTouchEvent', {
        type: x === 370 ? 'touchStart' : 'touchMove',
        touchPoints: [{ x, y: y + 20 }],
      });
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect(page.getByRole('button', { name: 'Run B', pressed: true })).toBeVisible();
    await expect(node(lab, 'B', 'n2')).toBeInViewport();
    await expect(page.getByRole('img', { name: /^Partition/ })).toHaveCount(0);
  });
});

test('the landmarks of a comparison have unique names', async ({ lab }) => {
  await openPair(lab, 'none');
  expect(await findings(lab, undefined, ['landmark-unique'])).toEqual([]);
});

test('the Network drawer shows and controls the active run', async ({ lab, page }) => {
  skipUnlessSampled();
  const [a, b] = [await linkTo({ length: 150, plan: '' }), await linkTo({ length: 150, plan: '0ms slow n1>n2 90ms' })];
  await lab.open(`${a}${b.replace('#s=', '&b=').replace('&t=', '&bt=')}&open=network`);
  await expect(lab.network.getByRole('rowheader')).toHaveText(['All links']);
  const notice = run(lab, 'B').locator('[data-part=network-faults]');
  await notice.click();
  await page.getByRole('button', { name: 'Restore: n1 → n2' }).click();
  await expect(notice).toHaveCount(0);
});

test('both sentences are in view, above a second line that the runs share', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 1366, height: 768 });
  await lab.open('#/raft/figure-8');
  await lab.settles();
  await lab.command('Compare with');
  await page.getByRole('dialog').getByRole('button', { name: 'Compare', exact: true }).click();
  await page.getByRole('button', { name: 'First difference' }).click();
  await expect(headline(lab)).toContainText('At 40 ms, only in B');
  await expect(lab.narration.locator('[data-line=outlook]')).toHaveCount(1);
  for (const height of [768, 650, 900]) {
    await page.setViewportSize({ width: 1366, height });
    for (const letter of ['A', 'B'])
      await expect(lab.narration.locator(`[data-letter=${letter}] > p`)).toBeInViewport({ ratio: 1 });
  }
});
