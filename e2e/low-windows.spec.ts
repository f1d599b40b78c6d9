// Tests that laptops and phones keep the content of the run screen in view, and that no page loses any when enlarged.
import { routes } from '#ui/root/routes.ts';
import { hiddenPixels } from './hidden-pixels.ts';
import { expect, test, type Lab } from './lab.ts';
import { findLostContent } from './lost-content.ts';
import { RESULTS } from './page-results.ts';
import { testOnSharedPages } from './shared-pages.ts';
import { showRun } from './show-run.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1366, height: 650 } });

test('all of Figure 7 is in view on a laptop and on a phone', async ({ lab, page }) => {
  await lab.open('#/raft/figure-7');
  for (const size of [
    { width: 1366, height: 650 },
    { width: 390, height: 664 },
    { width: 844, height: 390 },
  ]) {
    await page.setViewportSize(size);
    for (const [cell, term] of Object.entries({ '0:1': '1', '4:12': '7', '6:11': '3' })) {
      const entry = lab.picture.locator(`[data-cell="${cell}"]`);
      await expect(entry).toHaveText(term);
      await expect(entry).toBeInViewport({ ratio: 0.95 });
    }
    await expect.poll(async () => (await lab.cluster.boundingBox())!.height).toBeGreaterThanOrEqual(240);
  }
});

test('the Timeline keeps the present in view when a drawer narrows it', async ({ lab }) => {
  await lab.open('#/raft/election-and-write');
  await expect(lab.sentence).toBeVisible();
  await lab.goOn();
  await lab.openTab('Timeline');
  const handle = lab.page.locator('[data-away]');
  await expect(handle).toHaveAttribute('data-away', 'false');
  // The first window leaves room ahead, so this moves the present to its far end.
  await lab.press('a', 'a', 'a');
  await expect.poll(async () => (await handle.boundingBox())!.x).toBeGreaterThan(0.8 * lab.page.viewportSize()!.width);
  const place = await handle.getAttribute('style');
  await lab.openTab('Checks');
  await expect(handle).not.toHaveAttribute('style', place!);
  await expect(handle).toHaveAttribute('data-away', 'false');
});

test('a guide leaves the stage as much room as plain rounds do, at every step', async ({ lab, page }) => {
  await lab.open('#/raft/election-and-write');
  await lab.settles();
  const plain = await lab.cluster.boundingBox();
  await showRun(page, '#/store/one-request');
  const phases = new Set<string | undefined>();
  while (!phases.has('ended')) {
    phases.add(
      await lab.guide.evaluate(({ dataset }) => (dataset['asking'] === 'true' ? 'question' : dataset['phase'])),
    );
    expect(await lab.cluster.boundingBox()).toEqual(plain);
    expect(await hiddenPixels(lab.guide.locator('..'))).toBeLessThanOrEqual(1);
    const action = page.locator(':is([data-asking=true], [data-task]) [data-actions] button').last();
    if (await action.isVisible()) await action.click();
    else if (await lab.canGoOn()) await lab.goOn();
    await page.evaluate(() => window.lab.screen.queue(async () => {}));
  }
  expect(phases).toContain('question');
});

test('a lesson’s long title leaves its buttons in view on a phone', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await lab.open('#lesson=partitioned-writes');
  const buttons = page.getByRole('button', { name: 'All lessons' }).locator('..').getByRole('button');
  await expect(buttons.last()).toBeInViewport({ ratio: 1 });
});

/** A 1440-pixel window at 200% zoom, and a phone on its side. */
const LOW_SIZES = [
  { width: 719, height: 445 },
  { width: 844, height: 390 },
];

const FILES: Readonly<Record<string, string>> = {
  '#/tools/trace': 'sends\nalice {"alice":1}\nreceives\nbob {"alice":1,"bob":1}\n',
  '#/tools/history': ['invoke :f :write :value 1', 'ok :f :write :value 1', 'invoke :f :read', 'ok :f :read :value 2']
    .map((event) => `{:process 0 :type :${event}}\n`)
    .join(''),
};

async function expectNothingLost({ page, root }: Lab): Promise<void> {
  await expect(root).not.toHaveAttribute('data-loading');
  for (const size of LOW_SIZES) {
    await page.setViewportSize(size);
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
    await expect.poll(() => findLostContent(page), `${size.width}×${size.height}`).toEqual([]);
  }
}

async function checkPage(lab: Lab, address: string): Promise<void> {
  const { page } = lab;
  const title = await page.title();
  await page.goto(`./${address}`);
  await expect(page).not.toHaveTitle(title);
  await expect(page.locator(`[data-page] ${RESULTS[address] ?? 'h1'}`).first()).toBeAttached({ timeout: 60_000 });
  await expectNothingLost(lab);
  if (!(address in FILES)) return;
  await lab.drop('input.txt', FILES[address]!);
  await expect(page.locator('[data-diagram]')).toBeVisible();
  await expectNothingLost(lab);
}

async function checkRun(lab: Lab, address: string): Promise<void> {
  await showRun(lab.page, address);
  for (let round = 0; round < 3; round++) await lab.goOn();
  await expectNothingLost(lab);
}

const STORIES = [
  'raft/election-and-write',
  'paxos/choosing-a-value',
  'zab/epoch-and-write',
  'two-phase/all-or-nothing',
  'ring/clockwise-write',
];

testOnSharedPages('a low window loses no content', {
  cases: [
    ...STORIES.map((path) => ({ name: `#/${path}`, check: checkRun })),
    ...routes.filter(({ path }) => path !== '').map(({ path }) => ({ name: `#/${path}`, check: checkPage })),
  ],
  prepare: (lab) => lab.openRun({ length: 1, open: 'none' }),
  check: (lab, { name, check }) => check(lab, name),
});

test('the check for lost content finds a squeezed picture, a squeezed list and clipped text', async ({ page }) => {
  await page.setContent(`<main>
    <canvas height="2"></canvas>
    <div style="overflow: auto; height: 10px"><p>reachable</p></div>
    <div style="overflow: hidden; height: 40px"><p>shown</p><p>lost</p></div>
  </main>`);
  expect(await findLostContent(page)).toEqual([
    'a picture is 2 px high',
    'a scrolling area is 10 px high',
    '“lost” is cut off',
  ]);
});
