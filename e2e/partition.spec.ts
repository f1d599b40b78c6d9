// Tests partitioning and healing a cluster by mouse, by keyboard and from a menu.
import type { Locator } from '@playwright/test';
import { commandLabel } from '#model/strings/en-phrases.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';
import { sidesOn } from './stage-labels.ts';

const badge = (lab: Lab) => lab.page.getByRole('img', { name: /^Partition \d \| \d$/ });

test('a loop around two nodes partitions them, and the client stays with the rest', async ({ lab, page }) => {
  await lab.openAt(150);
  await lab.lasso('n2', 'n3');
  await lab.rests(151);
  await expect(badge(lab)).toHaveText('3 of 5 · a majority2 of 5 · no majority');
  await expect
    .poll(() => sidesOn(page))
    .toEqual([
      ['c1', 'n1', 'n4', 'n5'],
      ['n2', 'n3'],
    ]);
  await expect(lab.link('c1', 'n2')).toHaveAccessibleName(/, cut/);
  await expect(lab.link('n1', 'n2')).toHaveAccessibleName(/, cut/);
  await expect(lab.link('n2', 'n3')).not.toHaveAccessibleName(/cut/);
  await lab.faults.getByRole('button', { name: 'Heal', exact: true }).click();
  await expect(badge(lab)).toHaveCount(0);
  await expect(lab.link('n1', 'n2')).not.toHaveAccessibleName(/cut/);
});

test('the keyboard alone creates a partition from custom groups or a preset shape', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(150);
  await lab.command('Partition the cluster');
  const dialog = page.getByRole('dialog', { name: 'Partition the cluster' });
  await dialog.getByRole('radiogroup', { name: 'Group of n3' }).getByRole('radio', { name: 'Group B' }).focus();
  await lab.press('ArrowRight');
  await expect(
    dialog.getByRole('radiogroup', { name: 'Group of n3' }).getByRole('radio', { name: 'Group C' }),
  ).toBeChecked();
  await lab.press('Enter');
  await expect(dialog).toHaveCount(0);
  await expect(page.getByRole('img', { name: /^Partition/ })).toHaveAccessibleName('Partition 2 | 2 | 1');
  await lab.command('Heal all cuts');
  await expect(page.getByRole('img', { name: /^Partition/ })).toHaveCount(0);

  await lab.command('Partition the cluster');
  await dialog.getByRole('button', { name: 'Isolate the leader' }).click();
  await expect(badge(lab)).toHaveAccessibleName(/1 \| 4|4 \| 1/);
});

test('a single group does not make a partition', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(150);
  await lab.command('Partition the cluster');
  for (const id of ['n1', 'n2'])
    await page
      .getByRole('radiogroup', { name: `Group of ${id}` })
      .getByRole('radio', { name: 'Group B' })
      .check({ force: true });
  await expect(page.getByRole('alert')).toContainText('at least one node');
  await expect(page.getByRole('button', { name: 'Partition', exact: true })).toBeDisabled();
  await lab.press('Escape');
  await lab.rests(150);
});

test('a drag from node to node cuts their link, and a second drag restores it', async ({ lab }) => {
  await lab.openAt(150);
  await lab.drag(lab.node('n1'), lab.node('n2'));
  await expect(lab.link('n1', 'n2')).toHaveAccessibleName(/, cut/);
  await lab.drag(lab.node('n2'), lab.node('n1'));
  await expect(lab.link('n1', 'n2')).not.toHaveAccessibleName(/cut/);
  await lab.rests(152);
});

test('clients can write to both sides after the leader is isolated', async ({ lab, page }) => {
  skipUnlessSampled();
  /** Sends the suggested command from a server's menu. Then it lets the run play. */
  const write = async (server: Locator): Promise<string> => {
    await lab.rightClick(server);
    await page.getByRole('menuitem', { name: 'Send a client request' }).click();
    const command = await page.getByRole('textbox', { name: 'Command' }).inputValue();
    await lab.press('Enter');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await page.evaluate(() => window.lab.play());
    return commandLabel(command);
  };
  await lab.openAt(150);
  await page.evaluate(() => window.lab.play());
  // Wait for the scenario's own command, because a client sends only one request at a time.
  await expect(lab.entry(/x = 1, committed/).first()).toBeVisible();
  await expect(page.getByRole('button', { name: /\bclient c1/ })).not.toHaveAccessibleName(/waiting/);
  // The isolated leader soon steps down, so the run waits until the write is on its way.
  await page.evaluate(() => window.lab.pause());
  const old = /^(n\d)/.exec((await lab.leader.getAttribute('aria-label'))!)![1]!;
  // A drawn partition would put the client on one side. This one leaves it on the tear, where it reaches both.
  const others = ['n1', 'n2', 'n3', 'n4', 'n5'].filter((id) => id !== old);
  await page.evaluate((groups) => window.lab.choose({ type: 'partition', groups }), [[old], others]);
  await expect(badge(lab)).toBeVisible();
  const here = await write(lab.node(old));
  await expect(lab.entry(new RegExp(`^${old}, .*${here}, (not known to be committed|not yet)`))).toBeVisible();
  const elected = lab.leader.and(lab.nodes(new RegExp(`^(?!${old})`)));
  const there = await write(elected);
  expect(there).not.toBe(here);
  await expect(lab.entry(new RegExp(`^(?!${old})n\\d, .*${there}, committed`)).first()).toBeVisible();
  await expect(lab.entry(new RegExp(`^${old}, .*${there}`))).toHaveCount(0);
});

test('a client shows its queued requests, and its menu chooses the server to contact', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(150);
  const client = page.getByRole('button', { name: /\bclient c1/ });
  await lab.press('1', 'c'); // Crash the client's server, so that it waits.
  for (const server of ['n2', 'n3']) {
    await client.click({ button: 'right' });
    await page.getByRole('menuitem', { name: new RegExp(`^${server}, `) }).click();
    await expect(page.getByRole('combobox', { name: 'Send first to' })).toHaveValue(server);
    await lab.press('Enter');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }
  await expect(client).toHaveAccessibleName(/waiting for put x \d, then put x \d$/);
});

test('a second isolation keeps the first, and each is one step of Undo', async ({ lab, page }) => {
  await lab.openAt(150);
  for (const id of ['n4', 'n5']) {
    await lab.faults.getByRole('button', { name: 'Partition', exact: true }).click();
    await lab.node(id).locator('circle').first().click();
    await expect(lab.narration).toContainText(`The network splits, separating ${id} from n1, n2, n3`);
  }
  await expect.poll(async () => (await sidesOn(page)).map(String).toSorted()).toEqual(['c1,n1,n2,n3', 'n4', 'n5']);
  await lab.faults.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect.poll(async () => (await sidesOn(page)).map(String).toSorted()).toEqual(['c1,n1,n2,n3,n5', 'n4']);
});

test('a drawn partition leaves a client that sends traffic connected to both sides', async ({ lab, page }) => {
  await lab.openAt(150);
  await page.evaluate(() => window.lab.choose({ type: 'request', node: 'c1', command: 'traffic 100ms' }));
  await lab.rests(151);
  await lab.lasso('n2', 'n3');
  await expect(lab.link('n1', 'n2')).toHaveAccessibleName(/, cut/);
  for (const id of ['n1', 'n2']) await expect(lab.link('c1', id)).not.toHaveAccessibleName(/cut/);
});
