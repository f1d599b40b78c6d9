// Acting in the past keeps the original future as a named branch.
import { expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test('the original branch is kept, and can be reopened and compared', async ({ lab, page }) => {
  await lab.openRun({ length: 200, at: 150 });
  const leader = (await lab.leader.getAttribute('aria-label'))!.split(',')[0]!;
  await lab.node(leader).press('c');
  await lab.rests(151);
  await expect(lab.node(leader)).toHaveAccessibleName(/, down/);
  const branches = page.getByRole('button', { name: 'Branches' });
  await expect(branches).toHaveText('2/2');

  await branches.click();
  await expect(page.getByRole('menuitemradio')).toHaveText([/1\. original run/, new RegExp(`2\\. Crash ${leader}`)]);
  await page.getByRole('menuitemradio', { name: /1\./ }).click();
  await lab.rests(200);
  await expect(lab.node(leader)).toHaveAccessibleName(/leader/);

  await lab.fromMenu('menuitem', 'Compare with');
  await page.getByRole('dialog', { name: 'Compare with' }).getByRole('button', { name: 'Compare' }).click();
  await page.getByRole('button', { name: 'First difference' }).click();
  await expect(lab.narration).toContainText(`in B: ${leader} crashed`);
  await expect(lab.root).not.toHaveAttribute('data-status', 'playing');
  await page.getByRole('button', { name: 'Only B' }).click();
  await expect(branches).toHaveText('2/2');
  await lab.rests(151);
  await expect(lab.node(leader)).toHaveAccessibleName(/, down/);
});

test('a branch can be renamed', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openRun({ length: 200, at: 150 });
  await lab.node('n2').press('p');
  await lab.rests(151);
  await page.getByRole('button', { name: 'Branches' }).click();
  await page.getByRole('menuitem', { name: /Rename/ }).click();
  const field = page.getByRole('dialog').getByRole('textbox', { name: 'Branch 2' });
  await expect(field).toBeFocused();
  await expect(field).toHaveValue('Pause n2');
  await field.fill('a long pause');
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  const shown = (name: string) => page.getByRole('menuitemradio', { name: `2. ${name}` });
  await page.getByRole('button', { name: 'Branches' }).click();
  await expect(shown('a long pause')).toBeVisible();

  await page.getByRole('menuitem', { name: /Rename/ }).click();
  await field.fill('n2 pauses');
  await field.press('Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.getByRole('button', { name: 'Branches' }).click();
  await expect(shown('n2 pauses')).toBeVisible();

  await page.getByRole('menuitem', { name: /Rename/ }).click();
  await field.fill('something else');
  await field.press('Escape');
  await expect(field).toHaveValue('n2 pauses');
  await field.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.getByRole('button', { name: 'Branches' }).click();
  await expect(shown('n2 pauses')).toBeVisible();
});

test('undo removes the branch, and redo restores it', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openRun({ length: 200, at: 150 });
  await lab.node('n2').press('c');
  await lab.rests(151);
  await lab.press('Control+z');
  await lab.rests(150);
  await expect(page.getByRole('button', { name: 'Branches' })).toHaveCount(0);
  await lab.press('End');
  await lab.press('Control+Shift+Z');
  await lab.rests(151);
  await expect(page.getByRole('button', { name: 'Branches' })).toHaveText('2/2');
});

test('an action can be moved in time by dragging, by key or in the list of steps', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openRun({ length: 90, plan: '200ms crash n2' });
  const flag = page.getByRole('toolbar', { name: 'Actions in this run' }).getByRole('button', { name: 'crash n2' });
  const panToFlag = () =>
    expect(async () => {
      await lab.press('a');
      await expect(flag).toBeInViewport({ ratio: 1, timeout: 500 });
    }).toPass();
  await panToFlag();
  const { x, y } = (await flag.boundingBox())!;
  await page.mouse.move(x + 8, y + 8);
  await page.mouse.down();
  await page.mouse.move(x + 108, y + 8, { steps: 5 });
  // The drawer's other two statuses are the clock and the announcement of the event.
  const says = lab.timeline.locator('[role=status]:not([aria-live])');
  await expect(says).toHaveText(/^crash n2: move to 2\d\d ms/);
  await page.mouse.up();
  await expect(flag).toHaveAccessibleName(/^crash n2, at 2(?!00)\d\d ms/);

  await flag.focus();
  const at = async () => Number(/at (\d+) ms/.exec((await flag.getAttribute('aria-label'))!)![1]);
  const before = await at();
  await lab.press('Shift+ArrowLeft', 'Shift+ArrowLeft');
  await expect(says).toContainText(`to ${before - 20} ms`);
  await lab.press('Escape');
  await expect(says).toBeEmpty();
  await lab.press('Shift+ArrowLeft', 'Shift+ArrowLeft', 'Enter');
  await expect(flag).toHaveAccessibleName(`crash n2, at ${before - 20} ms`);
  // The flag keeps the focus after it is moved.
  await expect(flag).toBeFocused();

  await flag.click();
  await page.getByRole('dialog').getByRole('button', { name: 'Edit steps' }).click();
  await page.getByRole('button', { name: /^Edit .*Crash n2/ }).click();
  await page.getByRole('textbox', { name: 'Time', exact: true }).fill('120');
  await lab.press('Enter');
  await expect(page.getByRole('button', { name: 'Edit 120 ms, Crash n2' })).toBeFocused();
  await expect(page.getByRole('button', { name: 'Branches' })).toHaveCount(0);
  await panToFlag();
  await expect(flag).toHaveAccessibleName(/crash n2.* 120 ms/);
});
