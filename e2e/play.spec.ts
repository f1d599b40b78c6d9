// Tests Play and Why? as a reader of a story uses them.
import { expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test('Play goes round by round, at the speed that is chosen beside it', async ({ lab, page }) => {
  await lab.open('#/raft/election-and-write');
  await lab.controls.getByRole('button', { name: 'Speed: 1×' }).click();
  await page.getByRole('menuitemradio', { name: '½×' }).click();
  await lab.play();
  await expect(lab.narration).toContainText('Round 1');
  await expect(lab.playButton).toHaveText('Pause');
  await lab.press('l', 'k');
  await expect(lab.controls.getByRole('button', { name: 'Speed: 1×' })).toBeVisible();
  await expect(lab.root).toHaveAttribute('data-status', 'paused');
});

test('Why? moves nothing, stays open while stepping and outlines its cells', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#/raft/election-and-write');
  await expect(lab.sentence).toHaveText('An election and a write');
  for (let round = 0; round < 4; round++) await lab.goOn();
  const places = () => Promise.all([lab.cluster, lab.sentence, lab.next].map((part) => part.boundingBox()));
  const before = await places();
  await page.getByRole('button', { name: 'Why?' }).click();
  const answer = page.getByRole('note', { name: 'Why?' });
  await expect(answer).toContainText('up to entry 1');
  expect(await places()).toEqual(before);
  await lab.goOn();
  await expect(answer).toContainText('n1 and n3 have stored entry 1');
  await expect(page.locator('[data-explained]')).toHaveCount(2);
});
