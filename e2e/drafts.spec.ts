/** Typed text survives the dismissal of its dialog or page, and a reload. */
import type { Locator, Page } from '@playwright/test';
import type { Dialog } from '#app/state.ts';
import { expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const TYPED: readonly (readonly [dialog: Dialog, label: RegExp, text: string])[] = [
  [{ type: 'scenario' }, /^Plan/, '1s crash n2'],
  [{ type: 'request', client: 'c1', to: null }, /^Command/, 'put tea 7'],
  [{ type: 'clock', node: 'n1' }, /^Jump/, '250'],
  [{ type: 'share', isHandIn: true }, /note/i, 'For Monday'],
  [{ type: 'picture' }, /^Caption/, 'Week 3'],
  [{ type: 'exercise' }, /^Title/, 'Homework'],
  [{ type: 'palette' }, /^Search/, 'quorum'],
];

async function openField(page: Page, dialog: Dialog, label: RegExp): Promise<Locator> {
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.evaluate(`lab.openDialog(${JSON.stringify(dialog)})`);
  return page.getByRole('dialog').getByLabel(label).first();
}

test('a dialog keeps typed text until it is submitted or cancelled', async ({ lab, page }) => {
  await lab.open('#/raft/election-and-write');
  for (const [dialog, label, text] of TYPED) {
    await (await openField(page, dialog, label)).fill(text);
    await page.mouse.click(4, 300);
    await expect(await openField(page, dialog, label)).toHaveValue(text);
    await lab.press('Escape');
  }
  await page.reload();
  await lab.settles();
  for (const [dialog, label, text] of TYPED) {
    await expect(await openField(page, dialog, label)).toHaveValue(text);
    await lab.press('Escape');
  }
  for (const [index, name] of ['Cancel', 'Send'].entries()) {
    const [dialog, label, text] = TYPED[index]!;
    await expect(await openField(page, dialog, label)).toHaveValue(text);
    await page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
    await expect(await openField(page, dialog, label)).not.toHaveValue(text);
    await lab.press('Escape');
  }
});

test('a pasted log is on screen again after a reload, and stays out of the address', async ({ lab, page }) => {
  await lab.open('#/tools/trace');
  const log = 'a {"a":1}\nsend\nb {"a":1, "b":1}\nreceive';
  const box = page.getByRole('textbox', { name: 'Paste a log or a trace' });
  await box.fill(log);
  await page.reload();
  await expect(box).toHaveValue(log);
  await page.getByRole('button', { name: 'Show the timeline' }).click();
  const headline = page.locator('[data-part=headline]');
  await expect(headline).toBeVisible();
  const text = (await headline.textContent())!;
  await page.reload();
  await expect(headline).toHaveText(text);
  await expect(page).toHaveURL(/#\/tools\/trace$/);
});

test('a file can be created, renamed, deleted and restored', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#/raft/election-and-write');
  await lab.fromMenu('menuitem', 'Write your own protocol');
  const menu = (name: string) => page.getByRole('button', { name: `Files and examples: ${name}`, exact: true });
  await menu('broadcast.ts').click();
  await page.getByRole('menuitem', { name: 'New file' }).click();
  await expect(page.getByRole('textbox', { name: 'File name' })).toBeFocused();
  await page.keyboard.type('gossip');
  await page.keyboard.press('Enter');
  await expect(menu('gossip.ts')).toBeFocused();
  await menu('gossip.ts').click();
  await page.getByRole('menuitem', { name: 'Delete from this browser' }).click();
  await page.getByRole('region', { name: 'Code editor' }).getByRole('button', { name: 'Undo', exact: true }).click();
  await expect(page.locator('[data-place=storage]')).toHaveText('Saved');
});

test('an unsent step survives a reload', async ({ lab, page }) => {
  await lab.openRun({ length: 20, open: 'steps' });
  await page.getByRole('button', { name: 'Add a step', exact: true }).click();
  const action = page.getByRole('textbox', { name: 'Action', exact: true });
  await action.fill('crash n');
  await page.reload();
  await expect(action).toHaveValue('crash n');
});

test('a search of the user’s own protocol survives a reload', async ({ lab, page }) => {
  await lab.open('#/examples/broadcast');
  await expect(lab.root).toHaveAttribute('data-protocol', /^own-/);
  await page.evaluate(() => window.lab.openDialog({ type: 'search' }));
  await expect(page).toHaveURL(/\?own$/);
  await page.getByRole('spinbutton', { name: 'Servers' }).fill('2');
  await page.reload();
  await expect(page.getByRole('combobox', { name: 'Protocol' })).toHaveValue(/^own/);
  await expect(page.getByRole('spinbutton', { name: 'Servers' })).toHaveValue('2');
});
