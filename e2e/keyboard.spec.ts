// Tests keyboard operation, disabling single-key shortcuts, and reduced motion.
import { sample } from '#testing/vitest/sample.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test('the keyboard alone can reach the stage, move around it, and crash and restart a node', async ({ lab, page }) => {
  await lab.openAt(150);
  const focused = page.locator(':focus');
  const nameOfFocused = () => page.evaluate(() => document.activeElement?.getAttribute('aria-label') ?? '');
  for (let i = 0; i < 50 && !(await nameOfFocused()).startsWith('n1, '); i++) await lab.press('Shift+Tab');
  await expect(lab.node('n1')).toBeFocused();
  await lab.press('ArrowRight');
  await expect(lab.node('n2')).toBeFocused();
  await lab.press('c');
  await expect(lab.node('n2')).toHaveAccessibleName(/^n2, down/);
  await expect(lab.node('n2')).toBeFocused();
  await lab.press('r');
  await expect(lab.node('n2')).toHaveAccessibleName(/^n2, term \d+, follower$/);
  await lab.rests(152);
  await lab.press('Enter');
  await expect(lab.selected).toContainText('Node n2');
  await lab.press('ArrowDown');
  await expect(focused).toHaveAccessibleName(/(^|, )(message|link) /);
  await lab.press('Home', 'ArrowUp');
  await expect(focused).toHaveAccessibleName(/^(n\d, |client|link)/);
});

test('a digit selects a node, ? opens the help, and Escape closes it', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(150);
  await lab.press('3');
  await expect(lab.selected).toContainText('Node n3');
  await lab.press('p');
  await expect(lab.node('n3')).toHaveAccessibleName(/paused/);
  await lab.press('Shift+?');
  const help = page.getByRole('dialog', { name: 'Help and shortcuts' });
  await expect(help).toContainText('Play or pause');
  await lab.press('.');
  await lab.press('Escape');
  await expect(help).toHaveCount(0);
  await lab.rests(151);
});

test('the search runs commands, acts on nodes and opens scenarios', async ({ lab }) => {
  skipUnlessSampled();
  await lab.openAt(150);
  await lab.command('n2: Crash');
  await expect(lab.node('n2')).toHaveAccessibleName(/, down/);
  await lab.command('Go to the start');
  await lab.rests(0);
  await lab.searchScenario('raft/figure-7');
  await expect(lab.node('n7')).toBeVisible();
  await lab.steps();
});

test('switching off single-key shortcuts leaves buttons and key combinations working', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(150);
  await lab.fromSettings('menuitemcheckbox', 'Single-key shortcuts');
  await lab.press('Escape');
  await lab.node('n2').focus();
  await lab.press('.', '.', 'c', 'k', 'n');
  await page.getByRole('button', { name: 'Next event' }).click();
  await lab.rests(151);
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await lab.command('n2: Crash');
  await lab.rests(152);
});

test('typing in a text field does not trigger shortcuts', async ({ lab, page }) => {
  await lab.openAt(150);
  await lab.press('/');
  await expect(page.getByRole('textbox', { name: /^Find messages/ })).toBeFocused();
  await page.keyboard.type('nk.c,');
  await expect(page.getByRole('textbox', { name: /^Find messages/ })).toHaveValue('nk.c,');
  await lab.rests(150);
});

const CLICKS: readonly (readonly [what: string, click: (lab: Lab) => Promise<void>])[] = [
  [
    'a scenario',
    async (lab) => {
      await lab.choose('Split vote');
      await lab.plays();
    },
  ],
  ['a step button', (lab) => lab.page.getByRole('button', { name: 'Next event' }).click()],
  ['Next round', (lab) => lab.goOn()],
  ['a drawer’s button', (lab) => lab.openTab('Checks')],
  ['a server', (lab) => lab.node('n2').locator('circle').first().click()],
  ['a cell of a log', (lab) => lab.entry(/x = 1/).first().click()],
  [
    'a speed',
    async (lab) => {
      await lab.page.getByRole('combobox', { name: 'Speed' }).click();
      await lab.press('Escape'); // A native control's list is not part of the page.
    },
  ],
  [
    'a rule’s switch',
    async (lab) => {
      const { page } = lab;
      await lab.openRules();
      await page.getByRole('tabpanel').getByRole('switch').first().click();
      await expect(page.getByRole('tabpanel').getByRole('switch').first()).not.toBeChecked();
    },
  ],
  [
    'a choice of a menu',
    async (lab) => {
      await lab.fromMenu('menuitem', 'Start again');
      await lab.plays();
    },
  ],
];

for (const [what, click] of sample('clicks', CLICKS, { oneIn: 4 })) {
  test(`after a click on ${what}, Space still plays and pauses and other shortcuts work`, async ({ lab, page }) => {
    await lab.prefer({ guides: false });
    await lab.openAt(150);
    await click(lab);
    const played = (await lab.root.getAttribute('data-status')) === 'playing';
    await lab.press(' ');
    await expect(lab.root).toHaveAttribute('data-status', played ? /^(?!playing)/ : 'playing');
    if (!played) await lab.press(' ');
    await expect(lab.root).not.toHaveAttribute('data-status', 'playing');
    const seq = await lab.seq();
    await lab.press('ArrowRight');
    await expect.poll(() => lab.seq()).toBeGreaterThan(seq); // The frame that was in progress may have added one.
    await expect(page.getByRole('listbox')).toHaveCount(0);
    await lab.press(' ');
    await lab.plays();
  });
}

test('Space presses a button that was focused by keyboard, and types in a text field', async ({ lab, page }) => {
  await lab.openAt(150);
  await page.getByRole('button', { name: 'Go to the start' }).click();
  await lab.rests(0);
  await lab.press('Tab', 'Tab'); // The previous event, the next event.
  await expect(page.getByRole('button', { name: 'Next event' })).toBeFocused();
  await lab.press(' ');
  await lab.rests(1);
  const field = page.getByRole('textbox', { name: /^Find messages/ });
  await field.click();
  await page.keyboard.type('n3 ');
  await expect(field).toHaveValue('n3 ');
  await lab.press('Control+z');
  await expect(field).not.toHaveValue('n3 ');
  await lab.rests(1);
});

/** Returns the position of a message before and after some virtual time has passed. */
async function places(lab: Lab): Promise<readonly (string | null)[]> {
  const message = lab.message('AppendEntries from').first();
  const before = await message.getAttribute('transform');
  const now = Number(await lab.root.getAttribute('data-now'));
  await lab.press(' ');
  await expect.poll(async () => Number(await lab.root.getAttribute('data-now'))).toBeGreaterThan(now + 1);
  await lab.press(' ');
  return [before, await message.getAttribute('transform')];
}

for (const reducedMotion of ['reduce', 'no-preference'] as const) {
  test.describe(() => {
    test.use({ contextOptions: { reducedMotion } });

    test(
      reducedMotion === 'reduce' ? 'messages jump where motion is unwanted' : 'messages fly where it is not',
      async ({ lab, page }) => {
        await lab.openAt(150);
        await lab.stepUntil(lab.message('AppendEntries from'));
        await page.getByRole('combobox', { name: 'Speed' }).selectOption('1/200×');
        const [before, after] = await places(lab);
        expect(before === after).toBe(reducedMotion === 'reduce');
      },
    );
  });
}
