// Every full-page view loads. The tests of each view are in its own file.
import { pageNames } from '#ui/root/routes.ts';
import { expect, test } from './lab.ts';

test('every full-page view opens by its address, and Escape closes it', { tag: '@smoke' }, async ({ lab, page }) => {
  await lab.openAt(20);
  const view = page.getByRole('dialog');
  for (const name of pageNames) {
    await test.step(name, async () => {
      await page.goto(`./#${name}`);
      await expect(view.getByRole('heading').first()).toBeVisible();
      await expect(page.getByRole('alert')).toHaveCount(0);
      await expect(page.locator('[role=dialog]:focus, [role=dialog] :focus')).toHaveCount(1);
      await lab.press('Escape');
      await expect(view).toHaveCount(0);
      await lab.rests(20);
    });
  }
});
