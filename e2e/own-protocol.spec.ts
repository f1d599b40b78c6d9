// Tests the code editor, and how the page treats a protocol that a user has written.
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { counterSource } from '#testing/own-protocols/counter-source.ts';
import { findings, findingsLightAndDark } from './axe.ts';
import { expect, Lab, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const DRAWER = 'section[aria-label="Code editor"]';
/** The files of CodeMirror, of sucrase and of QuickJS have these texts. */
const HEAVY_CODE = /cm-scroller|_interopRequireWildcard|QTS_NewRuntime/;
const SMALL = 'properties: { Small: (servers) => Object.values(servers).every(({ count }) => count < 2) },';

const codeOf = (page: Page) => page.getByRole('textbox', { name: /^Code of / });
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

async function typeAndRun(page: Page, source: string): Promise<void> {
  await codeOf(page).press('Control+a');
  await page.keyboard.insertText(source);
  await page.keyboard.press('Control+Enter');
}

async function dropAndRun(lab: Lab, source: string): Promise<void> {
  await lab.openAt(0);
  await lab.drop('counter.ts', source);
  await expect(lab.page.getByText('This code is not running')).toBeVisible();
  await button(lab.page, 'Run').click();
  await expect(lab.page.getByText('The picture shows this code.')).toBeVisible();
}

async function goTo(page: Page, time: number): Promise<void> {
  await page.evaluate((to) => window.lab.screen.act(window.lab.run, () => window.lab.run.reach(to), 'stuck'), time);
}

test('the editor loads on demand, keeps its keys to itself, and its text survives a closed tab', async ({
  lab,
  page,
  context,
}) => {
  const scripts: Promise<string>[] = [];
  page.on('response', (response) => {
    if (/\.(js|wasm)$/.test(response.url())) scripts.push(response.text().catch(() => ''));
  });
  const heavyScripts = async () => (await Promise.all(scripts)).filter((text) => HEAVY_CODE.test(text)).length;
  await lab.openAt(20);
  expect(await heavyScripts()).toBe(0);
  await lab.fromMenu('menuitem', 'Write your own protocol');
  await expect(page.getByText('The picture shows this code.')).toBeVisible();
  expect(await heavyScripts()).toBeGreaterThanOrEqual(2);

  await page.evaluate(() => window.lab.pause());
  await goTo(page, 0);
  const seq = await lab.seq();
  await page.locator('.cm-line').first().click();
  await lab.press('Control+End');
  await page.keyboard.type('// z n q k 1 ? .');
  await lab.press('ArrowLeft', 'ArrowRight', 'Control+s');
  const session = await context.newCDPSession(page);
  await session.send('Input.imeSetComposition', { text: 'zhong', selectionStart: 5, selectionEnd: 5 });
  await session.send('Input.insertText', { text: '中' });
  await page.keyboard.type('\nnode.setT');
  await expect(page.getByRole('option', { name: /^setTimer/ })).toBeVisible();
  await lab.press('Escape', 'Tab');
  await expect(page.getByRole('link', { name: 'API reference' })).toBeFocused();
  expect(
    await page.evaluate(() => {
      const { cursor, dialog, selection, presenting, status } = window.lab.store.getState();
      return { cursor, dialog, selection, presenting, status };
    }),
  ).toEqual({ cursor: seq, dialog: null, selection: null, presenting: false, status: 'paused' });

  await page.close();
  const later = await context.newPage();
  await later.goto('./');
  await new Lab(later).fromMenu('menuitem', 'Write your own protocol');
  await button(later, /^Files and examples: broadcast\.ts/).click();
  const downloading = later.waitForEvent('download');
  await later.getByRole('menuitem', { name: 'Download the file' }).click();
  const download = await downloading;
  const text = Buffer.concat(await (await download.createReadStream()).toArray()).toString();
  expect([download.suggestedFilename(), text]).toEqual([
    'broadcast.ts',
    expect.stringMatching(/\/\/ z n q k 1 \? \.中\nnode\.setT$/),
  ]);
});

test('errors lead to their line, stuck code is stopped, and a failed test opens its run', async ({ lab, page }) => {
  skipUnlessSampled();
  await dropAndRun(lab, counterSource());
  await goTo(page, 200);
  const [problem, marked] = [page.locator(DRAWER).getByRole('alert'), page.locator('.cm-lintRange-error')];
  const protocol = (await lab.root.getAttribute('data-protocol'))!;
  expect(protocol).toMatch(/^own-[0-9a-f]{8}$/);

  await typeAndRun(page, counterSource('node.state.count += ;'));
  await expect(problem).toContainText(/Syntax error.*Line 8:\d+/);
  await expect(marked).toHaveText('node.state.count += ;');
  expect(await findingsLightAndDark(lab, DRAWER)).toEqual([]);

  await typeAndRun(page, counterSource('[].indexOf.call({ length: 2 ** 50 }, 2);'));
  await goTo(page, 400);
  await expect(problem).toContainText('Is there an endless loop');
  await expect(lab.root).toHaveAttribute('data-protocol', protocol);

  await typeAndRun(page, counterSource('node.state.Count = 1;'));
  await expect(problem).toContainText(/Warning: initialState has no field Count.*Line 8/);

  await typeAndRun(page, counterSource('node.state.missing.field = 1;'));
  await expect(problem).toContainText(/n1 crashed: .*field/);
  await button(page, 'Close the editor').click();
  await button(page, 'Go to line 8').first().click();
  await expect(codeOf(page)).toBeFocused();
  await expect(page.locator('.cm-activeLine')).toContainText('missing.field');

  await typeAndRun(page, counterSource(undefined, SMALL));
  await expect(page.getByText('The picture shows this code.')).toBeVisible();
  await page.getByRole('tab', { name: 'Tests' }).press('Enter');
  await button(page, 'Run tests').press('Enter');
  await expect(page.getByText('5 of 6 tests failed.')).toBeVisible();
  await page.getByRole('button', { name: /^Open the run ?: Two commands/ }).press('Enter');
  await expect
    .poll(() =>
      page.evaluate(() => {
        const { branch, cursor } = window.lab.store.getState();
        return branch.checkStates[cursor]!.violated.map(({ property, seq }) => [property, cursor - seq]);
      }),
    )
    .toEqual([['Small', 0]]);
  expect(await findings(lab, DRAWER)).toEqual([]);
});

test('a link from the command line asks first, and replays identically in the page and in a worker', async ({
  lab,
  page,
}, info) => {
  const source = counterSource(
    'node.state.count += Math.random() + Date.now(); console.log("<img src=log>");',
    `display: () => ({ badges: ['<i>badge</i>'] }),
     properties: { Exact: ({ n1 }) => !n1?.count || ['count', n1.count, typeof fetch, typeof document, typeof postMessage, typeof process].join(' ') },`,
  ).replace("'Counter'", "'<b>Counter</b>'");
  mkdirSync(info.outputDir, { recursive: true });
  writeFileSync(info.outputPath('counter.ts'), source);
  const report = verifyInNode(info.outputPath('counter.ts'));
  const [link] = /#s=\S+/.exec(report)!;
  const [message] = /count \d+\.\d+( undefined){4}/.exec(report)!;

  const sandboxes: string[] = [];
  page.on('request', (request) => request.url().endsWith('.wasm') && sandboxes.push(request.url()));
  const question = page.getByRole('dialog', { name: 'Run this code?' });
  await page.goto(`./?embed=1${link}`);
  await expect(question).toContainText('Math.random() + Date.now()');
  await button(page, 'Cancel').click();
  await expect(page.getByRole('alert')).toContainText('you chose not to run');
  await page.goto(`./${link}`);
  await expect(question).toContainText('Math.random() + Date.now()');
  expect(await findings(lab, '[role=dialog]')).toEqual([]);
  expect(sandboxes).toEqual([]);
  await button(page, 'Run').click();

  // The page reports a problem if the link's checksum differs from its own.
  await expect(lab.root).toHaveAttribute('data-protocol', /^own-/);
  await expect(page.getByText(message).first()).toBeVisible();
  await expect(page.getByRole('alert')).toHaveCount(0);
  for (const html of ['<b>Counter</b>', '<i>badge</i>', '<img src=log>'])
    await expect(page.getByText(html).first()).toBeAttached();
  await button(page, 'Code').click();
  await page.getByRole('tab', { name: 'Tests' }).click();
  await button(page, 'Run tests').click();
  await expect(page.locator(DRAWER).getByRole('listitem').first()).toContainText(message);
});

/** Returns the report of the first failed test. `verify` exits with 1. */
function verifyInNode(file: string): string {
  try {
    return execFileSync(process.execPath, ['lib/cli/bin.js', 'verify', file, '--bail'], { encoding: 'utf8' });
  } catch (error) {
    return (error as { readonly stdout: string }).stdout;
  }
}

test('model checking and random tests find a violation, and no attribute has the source', async ({ lab, page }) => {
  skipUnlessSampled();
  await dropAndRun(lab, counterSource(undefined, SMALL));
  const leaks = () =>
    page.evaluate(() =>
      [...document.querySelectorAll('*')].flatMap(({ attributes }) =>
        [...attributes].flatMap(({ name, value }) => (/initialState|own(:|%3A)/.test(value) ? [name] : [])),
      ),
    );
  for (const open of [() => button(page, /^More subjects/).click(), () => lab.fromMenu('menuitem', 'New scenario…')]) {
    await open();
    await expect(
      page
        .getByRole('menu')
        .or(page.getByRole('combobox', { name: 'Protocol' }))
        .last(),
    ).toBeVisible();
    expect(await leaks()).toEqual([]);
    await lab.press('Escape');
    await expect(page.getByRole('menu').or(page.getByRole('dialog'))).toHaveCount(0);
  }
  await page.evaluate(() => window.lab.openDialog({ type: 'search' }));
  await expect(page.getByRole('combobox', { name: 'Protocol' }).locator(':checked')).toHaveText('Counter');
  await page.getByLabel('Commands').fill('put x 1\nput x 2');
  for (const kind of ['Every schedule', 'Random tests']) {
    const main = page.getByRole('main');
    await main.getByRole('combobox', { name: 'Method' }).selectOption(kind);
    await main.getByRole('button', { name: 'Search', exact: true }).click();
    const title = kind === 'Random tests' ? 'The schedule' : 'The shortest schedule';
    await expect(main.getByRole('heading', { name: title, exact: true })).toBeVisible();
    await expect(main.getByRole('region', { name: 'Violation found' })).toContainText('Small');
    await expect(main.getByRole('listitem').last()).toContainText('Violation');
  }
  expect(await leaks()).toEqual([]);
  await button(page, 'Open at the violation').click();
  await expect(lab.root).toHaveAttribute('data-status', 'violated');
});

test('the code follows the rounds, but not while the user is typing or the text differs', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#/examples/raft');
  await button(page, 'Code').click();
  const marked = page.locator('.cm-ran');
  for (const handler of ['election(node) {', 'RequestVote(node, {']) {
    await page.locator('[data-next]').click();
    await expect(marked.first()).toContainText(handler);
    await expect(marked.first()).toBeInViewport();
    await expect(lab.root).toHaveAttribute('data-status', 'paused');
  }
  expect(await findingsLightAndDark(lab, DRAWER)).toEqual([]);

  await marked.first().click();
  const scrollTop = () => page.locator('.cm-scroller').evaluate((element) => element.scrollTop);
  const before = await scrollTop();
  await page.locator('[data-next]').dispatchEvent('click');
  await expect(marked.first()).toContainText('Vote(node, { term, granted }');
  expect(await scrollTop()).toBe(before);
  await page.keyboard.type(' ');
  await expect(marked).toHaveCount(0);
});
