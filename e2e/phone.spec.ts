// Tests the phone layout and touch input.
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

async function fits(lab: Lab): Promise<void> {
  expect(await lab.page.evaluate(() => document.scrollingElement!.scrollWidth)).toBeLessThanOrEqual(390);
}

test('the stage, picture and sentence show together, Details has all drawers, and the bar stays', async ({
  lab,
  page,
}) => {
  await lab.openRun({ length: 150, open: 'none' });
  for (const part of [lab.cluster, lab.picture.getByRole('grid'), lab.sentence, lab.controls])
    await expect(part).toBeInViewport({ ratio: 1 });
  const place = await lab.playButton.boundingBox();
  await lab.drawerButton('Details').tap();
  await expect(lab.details.getByRole('tab')).toHaveText(['Timeline', 'Network', 'State', 'Clients', 'Checks']);
  for (const name of ['State', 'Clients', 'Checks', 'Timeline']) {
    await lab.details.getByRole('tab', { name }).tap();
    await expect(lab.details.getByRole('tabpanel')).toHaveAccessibleName(name);
    await fits(lab);
    expect(await lab.playButton.boundingBox()).toEqual(place);
  }
  await page.getByRole('button', { name: 'By time' }).tap();
  await page.getByRole('button', { name: 'Next event' }).tap();
  await lab.rests(151);
  await page.getByRole('button', { name: 'Close Details' }).tap();
  await expect(lab.picture.getByRole('grid')).toBeInViewport({ ratio: 1 });
});

test('tapping an item opens a sheet with all its actions', async ({ lab, page }) => {
  await lab.openRun({ length: 150, open: 'none' });
  const sheet = page.getByRole('complementary', { name: 'Selected' });
  const select = async (): Promise<void> => {
    await lab.node('n2').locator('circle').first().tap();
    await expect(sheet).toContainText('Node n2');
  };
  await select();
  await fits(lab);
  await sheet.getByRole('button', { name: /^Crash/ }).tap();
  await expect(lab.node('n2')).toHaveAccessibleName(/, down/);
  await expect(sheet).toHaveCount(0);
  await select();
  await sheet.getByRole('button', { name: /^Restart/ }).tap();
  await expect(lab.node('n2')).not.toHaveAccessibleName(/, down/);
  await select();
  await sheet.getByRole('button', { name: 'Clear the selection' }).tap();
  await expect(sheet).toHaveCount(0);
});

test('the sentence of a failure that is not guaranteed is shown in full under Why?', async ({ lab, page }) => {
  await lab.open('#/redis-lock/failover-hole?view=lab');
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: 'Maximum' });
  await lab.closeDrawers();
  await page.waitForFunction(() => window.lab.store.getState().time > 5_000);
  await page.evaluate(() => window.lab.pause());
  // The run may have played on to its conclusion, so go back to a fixed round after the failure.
  await page.evaluate(() => window.lab.seek(40));
  await lab.rests(40);
  await lab.narration.getByRole('button', { name: 'Why?' }).click();
  const text = lab.narration.getByText('Redis does not guarantee a single holder after a failover.');
  await text.evaluate((element) => element.scrollIntoView({ block: 'center' }));
  await expect(text).toBeInViewport({ ratio: 1 });
  expect(await lab.narration.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
});

/** Returns the controls that are covered by another element. */
function covered({ page }: Lab): Promise<readonly string[]> {
  return page.evaluate(() => {
    const inSight = (element: Element): boolean => {
      const { x, y, width, height } = element.getBoundingClientRect();
      for (let box = element.parentElement; box !== null; box = box.parentElement) {
        if (getComputedStyle(box).overflowY === 'visible') continue;
        const { top, bottom, left, right } = box.getBoundingClientRect();
        // The element is at least partly scrolled out of view.
        if (y < top || y + height > bottom || x < left || x + width > right) return false;
      }
      return true;
    };
    return [...document.querySelectorAll('button, select, svg [data-key^="node "]')]
      .filter((element) => element.checkVisibility({ visibilityProperty: true }) && inSight(element))
      .filter((element) => {
        const { x, y, width, height } = (element.querySelector('circle') ?? element).getBoundingClientRect();
        const top = document.elementFromPoint(x + width / 2, y + height / 2);
        return top === null || !element.contains(top);
      })
      .map((element) => element.getAttribute('aria-label') ?? element.textContent);
  });
}

test.describe('with a guide', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } });

  test('a card leaves the caption and Next in sight, starts at its top, and covers nothing', async ({ lab }) => {
    await lab.open('#/raft/figure-8-broken');
    await expect(lab.guide).toContainText('n1 is the leader in term 4');
    await lab.settles();
    expect(await covered(lab)).toEqual([]);
    const [sheet, place] = [lab.selected, await lab.guide.boundingBox()];
    for (const id of ['n2', 'n3']) {
      await lab.node(id).locator('circle').first().tap();
      await expect(sheet).toContainText(`Node ${id}`);
      for (const part of [lab.sentence, lab.next]) await expect(part).toBeInViewport({ ratio: 1 });
      await expect(lab.sentence).toContainText('n1 is the leader in term 4');
      await expect.poll(() => sheet.evaluate((element) => element.scrollTop)).toBe(0);
      await expect.poll(() => covered(lab)).toEqual([]);
      await sheet.evaluate((element) => element.scrollTo(0, element.scrollHeight));
      await expect(sheet.getByRole('heading', { name: `Node ${id}` })).toBeInViewport();
    }
    await sheet.getByRole('button', { name: 'Clear the selection' }).tap();
    await expect(sheet).toHaveCount(0);
    expect(await lab.guide.boundingBox()).toEqual(place);
  });
});

test('a long press opens the menu, and a touch gesture draws a partition', async ({ lab, page }) => {
  await page.clock.install();
  await lab.openRun({ length: 150, open: 'none' });
  const { x, y, width, height } = (await lab.node('n1').locator('circle').first().boundingBox())!;
  const touch = await page.context().newCDPSession(page);
  const finger = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...touchPoints: readonly { x: number; y: number }[]) =>
    touch.send('Input.dispatchTouchEvent', { type, touchPoints: [...touchPoints] });
  await finger('touchStart', { x: x + width / 2, y: y + height / 2 });
  await expect(page.getByRole('menuitem', { name: /^Crash/ })).toBeVisible();
  await page.clock.fastForward(600); // Simulates a long press.
  await finger('touchEnd');
  await page.getByRole('menuitem', { name: /^Crash/ }).tap();
  await expect(lab.node('n1')).toHaveAccessibleName(/, down/);

  const loop = await lab.loop('n3', 'n4');
  await finger('touchStart', loop[0]!);
  for (const point of loop) await finger('touchMove', point);
  await finger('touchEnd');
  await expect(page.getByRole('img', { name: /^Partition/ })).toBeVisible();
  await fits(lab);
});

test('a second transaction on two servers is drawn beside Details without an error', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('#/two-phase/all-or-nothing');
  await page.getByRole('button', { name: '4 servers' }).tap();
  await page.getByRole('menuitemradio', { name: '2 servers' }).tap();
  await expect(lab.node('n3')).toHaveCount(0);
  await lab.goOn();
  await lab.node('n1').press('Enter');
  await lab.selected.getByRole('button', { name: 'Start a transaction' }).tap();
  for (let round = 0; round < 3; round++) await lab.goOn();
  const place = await lab.cluster.boundingBox();
  await lab.openTab('State');
  expect(await lab.cluster.boundingBox()).toEqual(place);
  await expect(page.locator('[transform*=NaN]')).toHaveCount(0);
});

test('menus and dialogs stay on the screen', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openRun({ length: 150, open: 'none' });
  for (const name of ['New scenario…', 'Partition the cluster…', 'Help and shortcuts']) {
    if (name.startsWith('Partition')) {
      await lab.faults.getByRole('button', { name: 'Network' }).tap();
      await lab.network.getByRole('button', { name: 'Partition…' }).tap();
    } else await lab.fromMenu('menuitem', name);
    const { x, width } = (await page.getByRole('dialog').boundingBox())!;
    expect(x).toBeGreaterThanOrEqual(0);
    expect(x + width).toBeLessThanOrEqual(390);
    await fits(lab);
    await page.getByRole('dialog').getByRole('button', { name: 'Close' }).tap();
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }
});

test('a subject with a long name keeps its title inside the stage', async ({ lab }) => {
  await lab.open('#/three-phase/three-phases');
  await expect(lab.picker).toContainText('Three-phase commit');
  await expect(lab.picker).toBeInViewport({ ratio: 1 });
  await fits(lab);
});
