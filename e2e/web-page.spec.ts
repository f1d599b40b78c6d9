/** A run saved as one web page, opened as a file, from a host and in a frame. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, test, type Page } from '@playwright/test';
import { encodeLink } from '#app/share/codec.ts';
import { TEMPLATE_FILES, writeWebPage } from '#app/share/web-page-html.ts';
import { plugins } from '#protocols/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { fileChooser } from './file-chooser.ts';
import { Lab } from './lab.ts';
import { findOthers } from './other-browsers.ts';
import { OwnSite } from './own-site.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const cli = (...words: string[]): string =>
  execFileSync(process.execPath, ['lib/cli/bin.js', ...words], { encoding: 'utf8' });

async function fragmentFor(source: (typeof plugins)[number]): Promise<string> {
  const plugin = await source.load();
  const trace = { version: 1, scenario: plugin.scenarios[0]!.scenario, script: [], length: 12 } as const;
  return `#${(await encodeLink(plugin, { trace, position: 12, checksum: null })).fragment}`;
}

/** Writes the page with a byte order mark and Windows line endings, and returns its address. */
function writePage(fragment: string, maxLength = Infinity): string {
  const path = test.info().outputPath('运行 (1).html');
  const summary = '<article id="summary"><h1>The preview</h1></article>';
  const html = writeWebPage(readFileSync(`dist/${TEMPLATE_FILES.full}`, 'utf8'), { fragment, summary });
  writeFileSync(path, `\uFEFF${html.replaceAll('\n', '\r\n').slice(0, maxLength)}`);
  return pathToFileURL(path).href;
}

/** Collects errors, which include violations of the policy, and requests for anything outside the file. */
function watchProblems(page: Page): readonly string[] {
  const problems: string[] = [];
  page.on('pageerror', (error) => problems.push(String(error)));
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  page.on('request', (request) => /^(blob|data):|^file:.*\.html/.test(request.url()) || problems.push(request.url()));
  return problems;
}

async function saveFromNotice(page: Page, name: string): Promise<string> {
  await button(page, 'Copy link').click();
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as a web page').click()]);
  await download.saveAs(test.info().outputPath(name));
  return test.info().outputPath(name);
}

test('a saved page shows the same moment, answers a question, saves itself and opens in the lab', async ({
  page,
  context,
}) => {
  test.slow(); // It loads the site and two saved pages.
  const lab = new Lab(page);
  const invitation = { name: 'Can x = 2 still be lost?' };
  await lab.open('#/raft/figure-8-panels');
  while (!(await page.getByRole('button', invitation).isVisible())) await lab.goOn();
  const first = await saveFromNotice(page, 'first.html');
  const file = await context.newPage();
  const problems = watchProblems(file);
  await file.goto(pathToFileURL(first).href);
  await expect(new Lab(file).sentence).toHaveText((await lab.sentence.textContent())!);
  await expect(file.locator('a[href^="#/"]')).toHaveCount(0);
  await button(file, 'Code').click();
  await new Lab(file).goOn();
  await expect(file.getByRole('region', { name: 'Code' })).toContainText('function');
  await file.getByRole('button', invitation).click();
  await file.getByRole('dialog').getByRole('group').first().getByRole('button').click();
  await expect(file.locator('[data-part=question]')).toBeVisible();
  const second = await saveFromNotice(file, 'second.html');
  expect(readFileSync(second, 'utf8')).toMatch(/class="headline">Can [^<]*<\/p>\s<p class="answer">Yes/);
  await file.goto(`${pathToFileURL(second).href}#lang=zh-Hans`);
  await expect(file.locator('[data-part=question]')).toContainText(/\p{Script=Han}/u);
  expect(problems).toEqual([]);
  const chooser = await fileChooser(page, () => page.keyboard.press('ControlOrMeta+o'));
  await chooser.setFiles(second);
  await expect(page.locator('[data-part=question]')).toBeVisible();
});

test('every subject runs in a saved page', async ({ page }) => {
  skipUnlessSampled();
  test.slow();
  const problems = watchProblems(page);
  const address = writePage(await fragmentFor(plugins[0]!));
  for (const source of sample('saved subjects', plugins, { oneIn: 6 })) {
    await page.goto(address + (await fragmentFor(source)));
    await expect(page.locator(`html[data-protocol="${source.name}"][data-seq="12"]`)).toBeVisible();
  }
  await button(page, 'Network').click();
  await expect(new Lab(page).network).toContainText('in flight');
  await page.goto(`${address}#/docs`);
  await expect(page.getByRole('heading', { name: 'Not included in this file' })).toBeVisible();
  expect(problems).toEqual([]);
});

test('a truncated page says that it may be damaged, and keeps its preview', async ({ page }) => {
  await page.goto(writePage(await fragmentFor(plugins[0]!), 1_000_000));
  await expect(page.getByText('It may be damaged')).toBeVisible();
  await expect(page.getByRole('heading', { name: 'The preview' })).toBeVisible();
});

test('a hosted page keeps its preview if a policy blocks it, and warns that links omit its query', async ({ page }) => {
  const html = readFileSync(new URL(writePage(await fragmentFor(plugins[0]!))));
  const preview = page.getByRole('heading', { name: 'The preview' });
  const site = new OwnSite();
  const openWith = async (sources: string): Promise<void> => {
    const headers = { 'content-type': 'text/html', 'content-security-policy': `script-src ${sources}` };
    site.answer = (_, response) => response.writeHead(200, headers).end(html);
    await page.goto(`${site.address('lab.test')}get.php?file=${site.requests.length}`);
  };
  await site.start();
  try {
    await openWith("'self'");
    await expect(preview).toBeVisible();
    for (const sources of ["'unsafe-inline' blob:", "'unsafe-inline' 'wasm-unsafe-eval'"]) {
      await openWith(sources);
      await expect(page.getByText('content security policy may block it')).toBeVisible();
      await expect(preview).toBeVisible();
    }
    const problems = watchProblems(page);
    await openWith("'unsafe-inline' 'wasm-unsafe-eval' blob:");
    await button(page, 'Copy link').click();
    await expect(page.locator('[data-part=copy-notice]')).toContainText('This link omits');
    await expect(preview).toHaveCount(0);
    expect(problems).toEqual([expect.stringContaining('get.php')]);
  } finally {
    await site.stop();
  }
});

test('the command line saves an own protocol, which needs consent', async ({ page }) => {
  const [first, second] = [test.info().outputPath('first.html'), test.info().outputPath('second.html')];
  // An unchanged example would be trusted.
  const code = test.info().outputPath('mine.ts');
  writeFileSync(code, `// </script>\n${readFileSync('src/protocols/own/examples/bully.ts', 'utf8')}`);
  const report = cli('run', code, '--events', '12', '--html', first);
  // A replay has no flag that makes it longer.
  expect(cli('replay', first, '--html', second)).toBe(report.replace(' Raise --events to see them.', ''));
  const problems = watchProblems(page);
  await page.goto(pathToFileURL(second).href);
  await page.getByRole('dialog', { name: 'Run this code?' }).getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page.locator('html[data-protocol^=own-][data-seq="12"]')).toBeVisible();
  expect(problems).toEqual([]);
});

test('a comparison’s file keeps both runs in a page', async ({ page }) => {
  skipUnlessSampled();
  const [json, html] = [test.info().outputPath('pair.lab.json'), test.info().outputPath('pair.html')];
  const [a, b] = ['raft', 'zab'].map((name) => JSON.parse(cli('run', name, '--events', '12', '--save', '-')));
  writeFileSync(json, JSON.stringify({ ...a, comparison: { b } }));
  cli('replay', json, '--html', html);
  await page.goto(pathToFileURL(html).href);
  await expect(page.locator('[data-key="node n1"]')).toHaveCount(2);
});

test('a page from run tells its story without scripts, opens at the conclusion and follows its file', async ({
  page,
  browser,
}) => {
  skipUnlessSampled();
  test.slow(); // It loads the page four times.
  const path = test.info().outputPath('run.html');
  const report = cli('run', 'raft', 'election-and-write', '--html', path);
  expect(cli('replay', path)).toBe(report);
  const preview = await browser.newPage({ javaScriptEnabled: false });
  await preview.goto(pathToFileURL(path).href);
  const headline = await preview.locator('.headline').innerText();
  await preview.close();

  const lab = new Lab(page);
  const problems = watchProblems(page);
  await page.goto(pathToFileURL(path).href);
  await expect(lab.sentence).toHaveText(headline);
  await expect(lab.drawerButton('Timeline')).toHaveAttribute('aria-pressed', 'false');
  await button(page, 'Watch from the start').click();
  await expect(page).toHaveURL(/&t=\d&/);
  await page.reload();
  await expect(lab.root).toHaveAttribute('data-seq', /^[1-9]$/);
  for (const [tab, name] of Object.entries({
    Paxos: 'paxos',
    ZAB: 'zab',
    'Two-phase commit': 'two-phase',
    'Hash ring': 'ring',
  })) {
    await button(page, tab).click();
    await expect(lab.root).toHaveAttribute('data-protocol', name);
  }
  await button(page, 'Back to the saved run').click();
  await expect(lab.sentence).toHaveText(headline);

  cli('run', 'zab', '--events', '12', '--html', path);
  await page.reload();
  await expect(page.locator('html[data-protocol=zab][data-seq="12"]')).toBeVisible();
  await page.goto(`${pathToFileURL(path).href}#/redis-lock/failover-hole`);
  await expect(page.getByRole('alert')).toContainText('This file can run only Raft');
  expect(problems).toEqual([]);
});

test('a page with --note opens at the conclusion, with the note as a remark', async ({ page }) => {
  const path = test.info().outputPath('note.html');
  const note = '<b>Look</b> at n2’s log';
  cli('run', 'raft', 'election-and-write', '--html', path, '--note', note);
  const problems = watchProblems(page);
  await page.goto(pathToFileURL(path).href);
  await expect(page.getByRole('region', { name: 'Author’s remarks' })).toContainText(note);
  await expect(page.locator('[data-part=round]')).toHaveAttribute('data-kind', 'ending');
  await expect(page.locator('[data-part=saved-page]')).toHaveCount(0);
  expect(problems).toEqual([]);
});

test('a plan with remarks becomes a page that is named after its title and keeps the ending folded', async ({
  page,
  browser,
}) => {
  skipUnlessSampled();
  test.slow(); // It loads the site, and the page with and without scripts.
  const lab = new Lab(page);
  const remarks = page.getByRole('region', { name: 'Author’s remarks' });
  await lab.open('#/raft/election-and-write');
  await lab.command('New scenario');
  await page
    .getByRole('dialog')
    .locator('textarea')
    .fill('start remark <i>Who</i> leads?\n1s crash leader\nend remark Another one.');
  await button(page, 'Start').click();
  await expect(remarks.getByRole('textbox')).toHaveValue('<i>Who</i> leads?');
  await lab.openShare();
  await page.getByRole('dialog').getByRole('button', { name: 'Title and remarks…' }).click();
  await page.getByRole('textbox', { name: 'Title', exact: true }).fill('Week 3: <a> crash');
  await button(page, 'Share…').click();
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as a web page').click()]);
  expect(download.suggestedFilename()).toBe('Week-3-a-crash.html');
  const path = test.info().outputPath('handout.html');
  await download.saveAs(path);
  expect(cli('replay', path)).toContain('remark      end: "Another one."');

  const preview = await browser.newPage({ javaScriptEnabled: false });
  await preview.goto(pathToFileURL(path).href);
  await expect(preview.getByText('<i>Who</i> leads?')).toBeVisible();
  await expect(preview.locator('.headline')).toBeHidden();
  await expect(preview.getByText('Another one.')).toBeHidden();
  await preview.getByText('Remark 2 of 2').click();
  await expect(preview.getByText('Another one.')).toBeVisible();
  await preview.close();

  await page.goto(pathToFileURL(path).href);
  await expect(remarks).toContainText('<i>Who</i> leads?');
  await button(page, 'Next remark').click();
  await expect(remarks).toContainText('Another one.');
});

test('a file links to the site that it came from, and once hosted, opens links and links to itself', async ({
  page,
}) => {
  skipUnlessSampled();
  test.slow(); // It loads the site, the file and the hosted page.
  const lab = new Lab(page);
  const site = new OwnSite();
  const path = test.info().outputPath('lab.html');
  const expectLinksTo = async (address: string): Promise<void> => {
    await lab.settles();
    await page.evaluate(() => window.lab.openDialog({ type: 'share' }));
    await expect(page.locator('textarea[readonly]')).toHaveValue(new RegExp(`^${address}#s=`));
  };
  await site.start();
  try {
    const address = site.address('lab.test');
    await page.goto(`${address}#/raft/election-and-write`);
    await expectLinksTo(address);
    await lab.unfoldShare();
    await page.getByLabel('Include all subjects').check();
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as a web page').click()]);
    await download.saveAs(path);
    await page.goto(pathToFileURL(path).href);
    await expect(page.locator('[data-part=saved-page]')).toContainText('Saved run');
    await expectLinksTo(address);

    site.answer = (_, response) => response.writeHead(200, { 'content-type': 'text/html' }).end(readFileSync(path));
    await page.goto(`${address}lab.html#challenge=first-leader`);
    await expect(button(page, 'Start over')).toBeVisible();
    await page.goto(`${address}lab.html#/redis-lock/failover-hole`);
    await expect(lab.root).toHaveAttribute('data-protocol', 'redis-lock');
    await expectLinksTo(`${address}lab.html`);
  } finally {
    await site.stop();
  }
});

test('the manual’s first recipe embeds a saved page', async ({ page }) => {
  const [, recipe] = /```html\n([^]*?)```/.exec(readFileSync('docs/embedding.md', 'utf8'))!;
  const post = test.info().outputPath('post.html');
  writeFileSync(post, recipe!);
  cli('replay', await fragmentFor(plugins[0]!), '--html', test.info().outputPath('run.html'));
  const problems = watchProblems(page);
  await page.goto(pathToFileURL(post).href);
  const frame = page.frameLocator('iframe');
  await expect(frame.getByRole('button', { name: 'Next round' })).toBeVisible();
  await expect(frame.locator('html')).toHaveAttribute('data-seq', '12');
  await expect(frame.getByRole('button', { name: 'Copy link' })).toHaveCount(0);
  await frame.getByRole('button', { name: 'Next round' }).click();
  await expect(frame.locator('html')).not.toHaveAttribute('data-seq', '12');
  expect(problems).toEqual([]);
});

test('a saved page runs in a sandboxed srcdoc frame', async ({ page }) => {
  const path = test.info().outputPath('notebook.html');
  const template = readFileSync(`dist/${TEMPLATE_FILES.core}`, 'utf8');
  const html = writeWebPage(template, { fragment: await fragmentFor(plugins[0]!) });
  const quoted = html.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
  writeFileSync(path, `<iframe sandbox="allow-scripts" width="1200" height="680" srcdoc="${quoted}"></iframe>`);
  const problems = watchProblems(page);
  await page.goto(pathToFileURL(path).href);
  const frame = page.frameLocator('iframe');
  await frame.getByRole('button', { name: 'Watch from the start' }).click();
  await frame.getByRole('button', { name: 'Back to the saved run' }).click();
  await expect(frame.locator('html')).toHaveAttribute('data-seq', '12');
  expect(problems).toEqual([]);
});

for (const [locale, missing, notice] of [
  ['en-US', 'light-dark()', /^This browser is too old .* Firefox 128/],
  ['zh-CN', 'Set.prototype.union', /^此浏览器版本过旧.*Firefox 128/],
] as const)
  test(`the site and a saved page tell a browser without ${missing} what they need, in ${locale}`, async ({
    browser,
  }) => {
    const page = await browser.newPage({ locale });
    await page.addInitScript((feature) => {
      if (feature === 'light-dark()') CSS.supports = (...parts: string[]) => !parts.join().includes('light-dark');
      else Reflect.deleteProperty(Set.prototype, 'union');
    }, missing);
    for (const address of ['./#/raft/new-leader', writePage(await fragmentFor(plugins[0]!))]) {
      await page.goto(address, { waitUntil: 'networkidle' });
      await expect(page.getByText(notice)).toBeVisible();
      await expect(page.locator('#root')).toBeEmpty();
      await expect(page.locator('meta[name=darkreader-lock]')).toBeAttached();
    }
    await expect(page.getByText('The preview')).toBeVisible();
    await page.close();
  });

for (const { name, launch, needs } of findOthers())
  test(`${name}: a saved page opens, and crashes a server that runs in a worker`, async () => {
    skipUnlessSampled();
    test.skip(launch === null, `${name} is not here: it takes ${needs}`);
    const browser = await launch!();
    const state = () => browser.evaluate('({ ...document.documentElement.dataset })');
    try {
      await browser.open(writePage(await fragmentFor(plugins[0]!)));
      await expect.poll(state).toMatchObject({ seq: '12' });
      await browser.evaluate(`void window.lab.choose({ type: 'crash', node: 'n2' })`);
      await expect.poll(state).toMatchObject({ seq: '13', host: 'workers' });
    } finally {
      await browser.close();
    }
  });

test('a saved page has at most 3.3 MB, or 6.3 MB with all subjects', () => {
  const path = test.info().outputPath('run.html');
  cli('run', 'raft', 'election-and-write', '--html', path);
  expect(readFileSync(path).length).toBeLessThanOrEqual(3_300_000);
  cli('run', 'raft', 'election-and-write', '--html', path, '--all-subjects');
  expect(readFileSync(path).length).toBeLessThanOrEqual(6_300_000);
});
