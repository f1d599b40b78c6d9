// A damaged link still opens the lab, which reports the problem and recovers as much as it can.
// app/site/address/damaged-links.test.ts has the other kinds of damage.
import { expect, linkTo, test, type Run } from './lab.ts';

const RUN: Run = { length: 150 };

test('a link without its end opens the first scenario', async ({ lab, page }) => {
  await lab.open((await linkTo(RUN)).slice(0, 120));
  await expect(page.getByRole('alert')).toHaveText(/characters are missing or changed/);
  await expect(page.getByRole('alert')).toContainText('Nothing could be recovered');
  await expect(lab.picker).toContainText('An election and a write');
  await page.getByRole('alert').getByRole('button', { name: 'Dismiss' }).click();
  await expect(page.getByRole('alert')).toHaveCount(0);
  await lab.steps();
  await expect.poll(() => lab.seq()).toBeGreaterThan(3);
  await expect(lab.root).toHaveAttribute('data-host', 'workers');
});

test('a link that names an unknown node keeps the events before it', async ({ lab, page }) => {
  await lab.open(await linkTo({ ...RUN, script: ['100 500 crash n9'] }));
  await expect(page.getByRole('alert')).toHaveText(/Line 1 of the script.*n9.*was recovered/);
  await lab.rests(100);
  await lab.press('.');
  await lab.rests(101);
});

test('pasting a damaged link leaves the current run unchanged', async ({ lab, page }) => {
  await lab.openAt(150);
  const logs = await lab.log();
  await page.evaluate(() => {
    location.hash = '#s=1.AAAA';
  });
  await expect(page.getByRole('alert')).toContainText('it was not opened');
  await lab.rests(150);
  expect(await lab.log()).toEqual(logs);
});
