// Tests that sharding can be tried by clicking, and followed in the grid of shards alone.
import { findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { openDialog, readTexts, saveSvg } from './picture-dialog.ts';

async function onCard(lab: Lab, node: string, action: string | RegExp): Promise<void> {
  await lab.node(node).click();
  await lab.selected.getByRole('button', { name: action }).click();
  await expect(lab.next).toBeEnabled();
}

test('a group joins, a moving key is written, and a transfer outlasts its coordinator’s crash', async ({
  lab,
  page,
}) => {
  const cell = (name: string | RegExp) => lab.picture.getByRole('cell', { name });
  const advance = async (until?: string | RegExp): Promise<void> => {
    while ((until === undefined || (await cell(until).count()) === 0) && (await lab.canGoOn())) await lab.goOn();
    if (until !== undefined) await expect(cell(until).first()).toBeVisible();
  };
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('#/raft/replication');
  await page.getByRole('button', { name: /^More subjects/ }).click();
  await page.getByRole('menuitemradio', { name: 'Sharded store' }).click();
  await expect(lab.pictureTitle).toHaveText('Shards');
  await lab.choose('A second group joins, and half the shards move');
  await expect(lab.picture.getByRole('columnheader', { name: 'group g3 not joined' })).toBeVisible();
  await page.getByRole('button', { name: 'Close the guide' }).click();
  await advance();

  await onCard(lab, 'n4', 'Let g3 join');
  await advance(/^moving to g3, not served: a = 5/);
  await onCard(lab, 'n3', 'Write a = 6 here');
  await advance();
  await expect(
    lab.picture
      .getByRole('row', { name: /^shard 3/ })
      .getByRole('cell')
      .last(),
  ).toHaveAccessibleName('served, moved from g2: a = 6');

  await onCard(lab, 'n4', 'Transfer from a to b');
  await advance('b = 2 → 3, locked');
  await onCard(lab, 'n4', 'Crash');
  await advance();
  await expect(lab.picture.getByRole('columnheader', { name: 'group g3 no leader' })).toBeVisible();
  await expect(cell('unavailable: a = 6 → 5, locked')).toBeVisible();
  expect(await findingsLightAndDark(lab, '[data-part=picture]')).toEqual([]);
  const { words } = await readTexts(page, await saveSvg(await openDialog(lab)));
  expect(words).toMatch(/shard 0 b = 2 → 3 .* transaction prepared +prepared coordinator/);
  await page.keyboard.press('Escape');

  await onCard(lab, 'n4', 'Restart');
  await advance();
  await expect(cell('committed')).toHaveCount(2);
  await expect(cell(/^served(, moved from g2: a = 5|: b = 3)$/)).toHaveCount(2);
});
