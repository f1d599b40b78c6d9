/** Tests that keys and controls do what they show, even for a user who is faster than the page. */
import { linkToHandout } from '#app/share/handout-link.ts';
import { handoutFrom, TWO_RUNS } from '#testing/app/handouts.ts';
import { findClippedText } from './clipped-text.ts';
import { fileChooser } from './file-chooser.ts';
import { expect, test, type Lab } from './lab.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

async function openRaft(lab: Lab): Promise<void> {
  await lab.open('#/raft/election-and-write');
  await lab.settles();
}

async function resize(lab: Lab, from: number, to: number): Promise<void> {
  await lab.page.getByRole('button', { name: `${from} servers`, exact: true }).click();
  await lab.page.getByRole('menuitemradio', { name: `${to} servers` }).click();
  await expect(lab.node(`n${to}`)).toBeVisible();
  await expect(lab.page.getByRole('menu')).toHaveCount(0);
}

/** Holds back all scripts while the user types. */
async function typeWhileLoading({ page }: Lab, shortcut: string, text: string): Promise<void> {
  const { promise: typed, resolve } = Promise.withResolvers<void>();
  await page.route('**/assets/*.js', (route) => typed.then(() => route.fallback()));
  await page.keyboard.press(shortcut);
  await page.keyboard.type(text);
  await page.keyboard.press('Backspace');
  resolve();
}

test('a dialog returns the focus to its button, and the size menu opens at the current size', async ({ lab, page }) => {
  await openRaft(lab);
  await resize(lab, 3, 5);
  const request = lab.faults.getByRole('button', { name: /^Request/ });
  await request.click();
  await page.getByRole('dialog').getByRole('textbox', { name: 'Command' }).fill('put x 7');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(request).toBeFocused();
  await page.getByRole('button', { name: '5 servers', exact: true }).press('ArrowDown');
  await expect(page.getByRole('menuitemradio', { name: '5 servers' })).toBeFocused();
});

test('a comparison of sizes never proposes the size of the run', async ({ lab, page }) => {
  await openRaft(lab);
  const size = page.getByRole('dialog').getByRole('combobox');
  await lab.command('Compare with');
  await page.getByRole('radio', { name: 'Servers' }).check();
  await size.selectOption('7');
  await page.keyboard.press('Escape');
  await expect(size).toHaveCount(0);
  await resize(lab, 3, 7);
  await lab.command('Compare with');
  await expect(size).toHaveValue('5');
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  await expect(lab.node('n5')).toHaveCount(2);
  await expect(lab.node('n7')).toHaveCount(1);
});

test('Add a server, pressed twice, sends one request', async ({ lab, page }) => {
  await lab.open('#/ring/clockwise-write');
  await lab.settles();
  const add = lab.controls.getByRole('button', { name: 'Add a server' });
  await add.evaluate((button: HTMLElement) => [button.click(), button.click()]);
  await expect(add).toBeDisabled();
  await page.evaluate(() => window.lab.screen.queue(async () => {}));
  expect(await page.evaluate(() => JSON.stringify(window.lab.trace().script).match(/join n6/g))).toHaveLength(1);
});

for (const [what, shortcut, name, text] of [
  ['a remark', 'Shift+E', 'Your remark', 'Nobody here can be elected'],
  ['the Request dialog', 'q', 'Command', 'put x 7'],
  ['the search', 'Control+k', 'Search', 'pause n1'],
] as const)
  test(`keys that are typed while ${what} is loading go into it`, async ({ lab, page }) => {
    await openRaft(lab);
    await typeWhileLoading(lab, shortcut, `${text}!`);
    const field = page.locator(':is(input, textarea):focus');
    await expect(field).toHaveAccessibleName(new RegExp(`^${name}`));
    await expect(field).toHaveValue(text);
  });

test('? and Ctrl+O work on a page', async ({ lab, page }) => {
  await lab.open('#/learn');
  await expect(lab.titled('Learn')).toBeVisible();
  await fileChooser(page, () => page.keyboard.press('Control+o'));
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog', { name: /^Help/ })).toBeVisible();
});

test('the store takes 1,000 for a thousand users', async ({ lab, page }) => {
  await lab.open('#/store');
  await page.getByRole('button', { name: 'All settings' }).click();
  const users = page.getByRole('textbox', { name: 'Users', exact: true });
  await users.fill('1,200');
  await users.press('Enter');
  await expect(users).toHaveValue('1200');
});

test('a phone shows 300 characters of a remark, and a longer one from its start', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const text = (length: number, first: string): string =>
    `${first} ${'The leader sends its entries to every follower. '.repeat(20)}`.slice(0, length);
  const remarks = [`start: ${text(900, 'One.')}`, `600ms: ${text(900, 'Two.')}`, `end: ${text(300, 'Three.')}`];
  await lab.open(`#${(await linkToHandout(await handoutFrom({ ...TWO_RUNS, remarks }))).fragment}`);
  const band = page.getByRole('region', { name: 'Author’s remarks' });
  const words = band.locator('div:has(> [data-spoken])');
  await expect(words).toHaveAttribute('data-more');
  await words.evaluate((element) => element.scrollTo(0, 9_999));
  await expect(words).not.toHaveAttribute('data-more');
  await band.getByRole('button', { name: 'Next remark' }).click();
  await expect(words.locator('p q')).toContainText('Two.');
  await expect(words).toHaveJSProperty('scrollTop', 0);
  await band.getByRole('button', { name: 'Next remark' }).click();
  await expect(words.locator('p q')).toContainText('Three.');
  expect(await findClippedText(words)).toEqual([]);
});
