/** Editing the start in the picture. */
import type { Page } from '@playwright/test';
import { sample } from '#testing/vitest/sample.ts';
import { expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const FIGURE_7 = ['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'];

function paste(page: Page, pasted: string): Promise<void> {
  return page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    document.activeElement!.dispatchEvent(
      new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
    );
  }, pasted);
}

const WINDOWS = [
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
];

for (const viewport of sample('editor windows', WINDOWS, { oneIn: 4, name: ({ width }) => String(width) }))
  test.describe(`at ${viewport.width} px`, () => {
    test.use({ viewport, hasTouch: viewport.width < 500 });
    test('Figure 7 takes a click and a paste, and an impossible entry is explained', async ({ lab }) => {
      const { page } = lab;
      await lab.openRun({ length: 6, open: 'none' });
      await page.getByRole('gridcell').first()[viewport.width < 500 ? 'tap' : 'click']();
      const editor = page.locator('[data-part=start-editor]');
      await expect(page.getByLabel('n1 at the start')).toBeFocused();
      await paste(page, FIGURE_7.map((log) => log.split('').join(' ')).join('\n'));
      await expect(page.getByLabel('n7 at the start')).toBeVisible();
      await expect(editor.getByText('12', { exact: true })).toBeInViewport({ ratio: 0.9 });
      await lab.press('ArrowDown', 'ArrowDown', '5', 'Space', '5');
      await expect(editor.getByRole('status')).toContainText('both have entry 6 of term 5');
      await expect(page.getByRole('button', { name: 'Next round' })).toBeDisabled();
      await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeDisabled();
      await lab.press('Escape');
      await expect(page.getByLabel('n3 at the start')).toHaveValue('1 1 1 4');
      await page.getByRole('button', { name: 'n1 starts stopped' }).click();
      await expect(page.locator('[data-part=round]')).toContainText('n1 is stopped');
      await page.getByRole('button', { name: 'Next round' }).click();
      await expect(editor).toBeHidden();
      await expect(page.locator('[data-part=round]')).toContainText('Round 1');
      await lab.press('Control+z', 'Control+z');
      await expect(page.getByRole('button', { name: '5 servers' })).toBeVisible();
      await page.getByRole('button', { name: 'Next round' }).click();
      await expect(page.locator('[data-part=round]')).toContainText('Round 1');
    });
  });

for (const [protocol, row] of [
  ['paxos', 'tea 2:n1'],
  ['zab', '1.1 1.2'],
] as const)
  test(`${protocol}: a typed row restarts the run, and Undo restores it`, async ({ lab }) => {
    skipUnlessSampled();
    const { page } = lab;
    await lab.openRun({ length: 6, open: 'none' });
    await page
      .getByRole('banner')
      .getByText(new RegExp(`^${protocol}$`, 'i'))
      .first()
      .click();
    await expect(page.locator('html')).toHaveAttribute('data-protocol', protocol);
    await page.getByRole('gridcell').first().click();
    await page.getByLabel('n1 at the start').pressSequentially(row);
    await lab.press('Enter');
    await expect(page.locator('[data-part=round]')).toContainText('data on their disks');
    await page.getByRole('button', { name: 'Undo' }).click();
    await page.getByRole('button', { name: 'Edit the start' }).click();
    await expect(page.getByLabel('n1 at the start')).toHaveValue('');
  });

test('the menu and New scenario lead to the editor, with the caret in the first row', async ({ lab }) => {
  const row = lab.page.getByLabel('n1 at the start');
  await lab.openRun({ length: 40, open: 'none' });
  await lab.fromMenu('menuitem', 'Edit the start');
  await lab.rests(6);
  await expect(row).toBeFocused();
  await lab.press('Escape');
  await lab.fromMenu('menuitem', 'New scenario…');
  await lab.page.getByRole('button', { name: /^Enter logs/ }).click();
  await expect(row).toBeFocused();
});

test('a pasted end of a log keeps its indexes and terms, and the search answers a question about it', async ({
  lab,
}) => {
  const { page } = lab;
  await lab.openRun({ length: 6, open: 'none' });
  await page.getByRole('gridcell').first().click();
  await expect(page.getByLabel('n1 at the start')).toBeFocused();
  await paste(page, 'Quiz\n  10 11 12\nS1: 3\nS2: 3 3 4\nS3: 3 3 5');
  await expect(page.locator('[data-part=start-editor]')).toContainText(
    /Read 3 servers.*Left out “Quiz”.*up to entry 9/,
  );
  await expect(page.getByLabel('Index of the first entry')).toHaveValue('10');
  await page.getByRole('button', { name: 'Done' }).click();
  await expect(page.locator('[data-subject="12@4"]')).toHaveText('4');
  await expect(page.locator('[data-part=round]')).toContainText('n2 and n3 disagree about entry 12.');
  await lab.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('leader S1?');
  await page.getByRole('option', { name: /Can n1 win the next election/ }).click();
  await expect(page.locator('[data-ruling=no]')).toContainText('no leader and no message in flight');
});

test('the verdict on a pasted excerpt names the size and the facts that it rests on', async ({ lab }) => {
  const { page } = lab;
  await lab.open('#/raft/election-and-write');
  await page.getByRole('button', { name: 'Edit the start' }).click();
  await expect(page.getByLabel('n1 at the start')).toBeFocused();
  const verdict = page.locator('[data-part=origin] header');
  await paste(page, '# a: 1 2\n# b: 1 3');
  await expect(verdict).toContainText('with 2 servers, but can with 3');
  await paste(page, 'S1 (term 2): 1 2\nS2 (term 1): 1');
  await expect(page.locator('[data-part=start-editor]')).toContainText('With 3, there is no such contradiction');
  await paste(page, 'S1 (commit 2): 1 2\nS2 (commit 2): 1 3\nS3: 1');
  await expect(verdict).toContainText('The logs alone can occur');
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-part=start-editor]')).toBeHidden();
  await expect(verdict).toContainText('has not checked “n1: commit 2” or “n2: commit 2”');
});

test('a No about pasted rows names a cluster size with which it can happen', async ({ lab }) => {
  const { page } = lab;
  await lab.open('#/raft/election-and-write');
  await page.getByRole('button', { name: 'Edit the start' }).click();
  await expect(page.getByLabel('n1 at the start')).toBeFocused();
  await paste(page, 'a: 1 2\nb: 1');
  await expect(page.getByLabel('n3 at the start')).toBeHidden();
  await page.keyboard.press('Escape');
  await page.locator('[data-subject="2@2"]').first().click();
  await expect(page.locator('[data-ruling=no]')).toContainText('a cluster of 2 servers. With 3, it can happen.');
});
