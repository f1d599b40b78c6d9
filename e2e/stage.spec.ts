// Tests the stage with nine servers, and its cards and links. first-screens.spec.ts measures it in every subject.
import { sample } from '#testing/vitest/sample.ts';
import { expect, linkTo, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';
import { showRun } from './show-run.ts';
import { expectClearStage, expectTorn, partition } from './stage-checks.ts';
import { SIZES } from './window-sizes.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const ROUNDS = 4;

test('nine servers fit in three groups, and equal messages share a label', async ({ lab, page }) => {
  skipUnlessSampled();
  test.setTimeout(180_000);
  const servers = Array.from({ length: 9 }, (_, i) => `n${i + 1}`);
  const groups = [['c1', 'n1', 'n2', 'n3'], ['n4'], ['c2', ...servers.slice(4)]];
  await lab.open();
  await lab.settles();
  for (const size of sample('nine servers', SIZES, { oneIn: 6, name: ({ width }) => String(width) })) {
    await page.setViewportSize(size);
    await showRun(page, await linkTo({ servers, clients: ['c1', 'c2'], seed: size.width, length: 1, open: 'none' }));
    await lab.goOn();
    const [messages, labels] = [await lab.message('').count(), await page.locator('[data-label]').count()];
    expect(messages).toBeGreaterThan(6);
    expect(labels).toBeGreaterThan(0);
    expect(labels).toBeLessThan(messages / 2);
    for (let round = 1; round <= 2 * ROUNDS; round++) {
      await expectClearStage(lab, `nine servers at ${size.width} px, round ${round}`);
      if (round === ROUNDS) await partition(page, groups);
      if (await lab.canGoOn()) await lab.goOn();
    }
    await expectTorn(page, groups, `nine servers at ${size.width} px`);
  }
});

test('a click pauses and opens a card, which covers no node and closes after an action', async ({ lab, page }) => {
  await lab.openRun({ length: 150, open: 'none' });
  await page.evaluate(() => window.lab.play());
  await lab.plays();
  for (const id of ['n1', 'n2', 'n3', 'n4', 'n5']) {
    await lab.node(id).click();
    await expect(lab.selected).toContainText(id);
    const covered = await lab.selected.evaluate((card) => {
      const own = card.getBoundingClientRect();
      return [...document.querySelectorAll('svg [data-key^=node]:not([data-hidden])')].filter((node) => {
        const { left, top, right, bottom } = node.getBoundingClientRect();
        return left < own.right && own.left < right && top < own.bottom && own.top < bottom;
      }).length;
    });
    expect(covered).toBe(0);
  }
  await expect(lab.root).toHaveAttribute('data-status', 'paused');
  await lab.selected.getByRole('button', { name: /^Crash/ }).click();
  await expect(lab.node('n5')).toHaveAccessibleName(/, down/);
  await expect(lab.selected).toHaveCount(0);
});

test('healthy links appear around the server under the pointer, and the hint follows the armed fault', async ({
  lab,
  page,
}) => {
  await lab.openRun({ length: 150, open: 'none' });
  const shown = page.locator('[data-key^=link][data-shown=true]');
  await expect(shown).toHaveCount(0);
  await lab.node('n1').hover();
  await expect(lab.link('n1', 'n3')).toHaveAttribute('data-shown', 'true');
  await expect(lab.link('n2', 'n3')).toHaveAttribute('data-shown', 'false');
  await expect(lab.cluster).toContainText('Click a server or a message.');
  await lab.faults.getByRole('button', { name: 'Crash' }).click();
  await expect(lab.cluster).toContainText('Choose the server to crash.');
  await expect(shown).toHaveCount(0);
});
