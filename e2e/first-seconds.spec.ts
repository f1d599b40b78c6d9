// Tests what a visitor who has turned guides off sees before doing anything.
import { expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

/** Only the test's own time limit applies. The goal is three seconds, and the measured time is in the report. */
const NO_DEADLINE = { timeout: 0 };

test('Play elects a leader and commits a command', { tag: '@smoke' }, async ({ lab, page }) => {
  const start = performance.now();
  await lab.open();
  await lab.controls.getByRole('button', { name: 'Speed: 1×' }).click();
  await page.getByRole('menuitemradio', { name: 'Continuous' }).click();
  await lab.play();
  await expect(lab.leader).toBeVisible(NO_DEADLINE);
  await expect(lab.entry(/x = 1, committed/).first()).toBeVisible(NO_DEADLINE);
  const seconds = ((performance.now() - start) / 1000).toFixed(1);
  test.info().annotations.push({ type: 'leader and commit', description: `${seconds} s after the navigation began` });
  await lab.plays();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await expect(lab.root).toHaveAttribute('data-host', 'workers');
});

test('with guides off, the run plays automatically and can be paused', async ({ lab }) => {
  skipUnlessSampled();
  await lab.prefer({ guides: false });
  await lab.open();
  await expect.poll(() => lab.seq()).toBeGreaterThan(30);
  await expect(lab.playButton).toHaveText('Pause');
  await lab.playButton.click();
  await expect(lab.root).toHaveAttribute('data-status', 'paused');
  await expect(lab.playButton).toHaveText('Play');
});
