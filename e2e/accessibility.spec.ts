// Checks that axe finds no serious violations in light and dark themes and on a phone, with faults and with each dialog
// open.
import { sample } from '#testing/vitest/sample.ts';
import { expectNotScrolling, findings, findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';
import { testOnSharedPages } from './shared-pages.ts';

/** A run with a crash, a partition, a waiting client and a paused node. */
const troubled = {
  length: 230,
  script: ['150 597 crash n2', '151 600 partition n1,n2 | n3,n4,n5', '160 640 request c1 put y 2', '161 640 pause n5'],
} as const;

test('the whole page is accessible in light and dark while it shows faults', async ({ lab, page }) => {
  await lab.openRun({ ...troubled, open: 'timeline.state' });
  await expect(page.getByRole('img', { name: /^Partition/ })).toBeVisible();
  await lab.node('n4').press('Enter');
  await lab.stepUntil(lab.message(''));
  await lab.message('').first().press('h');
  await expect(lab.message('.*, held').first()).toBeVisible();
  expect(await findings(lab), 'light').toEqual([]);
  await page.emulateMedia({ colorScheme: 'dark' });
  expect(await findings(lab), 'dark').toEqual([]);
});

/** A picture or a tab, how it is opened, and a window that is tall enough for it. A tall window is expensive to draw. */
const VIEWS: readonly (readonly [name: string, open: (lab: Lab) => Promise<void>, height: number])[] = [
  ['Logs', (lab) => lab.openLegend(), 1_000],
  ['Terms', (lab) => lab.openPicture('Terms'), 2_500],
  ['State', (lab) => lab.openTab('State'), 2_500],
  ['Clients', (lab) => lab.openTab('Clients'), 2_500],
  ['Checks', (lab) => lab.openTab('Checks'), 8_000],
  ['Rules', (lab) => lab.openRules(), 12_000],
  ['Settings', (lab) => lab.openRules('Settings'), 4_000],
];

testOnSharedPages('pictures and tabs are accessible in light and dark', {
  cases: sample('views', VIEWS, { oneIn: 8 }).map(([name, open, height]) => ({ name, open, height })),
  prepare: (lab) => lab.openRun({ ...troubled, open: 'n4' }),
  async check(lab, { name, open, height }) {
    const { page } = lab;
    await page.setViewportSize({ width: 1280, height });
    await open(lab);
    const isPicture = (await lab.pictureTitle.textContent()) === name;
    const content = isPicture
      ? lab.picture.locator('[data-part=picture]')
      : page.getByRole('tabpanel', { name: name === 'Rules' || name === 'Settings' ? 'Checks' : name });
    await expect(content).toBeVisible();
    await expect(lab.root).not.toHaveAttribute('data-loading');
    const region = `section[aria-label="${isPicture ? 'Main picture' : 'Details'}"]`;
    expect(await findingsLightAndDark(lab, region), name).toEqual([]);
    await expectNotScrolling(content);
  },
});

const fromMenu = (of: (lab: Lab) => ReturnType<Lab['node']>, item: RegExp) => async (lab: Lab) => {
  await of(lab).focus();
  await lab.press('Shift+F10');
  await lab.page.getByRole('menuitem', { name: item }).click();
};

const DIALOGS: readonly (readonly [name: string, open: (lab: Lab) => Promise<void>])[] = [
  ['request', (lab) => lab.command('Send a client request')],
  ['partition', (lab) => lab.command('Partition the cluster')],
  [
    'network',
    async (lab) => {
      await lab.command('Network: latency and loss');
      await lab.network.getByRole('button', { name: 'All links, Latency' }).click();
    },
  ],
  [
    'scenario',
    async (lab) => {
      await lab.command('New scenario');
      for (const part of await lab.page.getByRole('dialog').locator('summary').all()) await part.click();
    },
  ],
  [
    'cluster',
    async (lab) => {
      await lab.command('Your own cluster');
      await lab.page.getByRole('button', { name: 'Two data centres' }).click();
      await lab.page.getByRole('textbox', { name: 'Main – Standby' }).fill('');
    },
  ],
  ['share', (lab) => lab.command('Share a link')],
  ['compare', (lab) => lab.command('Compare with')],
  ['help', (lab) => lab.command('Help and shortcuts')],
  ['palette', (lab) => lab.press('Control+k')],
  ['clock', fromMenu((lab) => lab.node('n1'), /^Set the clock/)],
  ['disk', fromMenu((lab) => lab.node('n1'), /^Slow down its disk/)],
  ['delay', fromMenu((lab) => lab.message('').first(), /^Deliver later/)],
  [
    'branches',
    async (lab) => {
      await lab.page.getByRole('button', { name: 'Branches' }).click();
      await lab.page.getByRole('menuitem', { name: /Rename/ }).click();
    },
  ],
];

testOnSharedPages('dialogs are accessible in light and dark', {
  cases: sample('dialogs', DIALOGS, { oneIn: 8 }).map(([name, open]) => ({ name, open })),
  async prepare(lab) {
    await lab.openRun({ ...troubled, at: 200 });
    await lab.node('n3').press('c'); // Acting in the past creates a second branch to compare.
    await lab.rests(201);
    await lab.stepUntil(lab.message(''));
  },
  async check(lab, { name, open }) {
    const { page } = lab;
    await open(lab);
    await expect(page.getByRole('dialog')).toBeVisible();
    expect(await findingsLightAndDark(lab, '[role=dialog]'), name).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  },
});

/** Counts the colours on each canvas of the page. A solid block has one. */
const coloursOnCanvases = (lab: Lab): Promise<readonly number[]> =>
  lab.page.locator('canvas').evaluateAll((canvases: HTMLCanvasElement[]) =>
    canvases.map((canvas) => {
      const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d', { willReadFrequently: true })!;
      copy.drawImage(canvas, 0, 0);
      const { data } = copy.getImageData(0, 0, canvas.width, canvas.height);
      return new Set(new Uint32Array(data.buffer)).size;
    }),
  );

test('with forced colours, canvases are still drawn and tabs and entries are distinguishable', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await page.emulateMedia({ forcedColors: 'active' });
  const picture = async () => expect.poll(async () => Math.min(...(await coloursOnCanvases(lab)))).toBeGreaterThan(20);
  await lab.openRun({ ...troubled, open: 'timeline.state' });
  await picture();
  expect(await findings(lab)).toEqual([]);
  const looks = (selected: boolean) =>
    page
      .getByRole('tab', { selected })
      .first()
      .evaluate((tab) => getComputedStyle(tab).boxShadow);
  expect(await looks(true)).not.toBe(await looks(false));
  const fills = await lab
    .entry(/^n3, (index|entry) \d+, /)
    .evaluateAll((cells) => [...new Set(cells.map((cell) => getComputedStyle(cell).backgroundColor))]);
  expect(fills.length).toBeGreaterThan(1);
  await lab.open('#placement');
  await expect(page.locator('canvas').nth(1)).toBeVisible(); // The second canvas is the timeline's.
  await picture();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('every part of the page is accessible', async ({ lab }) => {
    skipUnlessSampled();
    await lab.openRun({ ...troubled, open: 'none' });
    await lab.node('n4').locator('circle').first().tap();
    await expect(lab.selected).toBeVisible();
    expect(await findings(lab), 'the card').toEqual([]);
    for (const tab of ['State', 'Timeline'] as const) {
      await lab.openTab(tab);
      expect(await findings(lab), tab).toEqual([]);
    }
  });
});
