/** Tests that small laptops and projectors show whole texts and large pictures. */
import type { Locator, Page } from '@playwright/test';
import { linkToHandout } from '#app/share/handout-link.ts';
import { encodeLoadTest } from '#app/tool-pages/load/load-link.ts';
import store from '#protocols/store/index.ts';
import { handoutFrom, TWO_RUNS } from '#testing/app/handouts.ts';
import { smallStoreTest } from '#testing/app/load-tests.ts';
import { runsAllCases } from '#testing/vitest/sample.ts';
import { findings } from './axe.ts';
import { findClippedText } from './clipped-text.ts';
import { expect, test, type Lab } from './lab.ts';
import { expectMeasured } from './measured-page.ts';
import { openDialog, readTexts, saved } from './picture-dialog.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ viewport: { width: 1280, height: 720 }, contextOptions: { reducedMotion: 'reduce' } });

const HEIGHTS_PX = [800, 720];

const linkTo = async (form: object): Promise<string> => `#${(await linkToHandout(await handoutFrom(form))).fragment}`;
const heightOf = async (part: Locator): Promise<number> => (await part.boundingBox())!.height;
const mainOf = (page: Page): Locator => page.getByRole('main');

async function expectWholeText(page: Page, part: Locator): Promise<void> {
  for (const height of HEIGHTS_PX) {
    await page.setViewportSize({ width: 1280, height });
    await expect.poll(() => findClippedText(part), `at a height of ${height} px`).toEqual([]);
  }
}

async function conclude(lab: Lab): Promise<void> {
  await lab.settles();
  const ending = lab.page.locator('[data-part=round][data-kind=ending]');
  while (!(await ending.isVisible()) && (await lab.canGoOn())) await lab.goOn();
}

test('the check finds text that is cut off or scrolled away, but not an ellipsis', async ({ page }) => {
  await page.setContent(`<main><p style="height: 8px; overflow: auto">low</p><p>whole</p>
    <p style="width: 20px; overflow: hidden; text-overflow: ellipsis">shortened</p></main>`);
  expect(await findClippedText(mainOf(page))).toEqual([expect.stringContaining('low')]);
});

test('a presented conclusion is whole, and leaves 60% of the height to the picture', async ({ lab, page }) => {
  await lab.open('?present#/two-phase/blocked-participants');
  await conclude(lab);
  await expect(lab.narration).toHaveAttribute('data-kind', 'ending');
  await expectWholeText(page, mainOf(page));
  await expect(page.getByText('Try this')).toBeHidden();
  expect(await heightOf(lab.cluster)).toBeGreaterThanOrEqual(0.6 * 720);
});

test('a presentation hides an empty remark box, and its picture stays in place', async ({ lab, page }) => {
  await lab.open(`?present${await linkTo(TWO_RUNS)}`);
  const band = page.getByRole('region', { name: 'Author’s remarks' });
  await expect(band).toContainText('Watch the leader.');
  await lab.settles();
  await expectWholeText(page, mainOf(page));
  const height = await heightOf(lab.cluster);
  expect(height).toBeGreaterThanOrEqual(0.6 * 720);
  await lab.goOn();
  await expect(band).toHaveCSS('border-width', '0px');
  expect(await heightOf(band)).toBe(await heightOf(band.getByRole('button', { name: 'Next remark' })));
  expect(await heightOf(lab.cluster)).toBe(height);
});

for (const id of ['figure-8', 'why-majority'])
  test(`the presented result of ${id} is whole, and leaves 60% of the height to the picture`, async ({ lab, page }) => {
    await lab.open(`?present#lesson=${id}`);
    await expect(lab.lesson).toBeVisible();
    await expect(async () => {
      await lab.press('n');
      await expect(lab.lesson).toHaveAttribute('data-step', 'result', { timeout: 200 });
    }).toPass({ intervals: [0] });
    await expectWholeText(page, mainOf(page));
    expect(await heightOf(lab.cluster)).toBeGreaterThanOrEqual(0.6 * 720);
  });

test('a long rule that is off is presented on one line, beside the title of the picture', async ({ lab, page }) => {
  await lab.open('?present#/zab/zk-3911');
  const label = page.locator('[data-part=rules-off]');
  await expectWholeText(page, label);
  const { x, width, height } = (await label.boundingBox())!;
  expect(height).toBeLessThan(2 * 24);
  expect(x + width).toBeLessThan((await page.getByRole('button', { name: /^History/ }).boundingBox())!.x);
});

for (const height of runsAllCases() ? HEIGHTS_PX : [Math.min(...HEIGHTS_PX)])
  test(`at ${height} px, both runs’ sentences are whole at every round of a comparison`, async ({ lab, page }) => {
    await page.setViewportSize({ width: 1280, height });
    await lab.open('#/raft/election-and-write');
    await lab.command('Compare with');
    await page.getByRole('radio', { name: 'Ready-made pair' }).check();
    await page.getByRole('combobox', { name: 'Ready-made pair' }).selectOption('figure-8-broken');
    await page.getByRole('button', { name: 'Compare', exact: true }).click();
    await expect(lab.node('n1')).toHaveCount(2);
    const ending = page.locator('[data-part=round][data-kind=ending]');
    const narration = page.locator('[data-part=pane]:has(> [data-part=round])');
    while (!(await ending.isVisible())) {
      await lab.goOn();
      await expect.poll(() => findClippedText(narration)).toEqual([]);
    }
  });

test('the store’s picture is whole under a long conclusion', async ({ lab, page }) => {
  const plan = ['1s crash leader:s1', '2s crash leader:s2', '3s crash r1'];
  await lab.open(`#/store?${await encodeLoadTest(store, smallStoreTest({ plan, settings: { shards: 8 } }))}`);
  await expectMeasured(page);
  await expectWholeText(page, page.locator('[data-whole]'));
  await expectWholeText(page, page.locator('[data-part=headline]'));
});

test('the placement’s changes stay in view beside own keys', async ({ lab, page }) => {
  await lab.open('#placement');
  await page.getByRole('combobox', { name: 'Keys', exact: true }).selectOption({ label: 'Your own keys' });
  await page.getByRole('textbox', { name: 'Keys, one per line' }).fill('alice\nbob\ncarol');
  await expect(page.getByRole('region', { name: /^Owner of each key/ })).toContainText('carol');
  await expectWholeText(page, page.locator('[data-part=panel]'));
});

test('Earlier drafts is in view beside a long list of remarks', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#/raft/election-and-write');
  await lab.settles();
  await lab.press('Shift+E');
  await page.getByRole('textbox', { name: 'Your remark' }).fill('An earlier draft.');
  await expect(page.getByText('Draft saved')).toBeVisible();
  const remarks = Array.from({ length: 12 }, (_, index) => `${400 + 50 * index}ms: Remark ${index}.`);
  await page.evaluate((hash) => void (location.hash = hash), await linkTo({ ...TWO_RUNS, remarks }));
  await page.getByRole('button', { name: /^Run 1 of 2/ }).click();
  await page.getByRole('button', { name: 'Edit a copy' }).click();
  await page.getByRole('button', { name: 'Title and remarks…' }).click();
  await expectWholeText(page, page.getByRole('dialog').getByText('Earlier drafts'));
});

test('key placement is presented with a remote control, and saved as a picture', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#placement');
  const headline = page.locator('[data-part=headline] [data-line=say]');
  await expect(headline).toContainText('Adding n6 moves 17.5% of the keys.');
  const dialog = await openDialog(lab);
  const preview = await dialog.getByRole('img', { name: 'Preview' }).getAttribute('src');
  const { words } = await readTexts(page, decodeURIComponent(preview!.replace(/^.*?,/, '')));
  expect(words).toMatch(/^Consistent hashing 17\.5% .*Adding n6 moves 17\.5% of the keys\./);
  expect(await findings(lab, '[role=dialog]')).toEqual([]);
  const png = await saved(page, () => dialog.getByRole('button', { name: 'Save' }).click());
  expect([png.toString('latin1', 1, 4), png.readUInt32BE(16)]).toEqual(['PNG', 1_920]);
  await expect(dialog).toBeHidden();

  await lab.fromMenu('menuitem', 'Presentation mode');
  await expect(lab.site).toBeHidden();
  await expect(page.getByRole('menu')).toHaveCount(0);
  await expectWholeText(page, mainOf(page));
  expect(await heightOf(mainOf(page).locator('div:has(> div > section canvas)'))).toBeGreaterThanOrEqual(0.6 * 720);
  await page.keyboard.press('PageUp');
  await expect(headline).not.toContainText('Adding n6');
  await page.keyboard.press('Escape');
  await expect(lab.site).toBeVisible();
  await expect(headline).toBeVisible();
});
