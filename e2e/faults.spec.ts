// Tests the faults in the bar by mouse, keyboard and touch, and the card of a server.
import type { Locator } from '@playwright/test';
import { findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';

const faultButton = (lab: Lab, name: string) => lab.faults.getByRole('button', { name, exact: true });
const item = (lab: Lab, name: RegExp) => lab.page.getByRole('menuitem', { name });
const circle = (lab: Lab, id: string) => lab.node(id).locator('circle').first();

/** Uses every fault in the bar. With a pointer, Crash and Partition arm the stage; by keyboard they open a menu. */
async function useFaults(lab: Lab, input: 'click' | 'tap' | 'keyboard'): Promise<void> {
  const { page } = lab;
  const press = async (control: Locator): Promise<void> => {
    if (input !== 'keyboard') return control[input]();
    await expect(async () => {
      await control.focus();
      await expect(control).toBeFocused({ timeout: 500 });
    }).toPass();
    await lab.press('Enter');
  };
  const choose = async (menu: string, name: RegExp): Promise<void> => {
    await press(faultButton(lab, menu));
    await press(item(lab, name).first());
    await expect(page.getByRole('menu')).toHaveCount(0);
  };
  const onServer = async (button: string, action: string, id: string): Promise<void> => {
    if (input === 'keyboard') return choose(button, new RegExp(`^${action} ${id}`));
    await press(faultButton(lab, button));
    await expect(faultButton(lab, button)).toHaveAttribute('data-active');
    await expect(page.getByRole('menu')).toHaveCount(0);
    await press(circle(lab, id));
    await expect(faultButton(lab, button)).not.toHaveAttribute('data-active');
  };
  await lab.openRun({ length: 150, open: 'none' });
  for (const name of ['Heal', 'Undo']) await expect(faultButton(lab, name)).toBeDisabled();

  await onServer('Crash', 'Crash', 'n2');
  await expect(lab.node('n2')).toHaveAccessibleName(/, down/);
  await press(faultButton(lab, 'Undo'));
  await expect(lab.node('n2')).not.toHaveAccessibleName(/, down/);
  await press(page.getByRole('button', { name: 'Menu', exact: true }));
  await press(item(lab, /^Redo/));
  await expect(page.getByRole('menu')).toHaveCount(0);
  await onServer('Crash', 'Restart', 'n2');
  await expect(lab.node('n2')).toHaveAccessibleName(/follower/);

  await onServer('Partition', 'Isolate', 'n3');
  await expect(page.getByRole('img', { name: /^Partition/ })).toBeVisible();
  await press(faultButton(lab, 'Heal'));
  await expect(page.getByRole('img', { name: /^Partition/ })).toHaveCount(0);

  await press(faultButton(lab, 'Request'));
  await expect(page.getByRole('dialog')).toContainText('request');
  await press(page.getByRole('dialog').locator('[type=submit]'));
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(lab.message('').first()).toBeVisible();

  await press(faultButton(lab, 'Network'));
  await press(lab.network.getByRole('button', { name: / from c\d to / }).first());
  await press(lab.selected.getByRole('button', { name: 'Deliver later' }));
  await press(page.getByRole('dialog').locator('[type=submit]'));
  await expect
    .poll(() => page.evaluate(() => window.lab.trace().script.map(([, , { type }]) => type)))
    .toEqual(['crash', 'restart', expect.stringMatching(/cut|partition/), 'heal', 'request', 'delay']);
}

test('the faults work with the mouse', ({ lab }) => useFaults(lab, 'click'));

test('the faults work with the keyboard', ({ lab }) => useFaults(lab, 'keyboard'));

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  test('the faults work by touch', ({ lab }) => useFaults(lab, 'tap'));
});

test('a crash takes two clicks, a partition one stroke, and Heal repairs both as one step of Undo', async ({
  lab,
  page,
}) => {
  const partition = page.getByRole('img', { name: /^Partition/ });
  await lab.openRun({ length: 150, open: 'none' });
  await faultButton(lab, 'Crash').click();
  await lab.press('Escape');
  await expect(faultButton(lab, 'Crash')).not.toHaveAttribute('data-active');

  await faultButton(lab, 'Crash').click();
  await circle(lab, 'n5').click();
  await lab.rests(151);
  await lab.lasso('n2', 'n3');
  await lab.rests(152);
  await expect(partition).toBeVisible();
  await faultButton(lab, 'Heal').click();
  await expect(partition).toHaveCount(0);
  await expect(lab.node('n5')).toHaveAccessibleName(/follower/);
  await faultButton(lab, 'Undo').click();
  await lab.rests(152);
  await expect(partition).toBeVisible();
  await expect(lab.node('n5')).toHaveAccessibleName(/, down/);
});

test('a click on a server of a fast run opens its card, which outlasts the frame in progress', async ({
  lab,
  page,
}) => {
  await lab.openRun({ length: 150, open: 'none' });
  await lab.node('n1').evaluate(async (server) => {
    const { lab: live } = window;
    live.setSpeed(20);
    live.play();
    await new Promise<void>((resolve) => {
      const stop = live.store.subscribe(({ cursor }) => {
        if (cursor < 300) return;
        stop();
        resolve();
      });
    });
    // Playback asked for this frame first, so the nodes are computing it by now.
    await new Promise(requestAnimationFrame);
    server.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  });
  await page.evaluate(() => window.lab.screen.queue(async () => {}));
  await expect(lab.root).toHaveAttribute('data-status', 'paused');
  await expect(lab.selected).toContainText('Node n1');
});

test('a server’s actions open near it and cover no server', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1100, height: 700 });
  await lab.openRun({ length: 150, open: 'none' });
  const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const gapTo = async (id: string): Promise<number> => {
    const [card, server] = [(await lab.selected.boundingBox())!, (await circle(lab, id).boundingBox())!];
    const gapX = Math.max(card.x - server.x - server.width, server.x - card.x - card.width);
    const gapY = Math.max(card.y - server.y - server.height, server.y - card.y - card.height);
    return Math.max(gapX, gapY);
  };
  for (const id of servers) {
    await circle(lab, id).click();
    await expect(lab.selected).toContainText(`Node ${id}`);
    expect(await gapTo(id), id).toBeLessThan(60);
    expect(Math.min(...(await Promise.all(servers.map(gapTo)))), id).toBeGreaterThanOrEqual(0);
    const card = (await lab.selected.boundingBox())!;
    expect(card.y + card.height, id).toBeLessThanOrEqual((await lab.controls.boundingBox())!.y);
  }
  await lab.selected.getByRole('button', { name: /^Crash/ }).click();
  await expect(lab.node('n5')).toHaveAccessibleName(/, down/);
  await circle(lab, 'n5').click();
  await lab.selected.getByRole('button', { name: 'Show state' }).click();
  await page.getByText('Raw state').click();
  await expect(page.getByRole('tabpanel', { name: 'State' })).toContainText('Lost in the crash.');
  await circle(lab, 'n4').click();
  await lab.selected.getByRole('button', { name: 'More actions' }).click();
  await expect(item(lab, /^Set the clock/)).toBeVisible();
  expect(await findingsLightAndDark(lab, '[role=menu]')).toEqual([]);
});
