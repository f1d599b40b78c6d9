// Tests the tour by mouse, by touch and by keyboard, and that it can be skipped.
import type { Locator } from '@playwright/test';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

/** The start of what each step says once its task is done. */
const DONE = [
  'That was one round',
  'The server is down',
  'Messages cannot cross',
  'The network is whole',
  'A link opens',
  'The drawers show',
];

const button = ({ guide }: Lab, name: string): Locator => guide.getByRole('button', { name, exact: true });

test.beforeEach(async ({ lab, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await lab.open();
  await lab.settles();
  await lab.fromMenu('menuitem', 'Tour of the lab');
  await expect(lab.guide).toContainText('Press Next round.');
});

/** Performs one task per step. `press` presses Next. */
async function complete(
  lab: Lab,
  tasks: readonly (() => Promise<void>)[],
  press: (next: Locator) => Promise<void>,
): Promise<void> {
  for (const [step, done] of DONE.entries()) {
    await expect(button(lab, 'Show me')).toBeVisible();
    await tasks[step]!();
    await expect(lab.guide).toContainText(done);
    await press(button(lab, 'Next'));
  }
  await expect(lab.guide).toContainText('What you saw');
  await expect(lab.root).not.toHaveAttribute('data-tour');
}

test('the tour can be completed with the mouse on the real controls', async ({ lab, page }) => {
  const crash = async (): Promise<void> => {
    await lab.node('n1').locator('circle').first().click();
    await lab.selected
      .getByRole('button', { name: /^Crash/ })
      .first()
      .click();
  };
  await complete(
    lab,
    [
      () => lab.goOn(),
      crash,
      () => lab.lasso('n2'),
      () => lab.faults.getByRole('button', { name: 'Heal' }).click(),
      () => page.getByRole('button', { name: 'Copy link' }).click(),
      () => lab.openTab('Timeline'),
    ],
    (next) => next.click(),
  );
  await button(lab, 'Try Paxos').click();
  await expect(lab.root).toHaveAttribute('data-protocol', 'paxos');
});

test('with the keyboard, Show me performs every step and the focus stays on the next button', async ({ lab, page }) => {
  skipUnlessSampled();
  // A button that has just replaced another ignores an immediate press.
  const press = async (focused: Locator): Promise<void> => {
    await expect(focused).toBeFocused();
    await expect(async () => {
      if (await focused.isVisible()) await page.keyboard.press('Enter');
      await expect(focused).toHaveCount(0, { timeout: 2_000 });
    }).toPass();
  };
  await button(lab, 'Show me').focus();
  await complete(
    lab,
    DONE.map(() => () => press(button(lab, 'Show me'))),
    press,
  );
});

test('Skip ends the tour and keeps the run', async ({ lab }) => {
  skipUnlessSampled();
  await button(lab, 'Show me').click();
  await button(lab, 'Next').click();
  const seq = await lab.seq();
  await button(lab, 'Skip').click();
  await expect(lab.guide).toHaveCount(0);
  await expect(lab.root).not.toHaveAttribute('data-tour');
  await lab.rests(seq);
});

test('opening another subject ends the tour', async ({ lab, page }) => {
  skipUnlessSampled();
  await page.getByRole('button', { name: 'Hash ring', exact: true }).click();
  await expect(lab.root).toHaveAttribute('data-protocol', 'ring');
  await expect(lab.guide).toHaveCount(0);
  await expect(lab.root).not.toHaveAttribute('data-tour');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the tour can be completed by touch', async ({ lab, page }) => {
    skipUnlessSampled();
    const show = (): Promise<void> => button(lab, 'Show me').tap();
    const crash = async (): Promise<void> => {
      await expect(lab.guide).toContainText('Tap a server');
      await lab.node('n1').locator('circle').first().tap();
      await lab.selected
        .getByRole('button', { name: /^Crash/ })
        .first()
        .tap();
    };
    const details = async (): Promise<void> => {
      await lab.drawerButton('Details').tap();
      await expect(lab.details).toBeVisible();
    };
    await complete(
      lab,
      [
        () => lab.next.tap(),
        crash,
        show,
        () => lab.faults.getByRole('button', { name: 'Heal' }).tap(),
        () => page.getByRole('button', { name: 'Copy link' }).tap(),
        details,
      ],
      (next) => next.tap(),
    );
    expect(await page.evaluate(() => document.scrollingElement!.scrollWidth)).toBeLessThanOrEqual(390);
  });
});
