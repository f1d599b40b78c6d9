/** Asking "Can this still happen?" by clicking, and playing and sharing the answer. */
import type { Locator } from '@playwright/test';
import { sample } from '#testing/vitest/sample.ts';
import { expect } from './expect.ts';
import { test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const FIGURE_7 = ['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'];

const cardOf = ({ page }: Lab): Locator => page.getByRole('dialog');

async function stepUntil(lab: Lab, what: Locator): Promise<void> {
  for (let presses = 0; presses < 30 && !(await what.isVisible()); presses++) await lab.goOn();
  await expect(what).toBeVisible();
}

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

const LANGUAGES = [
  ['en', 'Can x = 2 still be lost?', 'Back to the question', /term 2 is now lost/, /term 2 is now committed/],
  ['zh-Hans', 'x = 2 还可能丢失吗？', '回到问题', /条目 2.*丢失/, /条目 2.*提交/],
] as const;

for (const [language, invitation, back, ...results] of sample('Figure 8', LANGUAGES, { oneIn: 4 }))
  test(`Figure 8 (c) leads to both endings, whose links show the same screen (${language})`, async ({ lab, page }) => {
    await lab.open(`#/raft/figure-8-panels?lang=${language}`);
    await stepUntil(lab, page.getByRole('button', { name: invitation }));
    await page.getByRole('button', { name: invitation }).click();
    for (const [index, result] of results.entries()) {
      await cardOf(lab).getByRole('group').nth(index).getByRole('button').click();
      await expect(page.locator('[data-part=question]')).toBeVisible();
      await stepUntil(lab, page.locator('[data-kind=ending]'));
      await expect(lab.sentence).toHaveText(result);
      await expect(lab.next).toBeDisabled();
      if (index === 0) await page.getByRole('button', { name: back }).click();
    }
    await expect(page).toHaveURL(/ask=committed\+2%402.*conclusion/);
    const parts = page.locator('[data-part=question], [data-part=round], main [role=combobox]');
    const [link, texts] = [page.url(), await parts.allTextContents()];
    await page.goto('./favicon.svg');
    await page.goto(`${link}&lang=${language}`);
    // Only the recipient is offered the start of the run.
    const rewind = language === 'en' ? 'Watch from the start' : '从头观看';
    await expect(page.getByRole('button', { name: rewind })).toBeVisible();
    await expect
      .poll(async () => (await parts.allTextContents()).map((text) => text.replace(rewind, '')))
      .toEqual(texts);
  });

test('a pasted Figure 7 answers for cells and servers, and its Show me can be shared', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openRun({ length: 6, open: 'none' });
  await page.getByRole('gridcell').first().click();
  await page.getByLabel('n1 at the start').evaluate(
    (field, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', text);
      field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    },
    FIGURE_7.map((log) => log.split('').join(' ')).join('\n'),
  );
  await expect(page.getByLabel('n7 at the start')).toBeVisible();
  await page.getByRole('button', { name: 'Done' }).click();
  await expect(lab.picture).toContainText('Click an entry to ask');
  const cell = lab.picture.locator('[data-subject="9@6"]').first();
  await expect(cell).toHaveAccessibleName(/cannot be lost/);
  await cell.press('Enter');
  await expect(cardOf(lab).getByRole('group')).toHaveText([/lost\?No\./, /committed\?Yes\./]);
  await expect(lab.picture.locator('[data-argued] b')).toHaveText(['n1', 'n2', 'n4', 'n5']);
  await page.keyboard.press('Escape');
  await expect(cell).toBeFocused();
  await expect(page.locator('[data-argued]')).toHaveCount(0);
  await cell.click();
  await lab.picture.locator('[data-subject="4@2"]').click();
  await expect(cardOf(lab).getByRole('group')).toHaveText([/lost\?Yes\./, /committed\?No\./]);
  await page.keyboard.press('Escape');
  await lab.node('n7').click();
  await page.getByRole('button', { name: 'Can it be elected?' }).click();
  await expect(cardOf(lab)).toContainText('Can n7 win the next election?No.');
  await expect(lab.cluster.locator('[data-argued]')).toHaveCount(6);
  await page.keyboard.press('Escape');
  await lab.picture.locator('[data-subject="10@6"]').first().click();
  await cardOf(lab).getByRole('button', { name: 'Show me' }).first().click();
  await expect(page).toHaveURL(/ask=lost/);
  const link = page.url();
  await page.goto('./favicon.svg');
  await page.goto(link);
  await expect(lab.sentence).toContainText('Yes.');
  await stepUntil(lab, page.locator('[data-kind=ending]'));
  await expect(lab.sentence).toHaveText('Entry 10 of term 6 is now lost.');
});

test('the cells and the card keep quiet while a guide’s question is open', async ({ lab, page }) => {
  await lab.open('#/raft/leader-crash');
  await lab.settles();
  await stepUntil(lab, page.locator('html[data-question]'));
  await lab.picture.locator('[data-subject]').last().click();
  await expect(cardOf(lab)).toContainText('Answer or skip the open question first.');
  await expect(page.locator('[data-ruling], [data-cell][data-fate]')).toHaveCount(0);
});
