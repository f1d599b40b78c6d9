/** Tests challenges and exercises. Runs are stepped or use reduced motion, so no test waits for playback. */
import { findings } from './axe.ts';
import { expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('a challenge is won by keyboard alone, and the list remembers it', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#challenge=first-leader');
  const bar = page.getByRole('region', { name: 'Challenge 1' });
  await expect(bar).toContainText('Actions: 0');
  await lab.settles();
  await bar.getByRole('button', { name: 'Hint' }).press('Enter');
  await expect(bar).toContainText('Time out now');
  await lab.command('fire n3 election');
  await expect(bar).toContainText('Actions: 1');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await lab.stepUntil(lab.leader);
  await expect(bar).toContainText('Solved with 1 action.');
  expect(await findings(lab, '[data-phase]')).toEqual([]);
  await lab.open('#/learn/challenges');
  const list = lab.titled('Challenges');
  await expect(list.getByRole('link', { name: /Choose the first leader.*Yours: 1.*Finished/ })).toBeVisible();
  await list.getByRole('link', { name: /Break Raft/ }).press('Enter');
  await expect(page.getByRole('region', { name: 'Challenge 20' })).toBeVisible();
});

test('slowing a link counts as one action, and a forbidden action is reported immediately', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#challenge=slow-network');
  const bar = page.getByRole('region', { name: 'Challenge 15' });
  await expect(bar).toContainText('Actions: 0');
  await lab.settles();
  await lab.link('n1', 'n3').press('Enter');
  await lab.selected.getByRole('button', { name: 'Latency and loss' }).click();
  for (const preset of [/^Normal/, /^Slow/]) {
    await lab.network.getByRole('button', { name: 'n1 ↔ n3, Latency' }).click();
    await page.getByRole('dialog').getByRole('button', { name: preset }).click();
  }
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await lab.command('crash n2');
  await expect(bar).toContainText('the run uses an action that the task does not allow');
  await expect(bar).toContainText('Actions: 2');
  await bar.getByRole('button', { name: 'Start over' }).click();
  await expect(bar).toContainText('Actions: 0');
});

test('an unsolved run says so, keeps its controls, and can wait for the right moment', async ({ lab, page }) => {
  await lab.open('#challenge=crashes-only');
  const bar = page.getByRole('region', { name: 'Challenge 6' });
  await expect(bar).toContainText('Actions: 0');
  await lab.goOn();
  await expect(bar).toContainText('Not solved yet');
  await expect(bar).toContainText('Actions: 0');
  await expect(bar.getByRole('button', { name: 'Leave the challenge' })).toBeVisible();
  const wait = bar.getByRole('button', { name: 'Wait 50 ms' });
  for (const time of [230, 280]) {
    await wait.press('Enter');
    await expect(bar).toContainText(`Not solved yet at ${time} ms`);
    await expect(wait).toBeFocused();
  }
  await lab.command('crash n1');
  await expect(bar).toContainText('Actions: 1');
  for (let round = 0; round < 5; round++) await lab.goOn();
  await expect(bar).toContainText('Solved with 1 action.');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a teacher sets an exercise, and a student answers and hands it in', async ({ lab, page }) => {
    await lab.openAt(6);
    await lab.command('Share a link');
    await lab.unfoldShare();
    await page.getByRole('button', { name: 'As an exercise' }).tap();
    const field = (name: string) => page.getByRole('textbox', { name, exact: true });
    await field('Question').fill('Who will <b>lead</b>?');
    await field('Option 1').fill('The fourth');
    const outcome = (option: number) => page.getByRole('combobox', { name: `Option ${option} is right if` });
    await outcome(1).selectOption({ label: 'Advanced: write a condition…' });
    await field('Option 1 is right if (condition)').fill('laeds n4');
    await expect(field('Option 1 is right if (condition)')).toHaveAccessibleDescription(/did you mean leads\?$/i);
    await outcome(1).selectOption({ label: 'n4 becomes the leader' });
    await expect(field('Option 1')).toHaveValue('The fourth');
    await outcome(2).selectOption({ label: 'n2 becomes the leader' });
    await outcome(2).selectOption({ label: 'None of the other options' });
    await expect(field('Option 2')).toHaveValue('None of the other options');
    await field('Option 2').fill('Another');
    await expect(field('Question')).toHaveAccessibleDescription('Correct answer in this run: The fourth.');
    const link = page.getByRole('textbox', { name: 'Link for students' });
    await expect(link).toHaveValue(/#exercise=1\./);
    expect(await findings(lab, '[role=dialog]')).toEqual([]);
    await page.goto(await link.inputValue());
    const bar = page.getByRole('region', { name: 'Exercise' });
    await expect(bar).toContainText('Who will <b>lead</b>?');
    await expect(page.locator('[data-next]')).toBeDisabled();
    await expect(lab.root).toHaveAttribute('data-question');
    await bar.getByRole('button', { name: 'Another' }).tap();
    await expect(bar).toContainText('The run shows: The fourth');
    await bar.getByRole('button', { name: 'Hand in' }).tap();
    await expect(page.getByRole('dialog').getByRole('textbox').first()).toHaveValue(
      /#s=.*&exercise=.*&answer=1&open=[\w.-]+$/,
    );
    const offers = page.getByRole('dialog', { name: 'Hand in' }).locator('form').getByRole('button');
    await expect(offers).toHaveText([/^Copy/, 'Save as a web page']);
  });
});
