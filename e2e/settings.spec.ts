// Tests the Settings tab, and the settings of Compare with.
import { expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test('a refused value leaves its field, and the page says why', async ({ lab, page }) => {
  await lab.open('#/raft/election-and-write');
  await lab.openRules('Settings');
  const heartbeat = page.getByRole('textbox', { name: 'Heartbeat interval' });
  const refusal = page.getByText('“0” is not allowed. Enter a whole number from 1 to 60000 ms.');
  await heartbeat.fill('0');
  await heartbeat.press('Enter');
  await expect(refusal).toBeVisible();
  await expect(heartbeat).toHaveValue('150');
  await heartbeat.fill('0.1s');
  await heartbeat.press('Enter');
  await expect(heartbeat).toHaveValue('100');
  await expect(refusal).toHaveCount(0);
  const voters = page.getByRole('textbox', { name: 'Initial voters' });
  await voters.fill('n1 n9');
  await voters.press('Enter');
  await expect(page.getByText('The servers cannot start with this setting')).toBeVisible();
  await expect(voters).toHaveValue('');
  await expect(voters).toBeFocused();
});

test('Servers per group shows the value in use, and adds servers', async ({ lab, page }) => {
  await lab.open('#/sharded/second-join');
  await lab.openRules('Settings');
  const replicas = page.getByRole('textbox', { name: 'Servers per group' });
  await expect(replicas).toHaveValue('1');
  await replicas.fill('2');
  await replicas.press('Enter');
  await expect(lab.node('n7')).toBeVisible();
  await expect(replicas).toHaveValue('2');
});

test('Compare with offers the product’s settings, and B has the servers of its title', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#/balancer/three-users');
  await lab.command('Compare with');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('radio', { name: 'Setting' }).check();
  const setting = dialog.getByRole('combobox', { name: 'Setting' });
  await expect(setting.locator('option[value="hashKey"]')).toHaveCount(0);
  await setting.selectOption('tries');
  await expect(dialog).toContainText('Value in A: 1');
  await setting.selectOption('servers');
  await dialog.getByRole('button', { name: 'Compare', exact: true }).click();
  const second = page.getByRole('region', { name: 'Run B' });
  await expect(second.getByRole('heading').first()).toContainText('Servers: 4');
  await expect(second.locator(lab.node('s4'))).toBeVisible();
});
