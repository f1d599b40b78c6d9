// Tests the dialog "Your own cluster". What it builds is tested in `src/app/play/cluster`.
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const dialogOf = ({ page }: Lab) => page.getByRole('dialog', { name: 'Your own cluster' });

test('three regions take three clicks, and a step on a site follows it into a new layout', async ({ lab, page }) => {
  const dialog = dialogOf(lab);
  await lab.open('#/raft/new-leader');
  await page.getByRole('button', { name: '3 servers' }).click();
  await page.getByRole('menuitem', { name: 'Your own cluster…' }).click();
  await dialog.getByRole('combobox', { name: 'Timeouts' }).selectOption('Like etcd');
  await expect(dialog).toContainText('Election timeout T: 1000 ms · Heartbeat interval: 100 ms');
  await dialog.getByRole('button', { name: 'Run it' }).click();
  await expect(lab.node('iad-1')).toBeVisible();
  await page.evaluate(() => window.lab.choose({ type: 'crash', node: 'zone:Dublin' }, 100));

  await page.getByRole('button', { name: '5 servers' }).click();
  await expect(dialog.getByRole('combobox', { name: 'Timeouts' })).toHaveValue('etcd');
  await dialog
    .getByRole('textbox', { name: /^Sites/ })
    .fill('Frankfurt: fra-1 fra-2\nDublin: dub-1 dub-2 dub-3\nVirginia: iad-1');
  await expect(dialog.getByRole('status').getByRole('paragraph')).toHaveText('No majority is left without Dublin.');
  await expect(dialog).toContainText('repeats what you have done so far');
  await dialog.getByRole('button', { name: 'Run it' }).click();
  await expect(lab.node('dub-3')).toHaveAccessibleName(/down|crashed/);

  await lab.command('New scenario');
  const scenario = page.getByRole('dialog', { name: 'New scenario' });
  await expect(scenario.getByRole('checkbox', { name: /Frankfurt, Dublin and Virginia/ })).toBeChecked();
  await scenario.getByRole('spinbutton', { name: 'Servers' }).fill('3');
  await scenario.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(page.getByRole('button', { name: '3 servers' })).toBeVisible();
  await expect(page.getByRole('combobox', { name: 'Scenario' })).toHaveText('Frankfurt · Dublin · Virginia');
});

test('on a phone, each mistake has a message at its field, and the warning stays in view', async ({ lab, page }) => {
  skipUnlessSampled();
  const dialog = dialogOf(lab);
  const sites = dialog.getByRole('textbox', { name: /^Sites/ });
  const distance = dialog.getByRole('textbox', { name: 'Frankfurt – Tokyo' });
  await page.setViewportSize({ width: 390, height: 664 });
  await lab.open('#/raft/new-leader');
  await lab.command('Your own cluster');
  await sites.fill('Frankfurt: fra-1 fra-1');
  await expect(sites).toHaveAccessibleDescription(/'fra-1' is used twice/);
  await sites.fill('Frankfurt: fra-1\nTokyo: nrt-1');
  await expect(distance).toHaveAccessibleDescription('Enter this round trip.');
  await expect(dialog.getByRole('button', { name: 'Run it' })).toBeDisabled();
  await dialog.getByRole('combobox', { name: 'Timeouts' }).selectOption('Like etcd');
  await distance.fill('230');
  await expect(dialog.getByText(/etcd advises at least ten round trips, which is 2300 ms/)).toBeInViewport({
    ratio: 1,
  });
  await distance.press('Enter');
  await expect(lab.node('nrt-1')).toBeVisible();
});
