// Tests that a phone's low picture scrolls to the row that matters, unless the user has scrolled it.
import { spawnSync } from 'node:child_process';
import type { Locator } from '@playwright/test';
import { findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';

test.use({ viewport: { width: 390, height: 664 }, reducedMotion: 'reduce' });

async function goOnUntil(lab: Lab, part: Locator): Promise<void> {
  while ((await part.count()) === 0) await lab.goOn();
}

test('a refused write scrolls into view, and then the picture stays where the user puts it', async ({ lab, page }) => {
  await lab.prefer({ guides: false });
  await lab.open('#/row-lock/paused-holder');
  await lab.settles();
  const refusal = lab.picture.getByText('refused', { exact: true });
  await goOnUntil(lab, refusal);
  await expect(refusal).toBeInViewport({ ratio: 0.9 });
  expect(await findingsLightAndDark(lab, '[data-part=picture]')).toEqual([]);

  const frame = page.locator('[data-fitted]');
  await frame.hover();
  await page.mouse.wheel(0, -500);
  await expect(frame).toHaveJSProperty('scrollTop', 0);
  await lab.press('ArrowLeft');
  await expect(refusal).toHaveCount(0);
  await goOnUntil(lab, refusal);
  await lab.settles();
  await expect(frame).toHaveJSProperty('scrollTop', 0);
});

for (const [scenario, row] of [
  ['lease-moves-back', 'holds'],
  ['write-does-not-wait', 'c2 caches x'],
] as const)
  test(`a violation in chubby/${scenario} scrolls to the client that it names`, async ({ lab, page }) => {
    await lab.prefer({ guides: false });
    await lab.open(`#/chubby/${scenario}`);
    await lab.settles();
    await goOnUntil(lab, page.getByText(/The property .* is violated/));
    await expect(lab.picture.getByText(row, { exact: true })).toBeInViewport({ ratio: 0.9 });
  });

function linkOfRun(...words: readonly string[]): string {
  const { stdout } = spawnSync(process.execPath, ['lib/cli/bin.js', 'run', ...words, '--json'], { encoding: 'utf8' });
  const { link } = JSON.parse(stdout) as { link: string };
  return link.slice(link.indexOf('#'));
}

test('lost writes stay in view although the last round is about other servers', async ({ lab }) => {
  await lab.open(linkOfRun('primary-backup', '--scenario', 'replication-lag'));
  await lab.settles();
  await expect(lab.picture.getByText('y = 3', { exact: true })).toBeInViewport({ ratio: 0.9 });
});

test('the last lane scrolls into view if it has lost its record, even below a long violation', async ({ lab }) => {
  const plan = '100ms request c1>n1 put x 1; put y 2; put z 3\n145ms crash n4 lose 9\n300ms restart n4';
  await lab.open(linkOfRun('two-phase', '--scenario', 'prepared-in-memory', '--plan', plan));
  await lab.settles();
  await expect(lab.picture.getByText('n4', { exact: true })).toBeInViewport({ ratio: 0.9 });
});

test('a red summary is not cut off below the task of a guide', async ({ lab, page }) => {
  await lab.open('#/redis-lock/failover-hole');
  await lab.settles();
  await goOnUntil(lab, page.getByRole('button', { name: 'Deliver the copy' }));
  await expect(lab.picture.locator('p[data-mood=bad]')).toBeInViewport({ ratio: 0.95 });
});
