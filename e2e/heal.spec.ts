// Tests the Heal button on a slow and lossy network.
import { expect, test, type Lab } from './lab.ts';

const button = (lab: Lab, name: string) => lab.faults.getByRole('button', { name, exact: true });

async function spoilNetwork({ page }: Lab): Promise<void> {
  await page.evaluate(async () => {
    await window.lab.choose({ type: 'loss', probability: 0.3 });
    await window.lab.choose({ type: 'duplication', probability: 0.1 });
    await window.lab.choose({ type: 'slow', links: ['n1>n2'], latency: [200, 200] });
  });
}

test('one press repairs the network, and one Undo takes it back, also after a reload', async ({ lab, page }) => {
  await lab.openAt(150);
  await expect(button(lab, 'Heal')).toBeDisabled();
  await spoilNetwork(lab);
  await button(lab, 'Heal').click();
  await lab.rests(156);
  await expect(lab.sentence).toContainText('The network is back to normal.');
  await expect(button(lab, 'Heal')).toBeDisabled();
  await expect(page).toHaveURL(/&t=156\b/);
  await page.reload();
  await lab.rests(156);
  await expect(lab.sentence).toContainText('The network is back to normal.');
  await button(lab, 'Undo').click();
  await lab.rests(153);
  await expect(button(lab, 'Heal')).toBeEnabled();
});

test('in a challenge, Heal leaves loss and latency alone', async ({ lab, page }) => {
  await lab.open('#challenge=first-leader');
  await expect(page.getByRole('region', { name: 'Challenge 1' })).toContainText('Actions: 0');
  await lab.settles();
  await spoilNetwork(lab);
  await page.evaluate(() => window.lab.choose({ type: 'cut', links: ['n1>n3'] }));
  await button(lab, 'Heal').click();
  await expect(button(lab, 'Heal')).toBeDisabled();
  const types = await page.evaluate(() => window.lab.store.getState().branch.script.map(([, , { type }]) => type));
  expect(types).toEqual(['loss', 'duplication', 'slow', 'cut', 'heal']);
});
