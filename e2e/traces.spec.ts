// Tests the viewer for other systems' logs and traces, including those in an unknown format.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { findings, findingsLightAndDark } from './axe.ts';
import { fileChooser } from './file-chooser.ts';
import { expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const LOG = `wakes
alice {"alice":1}
thinks
alice {"alice":2}
writes to bob
alice {"alice":3}
reads what alice wrote
bob {"alice":3,"bob":1}
works
bob {"alice":3,"bob":2}
works on
bob {"alice":3,"bob":3}
works no more
bob {"alice":3,"bob":4}
`;

function view(page: Page): Locator {
  return page.getByRole('main', { name: 'Open a log or trace' });
}

test('a log can be drawn, searched, collapsed and navigated by key, and the run continues afterwards', async ({
  lab,
  page,
}) => {
  await lab.openAt(150);
  await lab.drop('talk.log', LOG);
  await expect(view(page)).toContainText('7 events on 2 lanes, 1 arrow');
  await expect(page).toHaveURL(/#\/tools\/trace$/);
  await expect(view(page).getByRole('img')).toHaveAccessibleName(
    'Space-time diagram of 7 events on the lanes alice, bob.',
  );
  await view(page).getByRole('button', { name: 'What this trace cannot show' }).click();
  await expect(view(page)).toContainText('It cannot be replayed or changed');
  await lab.press('Escape');
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);

  const event = view(page).getByRole('slider', { name: 'Event' });
  const details = view(page).getByRole('region', { name: 'Selected event' });
  const search = view(page).getByRole('textbox', { name: /^Search/ });
  await search.fill('host:bob works');
  await expect(view(page).getByRole('search').getByRole('status')).toHaveText('3 of 7');
  await search.press('Enter');
  await expect(details).toContainText('works');
  await expect(details).toContainText('bob, step 4, line 9');
  await search.press('Escape');
  await expect(search).toHaveValue('');

  await event.focus();
  await lab.press('Home', '[');
  await expect(event).toHaveAttribute('aria-valuetext', 'alice: writes to bob');
  await expect(details).toContainText('{"alice":3}');
  await lab.press(']');
  await expect(event).toHaveAttribute('aria-valuetext', 'bob: reads what alice wrote');
  await details.getByRole('button', { name: 'alice: writes to bob' }).click();
  await expect(event).toHaveAttribute('aria-valuetext', 'alice: writes to bob');

  await expect(event).toHaveAttribute('aria-valuemax', '7');
  await view(page).getByRole('button', { name: 'Collapse local events' }).click();
  await expect(event).toHaveAttribute('aria-valuemax', '5');
  await event.focus();
  await lab.press('End', ']', 'ArrowRight');
  await expect(details).toContainText('3 local events on bob');
  await details.getByRole('button', { name: 'Expand these events' }).click();
  await expect(event).toHaveAttribute('aria-valuemax', '7');

  await page.getByRole('button', { name: 'Back to the run' }).click();
  await expect(view(page)).toHaveCount(0);
  await lab.rests(150);
});

test('clicking an event shows its details', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(10);
  await lab.drop('talk.log', LOG);
  const box = (await view(page).getByRole('img').boundingBox())!;
  const details = view(page).getByRole('region', { name: 'Selected event' });
  // Click along the upper lane until an event is hit.
  for (let x = 60; x < 400 && !(await details.textContent())!.includes('alice, step'); x += 8)
    await page.mouse.click(box.x + x, box.y + 26 + 88);
  await expect(details).toContainText('alice, step');
});

test('an unknown log format prompts for a regular expression, and errors in it are reported', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(10);
  await lab.drop('odd.log', 'INFO alice {"alice":1} begins\nINFO bob {"alice":1,"bob":1} hears\n');
  const expression = view(page).getByRole('textbox', { name: 'Expression for an event' });
  await expect(view(page).getByRole('alert')).toHaveText(
    'None of the built-in regular expressions matches an event in this file.',
  );
  expect(await findings(lab, 'main')).toEqual([]);
  await expression.fill(String.raw`(?<level>\w+) (?<event>.*)`);
  await view(page).getByRole('button', { name: 'Read the log' }).click();
  await expect(view(page).getByRole('alert')).toContainText('no group (?<host>…)');
  await expression.fill(String.raw`(?<level>\w+) (?<host>\w+) (?<clock>\{.*\}) (?<event>.*)`);
  await view(page).getByRole('button', { name: 'Read the log' }).click();
  await expect(view(page)).toContainText('2 events on 2 lanes, 1 arrow');
});

test('a slow regular expression times out, and the page stays responsive', async ({ lab, page }) => {
  await lab.openAt(10);
  await lab.drop('odd.log', `${'a'.repeat(60)} {"alice":1}\n`);
  const expression = view(page).getByRole('textbox', { name: 'Expression for an event' });
  await expression.fill(String.raw`(?<event>(?:a+)+)!(?<host>\w+) (?<clock>\{.*\})`);
  await view(page).getByRole('button', { name: 'Read the log' }).click();
  await expect(view(page).getByRole('button', { name: 'Reading…' })).toBeDisabled();
  // On the main thread, the expression would block rendering until it timed out.
  await page.evaluate(
    () =>
      new Promise<void>((resolve) => {
        let frames = 0;
        const count = (): void => {
          frames += 1;
          if (frames > 20) resolve();
          else requestAnimationFrame(count);
        };
        count();
      }),
  );
  await expect(view(page).getByRole('button', { name: 'Reading…' })).toBeDisabled();
  await expect(view(page).getByRole('alert')).toContainText('took longer than 5 seconds and was stopped');
  await expression.fill(String.raw`(?<event>a+) (?<clock>\{"(?<host>\w+).*\})`);
  await view(page).getByRole('button', { name: 'Read the log' }).click();
  await expect(view(page)).toContainText('1 event on 1 lane');
});

test('a step of a state trace shows the whole state and what changed', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(10);
  const state = (a: string, b: string): object => ({
    role: {
      '#map': [
        ['a', a],
        ['b', b],
      ],
    },
    votes: { '#set': ['a', 'b'] },
  });
  await lab.drop(
    'roles.itf.json',
    JSON.stringify({
      '#meta': { format: 'ITF' },
      vars: ['role', 'votes'],
      states: [state('follower', 'follower'), state('leader', 'follower')],
    }),
  );
  await expect(view(page)).toContainText('3 events on 2 lanes');
  await view(page).getByRole('slider', { name: 'Event' }).focus();
  await lab.press('Home', 'ArrowRight');
  const group = view(page).getByRole('region', { name: 'Selected event' }).getByRole('group');
  await expect(group).toHaveText('State 1rolea leaderwas followerb followervotes {a, b}');
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
});

test('without workers a file is parsed on the main thread, and its own expression runs only on request', async ({
  lab,
  page,
}) => {
  await page.addInitScript(() => Reflect.deleteProperty(window, 'Worker'));
  await lab.openAt(10);
  await lab.drop('talk.log', LOG);
  await expect(view(page)).toContainText('7 events on 2 lanes');
  await page.getByRole('button', { name: 'Back to the run' }).click();
  await lab.drop('own.log', `(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n\n${LOG}`);
  await expect(view(page).getByRole('alert')).toContainText('The file includes its own regular expression');
  await expect(view(page)).toContainText('Web workers are not available here');
  await view(page).getByRole('button', { name: 'Read the log' }).click();
  await expect(view(page)).toContainText('7 events on 2 lanes');
});

test('the ShiViz export comes with the regular expression that ShiViz needs', async ({ lab, page, context }) => {
  skipUnlessSampled();
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await lab.openAt(10);
  await lab.openShare();
  await lab.unfoldShare();
  await page.getByRole('combobox', { name: 'For other programs' }).selectOption('ShiViz log');
  await expect(page.getByRole('textbox', { name: 'Regular expression' })).toHaveValue(
    '(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})',
  );
  await page.getByRole('button', { name: 'Copy the expression' }).click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toBe('(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})');
});

test('a folder with one log per server opens, whether it is chosen or dropped', async ({
  lab,
  page,
  context,
}, info) => {
  const folder = info.outputPath('store');
  for (const [second, server] of ['n2', 'n1'].entries()) {
    mkdirSync(`${folder}/${server}`, { recursive: true });
    writeFileSync(`${folder}/${server}/etcd.log`, `{"ts":171456480${second},"msg":"up"}\n`);
  }
  await lab.open('#trace');
  const chooser = await fileChooser(page, () => view(page).getByRole('button', { name: 'Open a folder' }).click());
  await chooser.setFiles(folder);
  await expect(view(page)).toContainText('n1 (store/n1/etcd.log), n2 (store/n2/etcd.log)');

  // Only a drop that the browser itself performs has entries for folders.
  const browser = await context.newCDPSession(page);
  const data = { items: [], files: [`${folder}/n1`, `${folder}/n2`], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await browser.send('Input.dispatchDragEvent', { type, x: 400, y: 400, data });
  await expect(view(page)).toContainText('n1 (n1/etcd.log), n2 (n2/etcd.log)');
  await expect(view(page)).toContainText('2 events on 2 lanes');
});

test('without a file, the page explains how to start', async ({ lab, page }) => {
  await lab.open('#trace');
  await expect(view(page)).toContainText('Paste a log or a trace');
  expect(await findings(lab, 'main')).toEqual([]);
});

const BIG = '../shared/histories/traces/shiviz/tsviz_shared_var_4_threads.log';

test('a log of 5,000 events loads completely and can be panned', async ({ lab, page }) => {
  skipUnlessSampled();
  test.skip(!existsSync(BIG), 'no ../shared here');
  await lab.openAt(10);
  await lab.drop('threads.log', readFileSync(BIG, 'utf8'));
  await expect(view(page)).toContainText('5,000 events on 4 lanes, 548 arrows');
  const picture = view(page).getByRole('img');
  const box = (await picture.boundingBox())!;
  const shown = async (): Promise<string> =>
    createHash('sha256')
      .update(await picture.screenshot())
      .digest('hex');
  await view(page).getByRole('button', { name: 'Zoom in (+)' }).click();
  const before = await shown();
  await page.mouse.move(box.x + 0.8 * box.width, box.y + 200);
  await page.mouse.down();
  await page.mouse.move(box.x + 0.2 * box.width, box.y + 200, { steps: 30 });
  await page.mouse.up();
  await expect.poll(shown).not.toBe(before);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('lanes are vertical, and nothing is wider than the screen', async ({ lab, page }) => {
    skipUnlessSampled();
    await lab.open('#trace');
    await lab.drop('talk.log', LOG);
    await expect(view(page)).toContainText('7 events on 2 lanes');
    expect(await page.evaluate(() => document.scrollingElement!.scrollWidth)).toBeLessThanOrEqual(390);
    const event = view(page).getByRole('slider', { name: 'Event' });
    await event.focus();
    await lab.press('Home', 'ArrowDown');
    await expect(event).toHaveAttribute('aria-valuetext', 'alice: thinks');
    await page.keyboard.press('Escape');
    await lab.drop('odd.log', `INFO alice {"alice":1} begins ${'and goes on '.repeat(20)}\n`);
    await expect(view(page).getByRole('button', { name: 'Read the log' })).toBeInViewport();
    expect(await findings(lab, 'main')).toEqual([]);
  });
});

test('the elections in etcd’s logs are listed, and each links to its line', async ({ lab, page }) => {
  await lab.open('#trace');
  await lab.drop('all.log', readFileSync('src/checks/traces/leaders/testdata/etcd-3.4.23.txt', 'utf8'));
  const leaders = view(page).getByRole('region', { name: 'Leaders' });
  await expect(view(page).locator('[data-part=headline]')).toContainText('The logs show 5 elections.');
  await leaders.getByRole('listitem').filter({ hasText: 'n2 became leader in term 4.' }).getByRole('button').click();
  await expect(view(page).getByRole('slider', { name: 'Event' })).toHaveAttribute(
    'aria-valuetext',
    /^n2: \w+ became leader at term 4$/,
  );
  expect(await findings(lab, 'main')).toEqual([]);
  await view(page).getByRole('button', { name: 'What this trace cannot show' }).click();
  await expect(view(page)).toContainText('It cannot be replayed');
  await expect(view(page)).not.toContainText('not by time');
  await page.getByRole('button', { name: 'Copy link' }).click();
  await expect(page.locator('[data-part=copy-notice]')).toContainText('does not contain your own files or text');
});
