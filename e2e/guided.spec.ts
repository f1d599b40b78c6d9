/** Tests the guided view. With reduced motion every caption waits for a press, so nothing depends on timing. */
import type { Page } from '@playwright/test';
import { plugins } from '#protocols/index.ts';
import { findingsLightAndDark } from './axe.ts';
import { expect, linkTo, test, type Lab } from './lab.ts';
import { labelProblems } from './stage-labels.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1440, height: 900 } });
test.beforeEach(({ lab }) => lab.prefer({ guides: true, view: 'guided' }));

const SIZES = [
  { width: 1100, height: 700 },
  { width: 390, height: 844 },
  { width: 1440, height: 900 },
] as const;

const guided = (page: Page) => page.locator('main[data-view=guided]');
const sentence = (page: Page) => guided(page).locator('[data-line=say]');
const slider = (page: Page) => page.getByRole('slider', { name: 'Steps' });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function openGuide(lab: Lab, address: string): Promise<void> {
  await lab.open(address);
  await expect(button(lab.page, 'Next')).toBeVisible();
  await expect(lab.root).toHaveAttribute('data-status', 'paused');
  await expect(lab.page.locator('[data-values]').first()).toBeVisible();
}

/** Goes to the next caption. Returns false at a task or at the end, where Next does not apply. */
async function goOn({ page, root }: Lab): Promise<boolean> {
  const caption = page.getByRole('region', { name: 'Guide', exact: true });
  if (!(await button(page, 'Next').isVisible())) return false;
  const before = await caption.textContent();
  await page.keyboard.press('ArrowRight');
  await expect(caption).not.toHaveText(before!);
  await expect(root).toHaveAttribute('data-status', 'paused');
  return true;
}

/** The picture is laid out again a frame after its size has changed. */
async function expectClearPicture(page: Page, when: string): Promise<void> {
  await expect.poll(() => labelProblems(page), { message: when, timeout: 3_000 }).toEqual([]);
}

for (const { name, load } of plugins) {
  test(`${name}: values are shown, and nothing overlaps or is clipped`, async ({ lab, page }) => {
    const { id, scenario } = (await load()).scenarios[0]!;
    await openGuide(lab, `#/${name}/${id}`);
    await expect(page.getByRole('tab')).toHaveCount(0);
    for (let step = 0; step < 3; step++) {
      for (const size of SIZES) {
        await page.setViewportSize(size);
        await expectClearPicture(page, `caption ${step} at ${size.width} px`);
        await expect(button(page, 'Back')).toBeInViewport({ ratio: 1 });
        await expect(slider(page)).toBeInViewport({ ratio: 1 });
        expect(await page.evaluate(() => document.scrollingElement!.scrollWidth)).toBeLessThanOrEqual(size.width);
      }
      const shown = await page
        .locator('[data-values]')
        .evaluateAll((all) => all.map((one) => one.getAttribute('data-values')));
      expect(shown).toEqual(expect.arrayContaining([...scenario.servers]));
      if (!(await goOn(lab))) break;
    }
    expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
  });
}

for (const name of ['paxos', 'zab', 'chubby', 'redlock']) {
  test(`${name}: no label overlaps in the Lab view during the first rounds`, async ({ lab, page }) => {
    const { id, scenario } = (await plugins.find((source) => source.name === name)!.load()).scenarios[0]!;
    await lab.prefer({ guides: false, view: 'lab' });
    await lab.open(`#/${name}/${id}`);
    await expect(lab.node(scenario.servers[0]!)).toBeVisible();
    await lab.settles();
    for (let round = 0; round < 10; round++) {
      const seq = await lab.root.getAttribute('data-seq');
      await lab.press('Shift+ArrowRight');
      await expect(lab.root).not.toHaveAttribute('data-seq', seq!);
      await expect(lab.root).toHaveAttribute('data-status', /^(paused|stuck)$/);
      await expectClearPicture(page, `round ${round}`);
      // A run of Paxos ends when its value is chosen.
      if ((await lab.root.getAttribute('data-status')) === 'stuck') break;
    }
  });
}

test('Next and Back jump between captions, by button, key and slider', { tag: '@smoke' }, async ({ lab, page }) => {
  await openGuide(lab, '#/two-phase/one-transaction');
  const place = async () => [await sentence(page).textContent(), await lab.root.getAttribute('data-seq')];
  const first = await place();
  await button(page, 'Next').click();
  await expect(sentence(page)).not.toHaveText(first[0]!);
  await expect(lab.root).toHaveAttribute('data-status', 'paused');
  const second = await place();
  await button(page, 'Back').click();
  await expect.poll(place).toEqual(first);
  await lab.press('ArrowRight');
  await expect.poll(place).toEqual(second);
  await slider(page).press('Home');
  await expect.poll(place).toEqual(first);
  await button(page, 'Why?').press('Enter');
  await expect(button(page, 'Why?')).toHaveAttribute('aria-expanded', 'true');
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
});

test('switching views keeps the event and is remembered, and a shared run opens in the Lab view', async ({
  lab,
  page,
}) => {
  await openGuide(lab, '#/two-phase/one-transaction');
  const seq = await lab.root.getAttribute('data-seq');
  await button(page, 'Lab').click();
  await expect(page.getByRole('tablist')).toBeVisible();
  await expect(lab.root).toHaveAttribute('data-seq', seq!);
  await page.goto('./favicon.svg');
  await lab.open('#lesson=election');
  await expect(button(page, 'Lab')).toHaveAttribute('aria-pressed', 'true');
  await button(page, 'Guided').click();
  await expect(guided(page)).toBeVisible();
  await page.goto('./favicon.svg');
  await lab.open(await linkTo({ length: 60 }));
  await expect(page.getByRole('tablist')).toBeVisible();
});

test('a lesson is answered by keyboard, and “Why?” cannot give the answer away', async ({ lab, page }) => {
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  await lab.open('#lesson=figure-8');
  await expect(button(page, 'Begin')).toBeFocused();
  await expect(guided(page)).toBeVisible();
  await expect(async () => {
    await lab.press('ArrowRight');
    await expect(lesson).toHaveAttribute('data-step', 'question', { timeout: 200 });
  }).toPass({ intervals: [1] });
  await expect(button(page, 'Why?')).toHaveCount(0);
  await lab.press('Tab', 'Enter');
  await expect(lesson).toHaveAttribute('data-step', 'run');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a tap on a server answers the question', async ({ lab, page }) => {
    await lab.open('#lesson=election');
    await expect(guided(page)).toBeVisible();
    await button(page, 'Begin').tap();
    await expect(guided(page)).toContainText('Which server');
    await lab.node('n3').tap();
    await expect(sentence(page)).toContainText('expires first');
  });

  test('the button for the second picture does not cover the cluster', async ({ lab, page }) => {
    await openGuide(lab, '#/primary-backup/replication-lag');
    const swap = (await button(page, 'Logs').boundingBox())!;
    const cluster = (await page.getByRole('region', { name: 'Cluster', exact: true }).boundingBox())!;
    expect(swap.y + swap.height).toBeLessThanOrEqual(cluster.y);
  });

  test('the status bar shows the whole sentence of a failure that is not guaranteed', async ({ lab, page }) => {
    await lab.prefer({ guides: false, view: 'lab' });
    await lab.open('#/redis-lock/failover-hole?view=lab');
    await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: 'Maximum' });
    const text = page.locator('[data-part=laws] [data-outcome=failed-not-guaranteed] > span');
    await expect(text).toContainText('after a failover.');
    expect(await text.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
    await expect(text).toBeInViewport({ ratio: 1 });
  });
});

test('a task is done with the button on its server', async ({ lab, page }) => {
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  await lab.open('#lesson=paused-leader');
  await expect(button(page, 'Begin')).toBeFocused();
  const resume = page.getByRole('region', { name: 'Cluster', exact: true }).getByRole('button', { name: 'Resume n1' });
  await expect(async () => {
    await lab.press('ArrowRight');
    await expect(resume).toBeVisible({ timeout: 500 });
  }).toPass({ intervals: [1] });
  await resume.click();
  await expect(lesson).toHaveAttribute('data-step', 'run');
  await expect(lab.node('n1')).not.toHaveAccessibleName(/paused/);
});
