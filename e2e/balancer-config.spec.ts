// Tests dropping an nginx or HAProxy file on the site.
import type { Locator } from '@playwright/test';
import { sampleConfig } from '#testing/real-systems/balancer-rows.ts';
import { findingsLightAndDark } from './axe.ts';
import { expect, test } from './lab.ts';

async function drop(target: Locator, text: string): Promise<void> {
  const dataTransfer = await target.page().evaluateHandle((content) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([content], 'haproxy.cfg'));
    return transfer;
  }, text);
  await target.dispatchEvent('drop', { dataTransfer });
}

test('a dropped file opens on the load test page, and its text is kept through mistakes', async ({ lab, page }) => {
  const text = sampleConfig('haproxy-whole.cfg');
  const wrong = text.replace('weight 50', 'weight=50');
  const box = page.getByRole('textbox', { name: /^nginx or HAProxy configuration/ });
  await lab.openAt(150);
  await drop(page.getByRole('banner'), wrong);
  await expect(box).toHaveValue(wrong);
  await expect(box).toHaveAccessibleDescription(/^Line 29 “weight=50” is not valid/);
  await expect(page.locator('[data-line="29"]')).toBeInViewport();

  await drop(box, text.padEnd(1_000_001));
  await expect(page.getByRole('alert')).toContainText('more than 1 MB');
  await expect(box).toHaveValue(wrong);

  await box.fill(text);
  await page.getByRole('combobox', { name: 'Pool' }).selectOption('static');
  await expect(page.getByRole('row', { name: /cache1/ }).getByRole('img')).toHaveAccessibleName('Requests 1, 5, 8');
  await expect(page.getByRole('listitem').filter({ hasText: 'maxconn 4000' })).toContainText('Line 3');
  expect(await findingsLightAndDark(lab, '[aria-label="Use a configuration file"]')).toEqual([]);
});
