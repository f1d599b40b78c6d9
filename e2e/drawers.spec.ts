// Tests the header, the drawers and the menus of the run screen.
import { plugins } from '#protocols/index.ts';
import { expect, linkTo, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const CORE = { raft: 'Raft', paxos: 'Paxos', zab: 'ZAB', 'two-phase': 'Two-phase commit', ring: 'Hash ring' };

test('each of the five core subjects is one click away, and opens with its first story', async ({ lab, page }) => {
  await lab.open('#/three-phase/three-phases');
  for (const [name, title] of Object.entries(CORE)) {
    const tab = page.getByRole('group', { name: 'Subjects' }).getByRole('button', { name: title, exact: true });
    await tab.click();
    await expect(lab.root).toHaveAttribute('data-protocol', name);
    await expect(tab).toHaveAttribute('aria-current', 'true');
    const { scenarios, strings } = await plugins.find((source) => source.name === name)!.load();
    const { id } = scenarios.find(({ isStory }) => isStory)!;
    await expect(lab.sentence).toHaveText(strings.en.scenarios[id]!.title);
    await expect(lab.next).toHaveText('Next round');
    await expect(lab.playButton).toHaveText('Play');
  }
});

test('the Timeline keeps the event and is remembered, and a link without “open” opens it', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openRun({ length: 60, open: 'none' });
  await expect(lab.timeline).toHaveCount(0);
  await lab.openTab('Timeline');
  await expect(lab.why).toContainText('event 60 ');
  await page.goto('./favicon.svg');
  await lab.open('#lesson=election');
  await expect(lab.timeline).toBeVisible();
  await page.getByRole('button', { name: 'Close Timeline' }).click();
  await page.goto('./favicon.svg');
  await lab.open('#lesson=election');
  await expect(lab.drawerButton('Timeline')).toHaveAttribute('aria-pressed', 'false');
  await lab.open(await linkTo({ length: 60 }));
  await expect(lab.timeline).toBeVisible();
});

const BUTTONS = [
  ...['Play', 'Back', 'Next round', 'Crash', 'Partition', 'Network', 'Heal', 'Request', 'Undo', 'Copy link'],
  ...['Go to the start', 'Previous event', 'Next event', 'Previous key event', 'Next key event'],
  ...['Go to cause', 'Go to effect', 'Zoom in (W)', 'Zoom out (S)', 'Rules', 'Settings', 'Branches'],
  'Search or ask…',
  'Show an order that explains the operations (O)',
];

const MENUS = {
  Menu: [
    /^Redo/,
    /^New scenario/,
    /^Edit the start/,
    /^Edit the steps/,
    /^Start again/,
    /^Write your own protocol/,
    /^Open a file/,
    /^Share a link/,
    /^Save a picture/,
    /^Compare with/,
    /^Presentation mode/,
    /^Help and shortcuts/,
    /^Tour of the lab/,
    /^Tools/,
    /^Dark/,
  ],
  'More subjects and tools': [/^About Raft/, /^Multi-Paxos/, /^Build a store/, /^Find violations/, /^Make an exercise/],
  '5 servers': [/^9/],
  Branches: [/original run/, /^Compare with/, /^Rename/],
};

test('with the drawers open, every command is a button or an item of one menu', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openRun({ length: 150, at: 100, open: 'timeline.laws' });
  await lab.node('n2').press('c'); // Acting in the past adds the menu of branches.
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await lab.press('Escape');
  for (const name of BUTTONS) await expect(button(name)).toBeInViewport();
  await expect(page.getByRole('combobox', { name: 'Speed' })).toBeInViewport();
  await expect(page.getByRole('textbox', { name: /^Find messages/ })).toBeInViewport();
  for (const [name, expected] of Object.entries(MENUS)) {
    await button(name).click();
    const items = page.locator('[role^=menuitem]');
    await expect(items).toContainText(expected);
    await lab.press('Escape');
    await expect(items).toHaveCount(0);
  }
});

test('the State tab lists what an event changed, and the explanation is a sentence', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openRun({ length: 300, at: 0 });
  await page.evaluate(() => {
    const { moments } = window.lab.store.getState().branch;
    window.lab.seek(moments.findIndex(({ effects }) => effects.some(({ type }) => type === 'reply')));
  });
  await lab.openTab('State');
  const changes = page.getByRole('table', { name: 'Changed by this event' });
  await expect(lab.details.getByRole('region', { name: 'Servers' })).toContainText(/leader · term \d/);
  await expect(changes).toHaveCount(0);
  await page.getByText('Raw state').click();
  await expect(changes.getByRole('row', { name: 'c1 waiting for x = 1 none' })).toBeVisible();
  await expect(lab.why).toContainText('The request “x = 1” from c1 succeeded.');
  await expect(lab.why).not.toContainText('→');
});

test('a run that ends without faults shows no warning', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#/two-phase/one-transaction?view=lab');
  await lab.openTab('State');
  await expect(page.locator('[data-warns]', { hasText: 'No further events' })).toHaveAttribute('data-warns', 'false');
});

test('a scenario opens with its own picture, and a reload keeps the one that the user chose', async ({ lab, page }) => {
  await lab.open('#/two-phase/presumed-commit');
  await expect(lab.picture.getByRole('table', { name: 'Logs' })).toBeVisible();
  await lab.openPicture('Transactions');
  await expect(page).toHaveURL(/&open=none$/);
  await page.reload();
  await expect(lab.pictureTitle).toHaveText('Transactions');
});

test('in a busy run, Clients folds older operations, and State leaves values to its table', async ({ lab }) => {
  const plan = '300ms request c1 workload 60ms\n300ms request c2 workload 60ms';
  await lab.openRun({ clients: ['c1', 'c2'], plan, length: 500, open: 'clients' });
  const [count] = /\d+ operations/.exec((await lab.strip.textContent())!)!;
  await expect(lab.details).toContainText(`Linearizable so far (${count})`);
  const second = lab.details.getByRole('button', { name: 'c2', exact: true });
  await expect(second).toBeInViewport();
  const { y } = (await second.boundingBox())!;
  const fold = lab.details.getByRole('button', { name: /older operations/ }).first();
  await fold.click();
  await expect.poll(async () => (await second.boundingBox())?.y).toBeGreaterThan(y);
  await lab.openTab('State');
  await expect(lab.details.getByRole('region', { name: 'Servers' })).toHaveText(/^[^=]+leader · term[^=]+$/);
});

test('the bar names its buttons on laptops and tablets, and a tablet keeps the picture beside a drawer', async ({
  lab,
  page,
}) => {
  const unnamed = (part: string): Promise<readonly string[]> =>
    lab.controls
      .locator(`[data-part=${part}] button > span`)
      .evaluateAll((labels) =>
        labels
          .filter(
            (one) => getComputedStyle(one).clipPath !== 'none' || one.getBoundingClientRect().right > innerWidth - 16,
          )
          .map((one) => one.textContent),
      );
  await lab.open('#/ring/clockwise-write');
  await expect(lab.controls.getByRole('button', { name: 'Add a server' })).toBeVisible();
  await expect(lab.controls.locator('[data-part=drawers] button > span')).toHaveCount(5);
  for (const width of [1440, 1366, 1280, 1100, 1024]) {
    await page.setViewportSize({ width, height: 650 });
    await expect.poll(() => unnamed('drawers')).toEqual([]);
    await expect(lab.controls).toHaveJSProperty('offsetHeight', 56);
  }
  await page.setViewportSize({ width: 820, height: 1180 });
  await lab.drawerButton('State').click();
  await expect(page.locator('main[data-side]')).toBeVisible();
  await expect(lab.picture).toBeVisible();
  expect([...(await unnamed('hints')), ...(await unnamed('drawers'))]).toEqual([]);
});
