// Tests Play and Why? as a reader of a story uses them.
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test('Play tells each round, at the speed that is chosen beside it', async ({ lab, page }) => {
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

/** Opens Raft's first story at its conclusion, and plays on. */
async function playAfterConclusion(lab: Lab): Promise<void> {
  await lab.open('#/raft/election-and-write');
  await lab.settles();
  await lab.page.evaluate(() => window.lab.screen.queue(() => window.lab.run.reach(1_000)));
  await lab.play();
  await expect(lab.narration).toContainText('Each heartbeat resets');
}

test('Play names heartbeats, goes on after a card’s action, and survives a reload', async ({ lab, page }) => {
  await playAfterConclusion(lab);
  await expect(lab.sentence).toHaveText('n3 leads term 1, and n1 and n2 follow it.');
  await expect(lab.cluster).toContainText('heartbeat');
  const namesCard = (url: URL): boolean => /open=[^&]*n3/.test(url.hash);
  await lab.node('n3').locator('circle').first().click();
  await expect(lab.playButton).toHaveText('Play');
  await page.waitForURL(namesCard);
  await lab.selected.getByRole('button', { name: /^Crash/ }).click();
  await expect(page.locator('[data-part=announcer]')).toContainText('n3, the leader, crashes.');
  await expect(lab.playButton).toHaveText('Pause');
  await page.waitForURL((url) => !namesCard(url));
  await lab.plays();
  await page.reload();
  await expect(lab.node('n3')).toHaveAccessibleName(/, down/);
});

test('Show state, an abandoned drag and an armed Crash leave Play running', async ({ lab, page }) => {
  skipUnlessSampled();
  await playAfterConclusion(lab);
  await lab.node('n1').locator('circle').first().hover();
  await page.mouse.down();
  await expect(lab.playButton).toHaveText('Play');
  await page.mouse.move(60, 300, { steps: 3 });
  await page.mouse.up();
  await expect(lab.playButton).toHaveText('Pause');
  await lab.node('n1').locator('circle').first().click();
  await lab.selected.getByRole('button', { name: 'Show state' }).click();
  await expect(lab.playButton).toHaveText('Pause');
  await lab.faults.getByRole('button', { name: 'Crash' }).click();
  await lab.node('n2').locator('circle').first().click();
  await expect(lab.node('n2')).toHaveAccessibleName(/, down/);
  await expect(lab.playButton).toHaveText('Pause');
});

test('under Traffic, Now counts the writes, and is announced only after a pause', async ({ lab, page }) => {
  skipUnlessSampled();
  await playAfterConclusion(lab);
  const announcer = page.locator('[data-part=announcer]');
  await lab.faults.getByRole('button', { name: 'Traffic', pressed: false }).click();
  await expect(lab.sentence).toHaveText(/^n3 leads term 1\. Writes so far: [2-9] succeeded\.$/, { timeout: 40_000 });
  await expect(announcer).not.toContainText('Writes so far');
  await lab.playButton.click();
  await expect(announcer).toContainText('Writes so far');
  await lab.faults.getByRole('button', { name: 'Traffic', pressed: true }).click();
  await expect(lab.playButton).toHaveText('Play');
});

test('the bar has room for Traffic at every width', async ({ lab, page }) => {
  skipUnlessSampled();
  for (const story of ['raft/election-and-write', 'ring/clockwise-write']) {
    await lab.open(`#/${story}`);
    for (const width of [1440, 1366, 1100, 1075, 1000, 915, 390, 320]) {
      await page.setViewportSize({ width, height: 700 });
      await expect(lab.faults.getByRole('button', { name: 'Traffic' })).toHaveCount(width < 380 ? 0 : 1);
      if (width >= 1366) await expect(lab.faults.getByText('Request')).toHaveCSS('clip-path', 'none');
      await expect(lab.controls.getByRole('button').last()).toBeInViewport({ ratio: 1 });
    }
  }
  await lab.fromMenu('menuitem', 'Start traffic');
  await lab.plays();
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
