// Measures the stage on the real page: in every subject, with nine servers, and with partitions.
import type { Page } from '@playwright/test';
import { plugins } from '#protocols/index.ts';
import { firstScenariosOf } from './default-runs.ts';
import { expect, linkTo, test, type Lab } from './lab.ts';
import { showRun } from './show-run.ts';
import { labelProblems, sidesOn } from './stage-labels.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const SIZES = [
  { width: 1440, height: 900 },
  { width: 1100, height: 700 },
  { width: 390, height: 844 },
] as const;
const ROUNDS = 4;

const presets = (await Promise.all(plugins.map(({ load }) => load()))).flatMap(firstScenariosOf);

/** A failure does not end the test, so that one run reports every subject. */
async function expectClearStage(lab: Lab, when: string): Promise<void> {
  await expect(lab.page.locator('html:not([data-loading]) main svg[role=group]')).toBeVisible();
  expect.soft(await labelProblems(lab.page), when).toEqual([]);
}

async function partition(page: Page, groups: readonly (readonly string[])[]): Promise<void> {
  await page.evaluate((sides) => window.lab.choose({ type: 'partition', groups: sides }), groups);
  await expect(page.locator('[data-tears]')).toBeAttached();
}

/** A clean partition draws no cut link. Its sides are on their own grounds, or the smaller one is inside moats. */
async function expectTorn(page: Page, groups: readonly (readonly string[])[], when: string): Promise<void> {
  expect.soft(await page.locator('[data-cut=true][data-shown=true]').count(), when).toBe(0);
  const sorted = (sides: typeof groups): string[] => sides.map((side) => side.toSorted().join()).sort();
  const moats = await page
    .locator('[data-moat]')
    .evaluateAll((all) => all.map((one) => one.getAttribute('data-moat')!));
  if (moats.length > 0) expect.soft(sorted(groups), when).toContain(moats.toSorted().join());
  else expect.soft(sorted(await sidesOn(page)), when).toEqual(sorted(groups));
}

for (const size of SIZES) {
  test(`at ${size.width} px, no label covers anything in any subject, whole or torn`, async ({ lab, page }) => {
    test.setTimeout(600_000);
    await page.setViewportSize(size);
    await lab.openRun({ length: 1, open: 'none' });
    for (const { id, scenario } of presets) {
      const name = `${scenario.protocol}/${id}`;
      await showRun(page, `#/${name}`);
      for (let round = 1; round <= ROUNDS && (await lab.canGoOn()); round++) {
        await lab.goOn();
        await expectClearStage(lab, `${name}, round ${round}`);
      }
      for (const part of [lab.cluster, lab.sentence, lab.next]) await expect(part).toBeInViewport({ ratio: 0.99 });
      const { servers, clients } = scenario;
      const groups = [
        [servers[0]!, ...clients.slice(0, 1)],
        [...servers.slice(1), ...clients.slice(1)],
      ];
      await partition(page, groups);
      await expectTorn(page, groups, name);
      if (await lab.canGoOn()) await lab.goOn();
      await expectClearStage(lab, `${name}, torn`);
    }
  });
}

test('nine servers fit in three groups, and equal messages share a label', async ({ lab, page }) => {
  test.setTimeout(180_000);
  const servers = Array.from({ length: 9 }, (_, i) => `n${i + 1}`);
  const groups = [['c1', 'n1', 'n2', 'n3'], ['n4'], ['c2', ...servers.slice(4)]];
  await lab.open();
  await lab.settles();
  for (const size of SIZES) {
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
  await expect(lab.cluster).toContainText('Click a server to act on it.');
  await lab.faults.getByRole('button', { name: 'Crash' }).click();
  await expect(lab.cluster).toContainText('Choose the server to crash.');
  await expect(shown).toHaveCount(0);
});
