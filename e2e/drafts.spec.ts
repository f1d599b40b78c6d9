/** Typed text survives the dismissal of its dialog. */
import type { Locator, Page } from '@playwright/test';
import type { Dialog } from '#app/state.ts';
import { expect, test } from './lab.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const TYPED: readonly (readonly [dialog: Dialog, label: RegExp, text: string])[] = [
  [{ type: 'scenario' }, /^Plan/, '1s crash n2'],
  [{ type: 'request', client: 'c1', to: null }, /^Command/, 'put tea 7'],
  [{ type: 'clock', node: 'n1' }, /^Jump/, '250'],
  [{ type: 'share' }, /note/i, 'For Monday'],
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
  for (const [index, name] of ['Cancel', 'Send'].entries()) {
    const [dialog, label, text] = TYPED[index]!;
    await expect(await openField(page, dialog, label)).toHaveValue(text);
    await page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
    await expect(await openField(page, dialog, label)).not.toHaveValue(text);
    await lab.press('Escape');
  }
});
