// Tests replacing a Raft server and forcing a new cluster.
import { expect, test } from './lab.ts';

test('a crashed server is replaced by one with a name of the user’s choice, in one step of Undo', async ({
  lab,
  page,
}) => {
  await lab.openRun({ servers: ['n1', 'n2', 'n3'], plan: '20ms fire n1 election\n200ms crash n3', length: 80 });
  await page.evaluate(() => window.lab.select({ type: 'node', node: 'n3' }));
  await page.getByRole('button', { name: 'Replace…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Replace n3' });
  await dialog.getByRole('textbox').fill('n2');
  await expect(dialog.getByRole('alert')).toContainText('The name n2 is already in use');
  await dialog.getByRole('textbox').fill('db-new');
  await dialog.getByRole('button', { name: 'Replace' }).click();
  await lab.rests(83);
  await lab.faults.getByRole('button', { name: 'Undo' }).click();
  await lab.rests(80);
  await page.evaluate(() => window.lab.redo());
  await lab.rests(83);
  await lab.stepUntil(lab.sentence.filter({ hasText: 'the configuration n1, n2, db-new' }));
});

test('a survivor forces a new cluster from its card', async ({ lab, page }) => {
  await lab.openRun({ servers: ['n1', 'n2', 'n3'], plan: '20ms fire n1 election\n200ms crash n1,n2', length: 60 });
  await page.evaluate(() => window.lab.select({ type: 'node', node: 'n3' }));
  await page.getByRole('button', { name: 'More actions' }).click();
  await page.getByRole('menuitem', { name: 'Force a new cluster' }).click();
  await expect(lab.sentence).toContainText('n3 is forced to start a new cluster');
});
