// A slow or stuck disk, from the server's card.
import { expect, test, type Lab } from './lab.ts';

const button = ({ page }: Lab, name: string) => page.getByRole('button', { name, exact: true });

test.use({ viewport: { width: 1440, height: 900 }, contextOptions: { reducedMotion: 'reduce' } });

test('a card slows down a disk, and the stage names the fault until the disk is restored', async ({ lab, page }) => {
  await lab.openRun({ length: 150, open: 'none' });
  await lab.node('n2').press('Enter');
  await button(lab, 'Slow down its disk…').click();
  const time = page.getByLabel('Extra time per sync (ms)');
  await time.fill('0.5');
  await expect(page.getByRole('dialog').getByRole('alert')).toHaveText('Enter a whole number from 1 to 600000.');
  await time.fill('200');
  await button(lab, 'Slow down').click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(lab.node('n2')).toHaveAccessibleName(/disk 200 ms/);
  await expect(lab.cluster.locator('[data-values=n2]')).toContainText('disk 200 ms');

  await lab.node('n2').press('Enter');
  await button(lab, 'Restore its disk').click();
  await expect(lab.node('n2')).not.toHaveAccessibleName(/disk/);
});

test('in a low window, the action is in the card’s menu', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await lab.openRun({ length: 150, open: 'none' });
  await lab.node('n2').press('Enter');
  await button(lab, 'More actions').click();
  await page.getByRole('menuitem', { name: 'Slow down its disk…' }).click();
  await expect(page.getByLabel('Extra time per sync (ms)')).toBeVisible();
});

test('a follower with a stuck disk shows its waiting entry until Heal', async ({ lab }) => {
  const plan = '1ms fire n1 election\n200ms slow disk n2 stuck\n210ms request c1>n1 put x 1';
  await lab.openRun({ plan, length: 150, open: 'none' });
  await expect(lab.node('n2')).toHaveAccessibleName(/waiting for disk/);
  await expect(lab.entry(/n2.*not yet on this node’s disk/).last()).toBeVisible();
  await lab.faults.getByRole('button', { name: 'Heal' }).click();
  await expect(lab.sentence).toContainText('n2’s disk is back to normal.');
  await expect(lab.node('n2')).not.toHaveAccessibleName(/disk/);
});
