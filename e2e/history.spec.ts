// Tests the verdict on the client history, navigation to the first wrong operation, and imported histories.
import type { Page } from '@playwright/test';
import { encodeLink } from '#app/share/codec.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

/** Opens the first `length` events of a scenario, paused at `position`, with the Timeline and Clients open. */
async function openScenario(
  lab: Lab,
  plugin: ProtocolPlugin,
  id: string,
  length: number,
  position = length,
): Promise<void> {
  const { scenario } = plugin.scenarios.find((known) => known.id === id)!;
  const { fragment } = await encodeLink(plugin, {
    trace: { version: 1, scenario, script: [], length },
    position,
    checksum: null,
  });
  await lab.open(`#${fragment}&open=timeline.clients`);
  await lab.rests(position);
  await lab.settles();
}

/** An append is executed twice at event 184, and a client sees the result at event 289. */
const openTwice = (lab: Lab, position: number): Promise<void> =>
  openScenario(lab, raft, 'duplicate-request-broken', 300, position);

const verdict = (page: Page) => page.getByRole('region', { name: 'Verdict on the client history' });

test('playback stops at the response that makes the history non-linearizable', async ({ lab, page }) => {
  await openTwice(lab, 280);
  await expect(lab.strip).toContainText('linearizable');
  await expect(lab.strip).not.toContainText('not linearizable');
  await lab.press('Space');
  await expect(lab.root).toHaveAttribute('data-status', 'violated');
  await lab.rests(289);
  await expect(lab.strip.getByRole('button', { name: 'not linearizable' })).toBeVisible();
  await expect(lab.why).toContainText('Violated: Linearizability');
  await expect(verdict(page)).toContainText('Not linearizable');
  await expect(verdict(page)).toContainText(
    'c1’s get x returned aa. In every order that explains the earlier operations, it returns a.',
  );
});

test('the verdict follows the current event, and mouse and keyboard navigate to the first wrong operation', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await openTwice(lab, 250);
  await expect(verdict(page)).toContainText('Linearizable so far (2 operations)');
  await verdict(page).getByRole('button', { name: 'Linearizability will be violated at event 289' }).click();
  await lab.rests(289);
  await lab.toStart();
  await expect(verdict(page)).toContainText('no operation has returned yet');
  await lab.press('v');
  await lab.rests(289);
  await expect(page.getByRole('button', { name: /^get x → .*aa.*first wrong operation/ })).toBeVisible();

  await verdict(page).getByText('Events during this operation').click();
  const inside = verdict(page).getByRole('list', { name: 'Events during this operation' }).getByRole('button');
  expect(await inside.count()).toBeGreaterThan(4);
  await inside.first().click();
  await expect(lab.root).not.toHaveAttribute('data-seq', '289');
  const call = await lab.seq();
  expect(call).toBeLessThan(289);
  // The history is still linearizable when the operation is invoked.
  await expect(verdict(page)).toContainText('Linearizable so far');
  await lab.command('Go to the first wrong operation');
  await lab.rests(289);
});

test('a valid order of the operations is drawn on request', async ({ lab, page }) => {
  skipUnlessSampled();
  await openTwice(lab, 288);
  const order = page.getByRole('button', { name: 'Show an order that explains the operations (O)' });
  await expect(order).toHaveAttribute('aria-pressed', 'false');
  await lab.press('o');
  await expect(order).toHaveAttribute('aria-pressed', 'true');
  await verdict(page).getByRole('button', { name: 'Show the order' }).click();
  await expect(order).toHaveAttribute('aria-pressed', 'false');
});

test('a protocol with a weaker guarantee is checked against that guarantee', async ({ lab, page }) => {
  skipUnlessSampled();
  await openScenario(lab, zab, 'stale-read', 110);
  await expect(lab.strip.getByRole('button', { name: 'not linearizable, not guaranteed' })).toBeVisible();
  await expect(verdict(page)).toContainText('Linearizability is not guaranteed here.');
  await expect(verdict(page)).toContainText('Sequential consistency: holds');
  await expect(lab.root).not.toHaveAttribute('data-status', 'violated');
});

const line = (process: number | string, type: string, f: string, value: string): string =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}`;

const STALE = [
  ...Array.from({ length: 40 }, (_, n) => [
    line(0, 'invoke', 'write', String(n)),
    line(1, 'invoke', 'read', 'nil'),
    line(0, 'ok', 'write', String(n)),
    line(1, 'ok', 'read', String(n)),
  ]).flat(),
  line(':nemesis', 'info', 'start', '"cut"'),
  line(2, 'invoke', 'cas', '[7 8]'),
  line(2, 'info', 'cas', '[7 8]'),
  line(3, 'invoke', 'read', 'nil'),
  line(3, 'ok', 'read', '12'),
].join('\n');

async function openStale(lab: Lab, page: Page): Promise<void> {
  await lab.openAt(40);
  await lab.drop('stale.edn', STALE);
  await expect(
    page
      .getByRole('main', { name: 'Check a history' })
      .getByRole('status')
      .getByText('Not linearizable', { exact: true }),
  ).toBeVisible();
}

test('a dropped history is checked, and mouse and keyboard navigate to the first wrong operation', async ({
  lab,
  page,
}) => {
  await openStale(lab, page);
  const view = page.getByRole('main', { name: 'Check a history' });
  await expect(view).toContainText('stale.edn · Jepsen or Knossos EDN · 82 operations by 4 processes');
  await expect(view).toContainText(
    'read → 12 by process 3 (event 164) is the first operation that no order explains. Just before it, the state could have been 39.',
  );
  const chosen = view.getByRole('listbox').getByRole('option', { selected: true });
  await expect(chosen).toHaveAccessibleName(/; process 3: read → 12, .*first wrong operation$/);

  await view.getByRole('option', { name: /; process 2: cas/ }).click();
  await expect(chosen).toHaveAccessibleName(/; process 2: cas 7 → 8/);
  await expect(view).toContainText('never returned: it may take effect at any later time, or never');
  await lab.press('ArrowUp');
  await expect(chosen).toHaveAccessibleName(/; process 1: read → 39/);
  await lab.press('v');
  await expect(chosen).toHaveAccessibleName(/first wrong operation$/);
  await view.getByRole('option', { name: /; process 2: cas/ }).click();
  await view.getByRole('button', { name: 'Go to the first wrong operation (V)' }).click();
  await expect(chosen).toHaveAccessibleName(/first wrong operation$/);

  await lab.press('/');
  await page.keyboard.type('p0 write 3');
  await expect(view.getByText('11 found')).toBeVisible();
  await lab.press('Enter');
  await expect(chosen).toHaveAccessibleName(/; process 0: write 3,/);

  await view.getByRole('combobox', { name: 'Guarantee' }).selectOption('Sequential');
  await expect(view.getByRole('status').getByText('Sequentially consistent', { exact: true })).toBeVisible();
  await page.getByRole('button', { name: 'Copy link' }).click();
  await expect(page.locator('[data-part=copy-notice]')).toContainText('does not contain your own files or text');
  await lab.press('Escape');
  await page.getByRole('button', { name: 'Back to the run' }).click();
  await expect(view).toHaveCount(0);
  await lab.rests(40);
});

test('an error in a history is reported, and the history is kept', async ({ lab, page }) => {
  skipUnlessSampled();
  await openStale(lab, page);
  const view = page.getByRole('main', { name: 'Check a history' });
  await view.getByRole('combobox', { name: 'Model' }).selectOption('Lock');
  await expect(view.getByRole('alert')).toContainText(/That choice cannot be used .* still for the model “.*egister/);
  await expect(view.getByRole('status').getByText('Not linearizable', { exact: true })).toBeVisible();
  await page.goBack();
  await expect(view).toHaveCount(0);
  await lab.rests(40);
  await lab.drop('torn.edn', `${line(0, 'invoke', 'read', 'nil')}\n${line(0, 'invoke', 'read', 'nil')}`);
  await expect(view.getByRole('alert')).toContainText('torn.edn could not be checked.');
});

test('a lost write fails, and has no verdict with the register of Knossos', async ({ lab, page }) => {
  await lab.openAt(40);
  const operation = (f: string, value: string): string =>
    `${line(0, 'invoke', f, value)}\n${line(0, 'ok', f, value)}\n`;
  await lab.drop('lost.edn', operation('write', '1') + operation('read', 'nil'));
  const view = page.getByRole('main', { name: 'Check a history' });
  const headline = (text: string) => view.getByRole('status').getByText(text, { exact: true });
  await expect(headline('Not linearizable')).toBeVisible();
  await view.getByRole('combobox', { name: 'Model' }).selectOption('Register (Knossos)');
  await expect(headline('Unknown whether linearizable')).toBeVisible();
  await expect(view).toContainText('passes only because this model does not check reads of nil');
  await view.getByRole('button', { name: 'Compare-and-set register' }).click();
  await expect(headline('Not linearizable')).toBeVisible();
});

test('a field that the model does not use is settled with a button', async ({ lab, page }) => {
  await openStale(lab, page);
  const view = page.getByRole('main', { name: 'Check a history' });
  const events = [
    ['invoke', 'put', 1, 'a'],
    ['ok', 'put', 1, 'a'],
    ['invoke', 'get', null, 'b'],
    ['ok', 'get', 1, 'b'],
  ];
  await lab.drop(
    'tables.json',
    JSON.stringify(events.map(([type, f, value, table]) => ({ process: 0, type, f, value, table }))),
  );
  await expect(view).toContainText('The field table varies ("a", "b"), but the model does not use it.');
  await view.getByRole('button', { name: 'Use table as the key' }).click();
  await expect(view.getByRole('status').getByText('Not linearizable', { exact: true })).toBeVisible();
  await view.getByRole('button', { name: 'Reset the fields' }).click();
  await view.getByRole('button', { name: 'Ignore table' }).click();
  await expect(view.getByRole('status').getByText('Linearizable', { exact: true })).toBeVisible();
});

test('the verdict on a run is accessible in light and dark', async ({ lab, page }) => {
  skipUnlessSampled();
  await page.setViewportSize({ width: 1280, height: 3_000 }); // Axe ignores labels that are scrolled out of sight.
  await openTwice(lab, 289);
  await lab.press('v');
  await verdict(page).getByText('Events during this operation').click();
  expect(await findingsLightAndDark(lab, 'section[aria-label="Details"]')).toEqual([]);
});

test('the history view is accessible in light and dark', async ({ lab, page }) => {
  skipUnlessSampled();
  await openStale(lab, page);
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the verdict, picture and list fit on the screen', async ({ lab, page }) => {
    skipUnlessSampled();
    await openStale(lab, page);
    const view = page.getByRole('main', { name: 'Check a history' });
    await expect(view.getByRole('img', { name: /^82 operations by 4 processes/ })).toBeVisible();
    await view.getByRole('button', { name: 'More actions' }).tap();
    await page.getByRole('menuitem', { name: 'Go to the first wrong operation (V)' }).tap();
    await expect(view.getByRole('listbox').getByRole('option', { selected: true })).toBeInViewport();
    expect(await page.evaluate(() => document.scrollingElement!.scrollWidth)).toBeLessThanOrEqual(390);
  });
});
