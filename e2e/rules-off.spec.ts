/** A rule that is off is named wherever its run is shown. */
import { readFile } from 'node:fs/promises';
import { findingsLightAndDark } from './axe.ts';
import { expect, test } from './lab.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const RULE = 'Commit only current-term entries directly';
const LABEL = '[data-part=rules-off]';

test('the stage and the task name a rule that is off, and Switch on can be undone', async ({ lab, page }) => {
  await lab.open('#/raft/figure-8-broken');
  const label = page.locator(LABEL);
  await expect(label).toContainText(`Rule off: ${RULE}`);
  await expect(label.getByText(RULE)).toHaveCSS('text-decoration-line', 'line-through');
  expect(await findingsLightAndDark(lab, LABEL)).toEqual([]);
  await label.getByRole('button', { name: 'Switch on' }).click();
  await expect(label).toHaveCount(0);
  await expect(page.getByText('No-op omitted, as in the paper')).toBeVisible();
  await lab.controls.getByRole('button', { name: 'Undo' }).click();
  await expect(label).toBeVisible();
  while (await lab.canGoOn()) {
    await expect(lab.guide).not.toContainText('violated');
    await lab.goOn();
  }
  await expect(lab.guide).toContainText(`The rule is “${RULE}”.`);
});

test('without the majority rule, a healthy run reports no harm and leads to the lesson', async ({ lab, page }) => {
  await lab.open('#/raft/election-and-write');
  await lab.openRules();
  await page.getByRole('switch', { name: 'Require a majority' }).click();
  await expect(page.locator(LABEL)).toBeVisible();
  while (await lab.canGoOn()) await lab.goOn();
  await expect(lab.narration).toContainText('Nothing went wrong in this run.');
  await page.getByRole('button', { name: /^Watch it fail/ }).click();
  await expect(page.getByRole('heading', { name: /Why a majority\?/ })).toBeVisible();
});

test('two rules that are off become a menu, and a saved picture names both', async ({ lab, page }) => {
  await lab.open('#/raft/figure-8-broken');
  await lab.openRules();
  await page.getByRole('switch', { name: 'Only up-to-date candidates' }).click();
  const menu = page.getByRole('button', { name: '2 rules off' });
  await expect(menu).toBeVisible();
  await lab.command('Save a picture');
  const dialog = page.getByRole('dialog', { name: 'Save a picture' });
  await dialog.getByLabel('Format').selectOption({ index: 1 });
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    dialog.getByRole('button', { name: 'Save' }).click(),
  ]);
  expect(await readFile(await file.path(), 'utf8')).toContain('Rules off: Only up-to-date candidates; Commit only');
  await lab.press('Escape');
  await menu.click();
  await page.getByRole('menuitem', { name: RULE }).click();
  await expect(page.locator(LABEL)).toContainText('Only up-to-date candidates');
});

test('a long rule wraps instead of cutting the title short', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1280, height: 650 });
  await lab.open('#/zab/zk-3911');
  await expect(page.locator(LABEL)).toBeVisible();
  const title = lab.picker.locator('[data-name]');
  await expect(title).toContainText('ZK-3911');
  await expect.poll(() => title.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
  expect((await page.locator(LABEL).boundingBox())!.height).toBe(32);
});
