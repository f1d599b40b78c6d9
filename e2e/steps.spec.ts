// Tests the list of steps, and that a new size keeps the steps.
import type { Locator } from '@playwright/test';
import { sample } from '#testing/vitest/sample.ts';
import { expect, test, type Lab } from './lab.ts';
import { findingsLightAndDark } from './axe.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const panelOf = (lab: Lab): Locator => lab.page.getByRole('tabpanel', { name: 'Steps' });
const rowsOf = (lab: Lab): Locator => panelOf(lab).getByRole('listitem');
const button = (lab: Lab, name: string | RegExp): Locator => panelOf(lab).getByRole('button', { name, exact: true });
const field = (lab: Lab, name: string): Locator => panelOf(lab).getByRole('textbox', { name, exact: true });
const undoOf = (lab: Lab): Locator => lab.faults.getByRole('button', { name: 'Undo' });

/** Opens a scenario without its guide's tasks, acts at these times, and opens the list. */
async function openList(lab: Lab, scenario: string, ...actions: readonly (readonly [number, string, string])[]) {
  await lab.prefer({ guides: false });
  await lab.open(`#/${scenario}`);
  await lab.settles();
  for (const [at, type, node] of actions)
    await lab.page.evaluate((one) => window.lab.choose({ type: one.type as 'crash', node: one.node }, one.at), {
      at,
      type,
      node,
    });
  await lab.page.getByRole('button', { name: 'Edit steps' }).click();
  await expect(rowsOf(lab).first()).toBeVisible();
}

const openRaft = (lab: Lab) => openList(lab, 'raft/election-and-write', [700, 'crash', 'n1'], [900, 'restart', 'n1']);
const RAFT_ROWS = [/^600 ms Write x = 1 on the leader/, /^700 ms Crash n1/, /^900 ms Restart n1/];

async function reload(lab: Lab): Promise<void> {
  await lab.page.evaluate(() => window.lab.screen.queue(async () => {}));
  await lab.page.reload();
  await lab.settles();
}

test('steps can be changed, added, repeated and deleted with the keyboard, and the focus follows', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await openRaft(lab);
  await button(lab, 'Edit 600 ms, Write x = 1 on the leader').press('Enter');
  await expect(field(lab, 'Action')).toBeFocused();
  await expect(field(lab, 'Action')).toHaveValue('write x = 1 on leader');
  await lab.press('Control+a');
  await page.keyboard.type('write x = 42 on n3\n');
  await expect(button(lab, 'Edit 600 ms, Write x = 42 on n3')).toBeFocused();
  await expect(lab.picture).toContainText('x = 42');

  await button(lab, /^Edit 700 ms/).press('Enter');
  await lab.press('Escape');
  await expect(button(lab, /^Edit 700 ms/)).toBeFocused();
  await lab.press('Enter');
  await field(lab, 'Time').fill('0.5 s');
  await lab.press('Enter');
  await expect(button(lab, 'Edit 500 ms, Crash n1')).toBeFocused();

  await lab.press('Enter');
  await button(lab, 'Repeat…').press('Enter');
  await expect(panelOf(lab).getByRole('combobox', { name: 'Repeat up to' })).toBeFocused();
  await page.keyboard.press('End');
  await expect(field(lab, 'Every')).toHaveValue('800 ms');
  await field(lab, 'More times').fill('1');
  await lab.press('Enter');
  await expect(rowsOf(lab)).toHaveText([
    /^500 /,
    /^600 /,
    /^900 /,
    /^1,300 ms Crash/,
    /^1,400 ms Write/,
    /^1,700 ms Restart/,
  ]);
  await expect(button(lab, /^Edit 500 ms/)).toBeFocused();

  await lab.press('Enter');
  await button(lab, 'Delete').press('Enter');
  await expect(button(lab, /^Edit 600 ms/)).toBeFocused();
  await expect(rowsOf(lab).nth(1)).toContainText('Not done: n1 is up.');
  await expect(panelOf(lab).getByRole('status').first()).toHaveText('1 step could not be done.');

  await button(lab, 'Add a step').press('Enter');
  await field(lab, 'Time').fill('800');
  await field(lab, 'Action').fill('power failure n1');
  await lab.press('Enter');
  await expect(button(lab, 'Edit 800 ms, Power failure on n1')).toBeFocused();
  await expect(panelOf(lab)).not.toContainText('Not done');
  await button(lab, /^1,300 ms Crash/).press('Enter');
  await expect(button(lab, /^1,300 ms Crash/)).toHaveAttribute('aria-current', 'step');
  await expect(lab.root).toHaveAttribute('data-now', '1300');
});

test('bad text gets a message in its field, and an unchanged form changes nothing', async ({ lab }) => {
  await openRaft(lab);
  await button(lab, /^Edit 700 ms/).click();
  await field(lab, 'Action').fill('crash n9');
  await button(lab, 'Save').click();
  await expect(field(lab, 'Action')).toBeFocused();
  await expect(field(lab, 'Action')).toHaveAccessibleDescription(/n9/);
  await expect(field(lab, 'Action')).toHaveAttribute('aria-invalid', 'true');
  expect(await findingsLightAndDark(lab, '[data-part=steps]')).toEqual([]);
  await field(lab, 'Action').fill('crash n1');
  await button(lab, 'Save').click();
  await expect(rowsOf(lab)).toHaveText(RAFT_ROWS);
  await undoOf(lab).click();
  await expect(rowsOf(lab)).toHaveText(RAFT_ROWS.slice(0, 2));
});

const CHANGES: readonly (readonly [name: string, change: (lab: Lab) => Promise<void>])[] = [
  [
    'an edit',
    async (lab) => {
      await button(lab, /^Edit 700 ms/).click();
      await field(lab, 'Time').fill('750');
      await lab.press('Enter');
      await expect(rowsOf(lab).nth(1)).toHaveText(/^750 ms/);
    },
  ],
  [
    'a size',
    async (lab) => {
      await lab.page.getByRole('button', { name: '3 servers' }).click();
      await lab.page.getByRole('menuitemradio', { name: '5 servers' }).click();
      await expect(lab.node('n5')).toBeVisible();
      await expect(rowsOf(lab)).toHaveText([/Write x = 1/, /Crash n\d/, /Restart n\d/]);
      await expect(lab.page.getByText('At a new size, steps follow roles')).toBeVisible();
    },
  ],
  [
    'a setting',
    async (lab) => {
      await lab.openRules('Settings');
      await lab.details.getByRole('switch', { name: /^Pre-vote/ }).click();
      await expect(lab.details.getByRole('switch', { name: /^Pre-vote/ })).toBeChecked();
      // The switch moves at once, before the run has been replayed.
      await lab.page.waitForFunction(() => window.lab.trace().scenario.config['preVote'] === true);
    },
  ],
];

for (const [name, change] of sample('undone changes', CHANGES, { oneIn: 5 }))
  test(`one Undo takes back ${name} after a reload, and the next one takes back an action`, async ({ lab, page }) => {
    await openRaft(lab);
    const traceOf = () =>
      page.evaluate(
        () =>
          JSON.stringify(window.lab.trace().script) +
          window.lab.trace().scenario.config['preVote'] +
          window.lab.trace().scenario.servers.length,
      );
    const before = await traceOf();
    await change(lab);
    await reload(lab);
    expect(await traceOf()).not.toBe(before);
    await undoOf(lab).click();
    await expect.poll(traceOf).toBe(before);
    await lab.command('Edit the steps');
    await undoOf(lab).click();
    await expect(rowsOf(lab)).toHaveText(RAFT_ROWS.slice(0, 2));
  });

test('the steps can be copied as a plan and as a command', async ({ lab, page }) => {
  skipUnlessSampled();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await openRaft(lab);
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  const plan = '600ms request c1>leader put x 1\n700ms crash n1\n900ms restart n1';
  await button(lab, 'Copy as a plan').click();
  await expect(panelOf(lab)).toContainText('this plan gives exactly this run');
  expect(await copied()).toBe(plan);
  await button(lab, 'Copy as a command').click();
  await expect(panelOf(lab)).toContainText('This command gives exactly this run');
  expect(await copied()).toMatch(new RegExp(`^npx consensus-lab run raft --servers 3 .* --plan '${plan}'$`));
});

for (const scenario of [
  'paxos/one-proposer',
  'two-phase/all-or-nothing',
  'ring/clockwise-write',
  'redis-lock/failover-hole',
])
  test(`a step’s target can be changed in ${scenario}`, async ({ lab }) => {
    await openList(lab, scenario, [137, 'pause', 'n2']);
    await button(lab, 'Edit 137 ms, Pause n2').click();
    await field(lab, 'Action').fill('crash n1');
    await lab.press('Enter');
    await expect(button(lab, 'Edit 137 ms, Crash n1')).toBeFocused();
    await expect(lab.node('n1')).toHaveAccessibleName(/down/);
  });

test('Compare with offers another number of servers, unless the settings fix it', async ({ lab, page }) => {
  skipUnlessSampled();
  await openRaft(lab);
  await lab.command('Compare with');
  await page.getByRole('radio', { name: 'Servers' }).check();
  await expect(page.getByRole('combobox', { name: 'Number of servers in B' })).toHaveValue('5');
  await page.getByRole('dialog').getByRole('button', { name: 'Compare', exact: true }).click();
  await expect(lab.node('n5')).toBeVisible();
  await expect(lab.node('n1')).toHaveCount(2);
  await page.goto('./favicon.svg');
  await lab.open('#/store/retry-storm');
  await lab.settles();
  await lab.command('Compare with');
  await expect(page.getByRole('radio', { name: 'Setting' })).toBeVisible();
  await expect(page.getByRole('radio', { name: 'Servers' })).toHaveCount(0);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a step can be deleted, with the sentence still in view', async ({ lab, page }) => {
    skipUnlessSampled();
    await openRaft(lab);
    await button(lab, /^Edit 900 ms/).tap();
    await expect(button(lab, 'Delete')).toBeInViewport({ ratio: 1 });
    await expect(field(lab, 'Action')).not.toBeFocused();
    await button(lab, 'Delete').tap();
    await expect(rowsOf(lab)).toHaveText(RAFT_ROWS.slice(0, 2));
    await expect(lab.sentence).toBeInViewport();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    await page.getByRole('button', { name: 'Edit steps' }).tap();
    await expect(lab.node('n1')).toBeVisible();
  });
});
