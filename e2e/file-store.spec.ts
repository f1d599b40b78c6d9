// Tests the file store's main picture.
import { expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test('a second version is uploaded, and is read back after a rack is destroyed', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#/tools/pipeline');
  await page.getByRole('link', { name: 'See a file store run on a cluster' }).click();
  await expect(page.getByRole('link', { name: 'Try your own files' })).toHaveAttribute('href', '#/tools/pipeline');
  await page.goto('./#/file-store/upload-and-read?view=lab');
  const { picture } = lab;
  const file = (name: string) => picture.getByRole('listitem').filter({ has: page.getByText(name, { exact: true }) });
  const choose = async (menu: string, item: string | RegExp): Promise<void> => {
    await picture.getByRole('button', { name: menu, exact: true }).click();
    await page.getByRole('menuitem', { name: item }).click();
  };
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('1×');
  await expect(file('v1')).toContainText('read intact');

  await choose('Upload', /^v2/);
  await expect(file('v2')).toContainText('2,001 bytes · 771 sent');
  await expect(file('v2')).toContainText('survives 2 more failures');
  await choose('Rack 1', 'Destroy the rack');
  await choose('v2', 'Read v2');
  await expect(file('v2')).toContainText('read intact');
  await expect(picture.getByRole('definition').last()).toHaveText('2,257');
});
