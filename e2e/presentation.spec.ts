/** Tests presentation mode at 1280 × 720, the size of a small projector. */
import type { Page } from '@playwright/test';
import { findings } from './axe.ts';
import { expect, linkTo, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

/** Visible texts that are drawn smaller than 24 px. The stage, the picture and the strip keep their small print. */
function smallTexts(page: Page): Promise<readonly string[]> {
  return page.locator('#root *').evaluateAll((elements) =>
    elements.flatMap((element) => {
      if (element.closest('svg[role=toolbar], section:has([data-fitted]), [data-part=rounds]') !== null) return [];
      const own = [...element.childNodes].flatMap((node) => (node instanceof Text ? [node.data] : []));
      const text = element instanceof HTMLSelectElement ? element.value : own.join('').trim();
      const { width } = element.getBoundingClientRect();
      if (text === '' || width <= 1 || !element.checkVisibility({ visibilityProperty: true })) return [];
      const drawn = width / (element as HTMLElement).offsetWidth;
      const size = (Math.round(drawn * 5) / 5) * parseFloat(getComputedStyle(element).fontSize);
      return size > 0 && size < 24 ? [`${text}: ${size}`] : [];
    }),
  );
}

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('by keyboard: a lesson has large text, and an answer reveals nothing until N is pressed', async ({
  lab,
  page,
}) => {
  await lab.open('?present#lesson=election');
  await expect(page.getByRole('button', { name: 'Results' })).toBeVisible();
  await expect(lab.lesson).toHaveAttribute('data-step', 'before');
  await expect(lab.next).toBeEnabled();
  await page.getByRole('button', { name: 'Next round' }).press('Enter');
  const options = page.getByRole('group', { name: /Which server/ });
  await expect(options).toBeFocused();
  await lab.press('Tab', 'Tab', 'Enter');
  await expect(options.getByRole('button', { pressed: true })).toHaveText('n2');
  await expect(lab.root).toHaveAttribute('data-status', 'paused');
  await expect(lab.node('n1')).toBeVisible();
  expect(await smallTexts(page)).toEqual([]);
  expect(await findings(lab)).toEqual([]);
  await page.keyboard.press('n');
  await expect(options).toHaveCount(0);
});

test('Z presents one run or two, faults work, and results are shown on request', async ({ lab, page }) => {
  await lab.openRun({ length: 90, open: 'none' });
  expect(await smallTexts(page)).not.toEqual([]);
  await lab.press('z');
  await expect(page.getByRole('banner')).toHaveCount(0);
  await expect(lab.picture.getByRole('grid')).toBeVisible();
  await expect(page).toHaveURL(/\?present#s=/);
  await lab.drag(lab.node('n1'), lab.node('n2'));
  await expect(lab.link('n1', 'n2')).toHaveAccessibleName(/cut/);
  await expect(page.getByText('properties hold')).toBeHidden();
  await page.keyboard.press('y');
  await expect(page.getByText('properties hold')).toBeVisible();
  expect(await smallTexts(page)).toEqual([]);

  await page.evaluate('lab.openDialog({ type: "compare", rule: "majority-quorum" })');
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  await expect(lab.node('n1')).toHaveCount(2);
  await expect(page.getByRole('button', { name: 'Next difference' })).toBeHidden();
  await page.getByRole('button', { name: 'Results' }).click();
  await expect(page.getByRole('button', { name: 'Next difference' })).toBeVisible();
  expect(await smallTexts(page)).toEqual([]);

  await page.keyboard.press('z');
  await expect(page.getByRole('button', { name: 'Menu', exact: true })).toBeVisible();
  await expect(page).not.toHaveURL(/\?present/);
});

test('a long subject name is shown in full, and the bar stays on one line', async ({ lab }) => {
  await lab.open('?present#/three-phase/three-phases');
  const name = lab.picker.getByText('Three-phase commit', { exact: true });
  await expect(name).toBeInViewport({ ratio: 1 });
  expect(await name.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
  expect((await lab.controls.boundingBox())!.height).toBeLessThan(70);
  await expect(lab.controls.getByRole('button').last()).toBeInViewport({ ratio: 1 });
});

test('a presentation has the words of the normal stage, in larger type', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await lab.open('#/paxos/duelling-proposers');
  await expect(lab.sentence).toBeVisible();
  for (let round = 1; round <= 5; round++) await lab.goOn();
  const words = lab.cluster.locator('text');
  // A text's box is rounded to whole pixels, so this takes the size at which it is drawn.
  const heightOfValue = (): Promise<number> =>
    words
      .getByText('propose tea')
      .evaluate((text: SVGTextElement) => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM()!.d);
  await expect(words.getByText('Promise', { exact: true }).first()).toBeVisible();
  const [normal, height] = [await words.allTextContents(), await heightOfValue()];
  await page.keyboard.press('z');
  await expect.poll(heightOfValue).toBeGreaterThan(1.1 * height);
  await expect.poll(() => words.allTextContents()).toEqual(expect.arrayContaining(normal));
});

test('the ring’s bar fits on a projector of 1024 × 768', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await lab.open('?present#/ring/clockwise-write');
  await expect(lab.controls.getByRole('button', { name: 'Add a server' })).toBeVisible();
  await expect(lab.controls.getByRole('button').last()).toBeInViewport({ ratio: 1 });
});

for (const [place, query, width] of [
  ['a small presentation', '?present', 360],
  ['a frame', '?embed=1', 800],
] as const)
  test(`${place} has Traffic in its menu`, async ({ lab, page }) => {
    skipUnlessSampled();
    await page.setViewportSize({ width, height: 600 });
    await lab.open(`${query}${await linkTo({ length: 60 })}`);
    await lab.rests(60);
    await lab.fromMenu('menuitem', 'Start traffic');
    await expect(page.getByRole('menu')).toHaveCount(0);
    await lab.fromMenu('menuitem', 'Stop traffic');
    await expect
      .poll(() => page.evaluate(() => JSON.stringify(window.lab.trace().script)))
      .toMatch(/traffic \d+ms.*traffic off/);
  });

test('a presentation and a frame have Redo in their menu', async ({ lab }) => {
  skipUnlessSampled();
  for (const query of ['?present', '?embed=1']) {
    await lab.open(`${query}${await linkTo({ length: 60 })}`);
    await lab.rests(60);
    await lab.node('n2').press('c');
    await lab.faults.getByRole('button', { name: 'Undo' }).click();
    await lab.fromMenu('menuitem', 'Redo');
    await expect(lab.node('n2')).toHaveAccessibleName(/, down/);
  }
});

test('Escape closes a card first, and then leaves the presentation', async ({ lab, page }) => {
  await lab.open('?present#/raft/election-and-write');
  await lab.settles();
  await lab.node('n1').click();
  await expect(page.locator('[data-card]')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-card]')).toHaveCount(0);
  await expect(page).toHaveURL(/\?present/);
  await page.keyboard.press('Escape');
  await expect(page.locator('main[data-presenting]')).toHaveCount(0);
  await expect(page).not.toHaveURL(/\?present/);
});
