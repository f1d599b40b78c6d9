// What the recipient of a link may have: no knowledge of the run, a phone, another keyboard or forced colours.
import { expect, linkTo, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const button = ({ page }: Lab, name: string) => page.getByRole('button', { name, exact: true });
const watch = (lab: Lab) => button(lab, 'Watch from the start');
const SENT = { script: ['6 50 crash n2'], length: 150 };

test('Watch from the start survives a reload, and replays the sender’s actions', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open(`${await linkTo({ ...SENT, open: 'none' })}&story=new-leader`);
  await expect(lab.picker).toContainText('+ changes');
  await page.waitForFunction(() => history.state !== null);
  await page.reload();
  await watch(lab).press('Enter');
  await lab.rests(6);
  await expect(lab.next).toBeFocused();
  await lab.goOn();
  await expect(lab.node('n2')).toHaveAccessibleName(/, down/);
  await lab.node('n1').press('c');
  await expect(lab.picker).toContainText('+ your changes');
  await expect(watch(lab)).toHaveCount(0);
});

test('Watch from the start rewinds both runs of a comparison', async ({ lab }) => {
  const second = (await linkTo(SENT)).replace('#s=', '&b=').replace('&t=', '&bt=');
  await lab.open(`${await linkTo({ length: 150 })}${second}&open=none`);
  await expect(lab.node('n2').nth(1)).toHaveAccessibleName(/, down/);
  await watch(lab).click();
  await expect(lab.node('n2').nth(1)).toHaveAccessibleName(/, follower/);
  await lab.goOn();
  await expect(lab.node('n2').nth(1)).toHaveAccessibleName(/, down/);
});

test('shortcuts work on French, German and Russian keyboards, and leave the browser’s alone', async ({ lab, page }) => {
  const isHandled = (key: Omit<KeyboardEventInit, 'view'>) =>
    page.evaluate((init) => {
      const event = new KeyboardEvent('keydown', { ...init, bubbles: true, cancelable: true });
      return !document.activeElement!.dispatchEvent(event);
    }, key);
  await lab.openAt(150);
  await isHandled({ key: '.', code: 'Comma', shiftKey: true });
  await lab.rests(151);
  await lab.press('2');
  await isHandled({ key: 'с', code: 'KeyC' });
  await expect(lab.node('n2')).toHaveAccessibleName(/, down/);
  await isHandled({ key: 'я', code: 'KeyZ', ctrlKey: true });
  await lab.rests(151);
  expect(await isHandled({ key: 'с', code: 'KeyC', ctrlKey: true })).toBe(false);
  expect(await isHandled({ key: '+', code: 'Equal', ctrlKey: true, shiftKey: true })).toBe(false);
  expect(await isHandled({ key: '-', code: 'Digit6', altKey: true })).toBe(false);
  expect(await isHandled({ key: '[', code: 'Digit5', altKey: true })).toBe(true);
  expect(await isHandled({ key: '/', code: 'Digit7', shiftKey: true })).toBe(true);
});

test('the ring’s replica numbers keep their own colours when colours are forced', async ({ lab, page }) => {
  await page.emulateMedia({ forcedColors: 'active', colorScheme: 'dark' });
  await lab.open('#/ring/clockwise-write');
  await lab.steps();
  await lab.steps();
  const third = lab.picture.getByText('3', { exact: true }).and(page.locator(':not(button)')).first();
  await expect(third).toHaveCSS('forced-color-adjust', 'none');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a link shows the main picture unless it names a drawer, and offers Watch from the start', async ({ lab }) => {
    for (const open of ['network', 'by-round']) {
      // The diagram replaces the stage, which `openRun` would wait for.
      await lab.open(await linkTo({ ...SENT, open }));
      await lab.rests(SENT.length);
      await expect(
        lab.details.getByRole('tabpanel', { name: open === 'network' ? 'Network' : 'Timeline' }),
      ).toBeVisible();
      await expect(watch(lab)).toBeInViewport({ ratio: 1 });
    }
    await lab.openRun(SENT);
    await expect(lab.picture.getByRole('grid')).toBeInViewport();
    await watch(lab).tap();
    await lab.rests(6);
  });

  test('the Network drawer takes a decimal comma, and leaves the sentence about a loss in view', async ({
    lab,
    page,
  }) => {
    await lab.open('#/two-phase/all-or-nothing');
    await button(lab, 'Network').tap();
    const loss = lab.network.getByRole('button', { name: /loss.*%/i });
    await loss.tap();
    await page.getByRole('textbox').fill('50,5');
    await page.keyboard.press('Enter');
    await expect(loss).toContainText('50.5');
    const line = page.locator('[data-line=network]');
    for (let press = 0; press < 10 && !(await line.isVisible()); press++) await lab.goOn();
    for (const part of [lab.sentence, line]) await expect(part).toBeInViewport({ ratio: 1 });
    await button(lab, 'Close Details').tap();
    await expect(lab.drawerButton('Details')).toBeFocused();
    await button(lab, 'Request').tap();
    await expect(page.getByRole('dialog').getByRole('textbox')).toHaveAttribute('autocapitalize', 'off');
  });

  test('the Network drawer leaves a task’s button in view', async ({ lab, page }) => {
    await lab.open('#/file-store/upload-and-read');
    await expect(lab.guide).toBeVisible();
    await button(lab, 'Network').tap();
    const task = page.locator('[data-task] [data-actions] button').first();
    for (let press = 0; press < 20 && (await lab.canGoOn()); press++) await lab.goOn();
    for (const part of [lab.sentence, task, button(lab, 'Close Details')])
      await expect(part).toBeInViewport({ ratio: 1 });
  });

  test('after Partition, a drag from a client’s card draws a line', async ({ lab, page }) => {
    await lab.openRun({ length: 150 });
    await button(lab, 'Partition').tap();
    const { x, y, width, height } = (await lab.cluster.boundingBox())!;
    await lab.cluster.getByRole('button', { name: /\bclient c1/ }).hover();
    await page.mouse.down();
    await page.mouse.move(x + width * 0.55, y + height - 4, { steps: 8 });
    await page.mouse.up();
    await lab.rests(151);
    expect(await page.evaluate(() => window.lab.trace().script[0]![2].type)).toBe('partition');
  });
});

test('an earlier conclusion survives a reload, offers no experiments, and lets the run go on', async ({
  lab,
  page,
}) => {
  await lab.open('#/two-phase/all-or-nothing');
  await expect(lab.next).toBeEnabled();
  while (await lab.canGoOn()) await lab.press('ArrowRight');
  const headline = (await lab.sentence.textContent())!;
  const seq = await lab.seq();
  await lab.node('n2').press('c');
  await expect(page).toHaveURL(new RegExp(`&t=${seq + 1}\\b`));
  await lab.controls.getByRole('button', { name: 'Back' }).click();
  await expect(lab.sentence).toHaveText(headline);
  await expect(lab.narration).toContainText('More actions follow');
  await expect(lab.narration.getByRole('button', { name: /Next story|Go back and/ })).toHaveCount(0);
  await expect(page).toHaveURL(new RegExp(`&t=${seq}\\b.*conclusion`));
  await page.reload();
  await expect(lab.sentence).toHaveText(headline);
  await lab.goOn();
  await expect(lab.node('n2')).toHaveAccessibleName(/, down/);
});
