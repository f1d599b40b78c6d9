// Tests the loading screen, and that the lab survives the loss of its server and a redeploy. The servers really stop,
// because Playwright's routes would switch off the HTTP cache.
import type { AddressInfo } from 'node:net';
import { pathToFileURL } from 'node:url';
import { test as base, type Page } from '@playwright/test';
import { preview } from 'vite';
import { answerText, SITE_FOLDER } from '#cli/site.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import { root } from '#setup/dependencies.mjs';
import { readLoadReport } from '#setup/load-sizes.mjs';
import { sample } from '#testing/vitest/sample.ts';
import { assetHeaders } from '#tools/site/asset-headers.ts';
import { slowAnimationLoops } from './frame-rate.ts';
import { expect, Lab } from './lab.ts';
import { cachedSite, OwnSite, uncachedSite } from './own-site.ts';
import { skipUnlessSampled } from './sampled.ts';

/** Resolves to this machine (playwright.config.ts), but is not a secure origin. */
const CLASSROOM = 'lab.test';
const RAFT = '#/raft/election-and-write';

const test = base.extend<{ site: OwnSite; lab: Lab }>({
  site: async ({ context }, provide) => {
    await context.addInitScript(slowAnimationLoops);
    const site = new OwnSite();
    await site.start();
    await provide(site);
    await site.stop();
  },
  lab: ({ page }, provide) => provide(new Lab(page)),
});

const prefetched = (page: Page, survives: 'tab' | 'reload') => page.locator(`html[data-offline=${survives}]`).waitFor();
const countWorkers = (page: Page) =>
  page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length);
const saveData = (page: Page) =>
  page.addInitScript("Object.defineProperty(navigator, 'connection', { value: { saveData: true } })");

async function openSubject(lab: Lab, name: string): Promise<void> {
  const { id } = openingScenario(await plugins.find((source) => source.name === name)!.load());
  await lab.page.evaluate((hash) => (location.hash = hash), `#/${name}/${id}`);
  await expect(lab.root).toHaveAttribute('data-protocol', name);
}

async function crashAndRestart(lab: Lab): Promise<void> {
  await lab.node('n2').press('c');
  await expect(lab.node('n2')).toHaveAccessibleName(/, down/);
  await lab.node('n2').press('r');
  await expect(lab.node('n2')).not.toHaveAccessibleName(/, down/);
}

async function partitionAndOpenDrawers(lab: Lab): Promise<void> {
  await lab.settles();
  await lab.lasso('n3');
  await expect(lab.page.getByRole('img', { name: /^Partition \d/ })).toBeVisible();
  for (const drawer of ['Timeline', 'State', 'Clients', 'Checks'] as const) await lab.openTab(drawer);
  await lab.drawerButton('Code').click();
  await expect(lab.page.getByRole('region', { name: 'Code' }).getByRole('group')).toBeVisible();
  await lab.closeDrawers();
  await expect(lab.page.getByRole('alert')).toHaveCount(0);
}

// The page starts with Raft, so only the others show that subjects are prefetched. It returns to Raft last.
const subjects = sample('offline subjects', ['paxos', 'zab', 'two-phase', 'ring', 'raft'], {
  oneIn: 10,
  groups: (name) => (name === 'raft' ? [] : ['prefetched']),
});

test(`on plain HTTP, ${subjects.join(', ')} and their workers outlive the server of npm start`, async ({
  lab,
  page,
}) => {
  test.slow(); // The full list has five subjects.
  const server = await preview({
    root,
    configFile: false,
    plugins: [assetHeaders()],
    preview: { host: '127.0.0.1', port: 0, allowedHosts: [CLASSROOM] },
  });
  try {
    const { port } = server.httpServer.address() as AddressInfo;
    expect((await fetch(`http://127.0.0.1:${port}/assets/gone.js`)).status).toBe(404);
    await page.goto(`http://${CLASSROOM}:${port}/${RAFT}`);
    await prefetched(page, 'tab');
  } finally {
    await server.close();
  }
  for (const subject of subjects) {
    await openSubject(lab, subject);
    await lab.steps();
    await crashAndRestart(lab);
    await partitionAndOpenDrawers(lab);
    await expect(lab.root).toHaveAttribute('data-host', 'workers');
  }
  expect([...lab.errors]).toEqual([]);
});

test('on plain HTTP without caching, the page outlives its server and the nodes move to the main thread', async ({
  lab,
  page,
  site,
}) => {
  skipUnlessSampled();
  site.answer = uncachedSite();
  await page.goto(site.address(CLASSROOM) + RAFT);
  await prefetched(page, 'tab');
  await site.stop();
  await crashAndRestart(lab);
  await expect(lab.root).toHaveAttribute('data-host', 'in-place');
  await openSubject(lab, 'paxos');
  await lab.steps();
  await partitionAndOpenDrawers(lab);
});

test('on a secure origin, a reload works offline in Chinese, until another site takes the port', async ({
  lab,
  page,
  site,
}) => {
  skipUnlessSampled();
  site.answer = uncachedSite();
  await page.goto(`${site.address()}?lang=zh-Hans${RAFT}`);
  await prefetched(page, 'reload');
  expect(site.requests.filter((url) => /\.(wasm|png|gif|html)$|\/(redlock|EditorDrawer)-/.test(url))).toEqual([]);
  await site.stop();
  const failed: string[] = [];
  page.on('requestfailed', (request) => request.url().includes('/assets/') && failed.push(request.url()));
  await openSubject(lab, 'zab');
  await lab.steps();
  const seq = await lab.seq();
  await expect(page).toHaveURL(new RegExp(`&t=${seq}\\b`));
  await page.reload();
  await lab.rests(seq);
  await lab.steps();
  await expect(lab.sentence).toHaveText(/\p{Script=Han}/u);
  await expect(lab.root).toHaveAttribute('data-host', 'workers');
  expect(failed).toEqual([]);

  site.answer = (_, response) => answerText(response, 503);
  await site.start();
  await page.reload();
  await expect(lab.sentence).toBeVisible();

  site.answer = (_, response) => response.writeHead(200, { 'content-type': 'text/html' }).end('<h1>A shop</h1>');
  await page.reload();
  await expect(page.getByRole('heading')).toHaveText('A shop');
  await expect.poll(() => countWorkers(page)).toBe(0);
  await expect.poll(() => page.evaluate(() => caches.keys())).toEqual([]);
});

test('if the host never answers, the stored site opens without a language that is not stored', async ({
  lab,
  page,
  site,
}) => {
  site.answer = uncachedSite();
  await page.goto(site.address() + RAFT);
  await prefetched(page, 'reload');
  site.answer = () => undefined;
  const failed = page.waitForEvent('requestfailed', (request) => request.url().includes('/assets/zh-Hans'));
  await page.goto(`${site.address()}?lang=zh-Hans${RAFT}`, { waitUntil: 'commit' });
  await failed;
  await lab.steps();
  await expect(lab.root).toHaveAttribute('lang', 'en');

  site.answer = uncachedSite();
  await page.goto(`${site.address()}?lang=zh${RAFT}`);
  await expect(lab.sentence).toHaveText(/\p{Script=Han}/u);
});

test('a first visit makes few requests, and its offline copy survives rate limits and a broken update', async ({
  lab,
  page,
  site,
}) => {
  test.slow(); // It waits for four retries, and loads the page four times.
  const files = uncachedSite();
  const refused = new Set([/offline\.json/, /service\.worker/, /offline-code/, /\/Search-.*js/]);
  site.answer = (request, response) =>
    [...refused].some((pattern) => pattern.test(request.url!) && refused.delete(pattern))
      ? answerText(response, 429)
      : files(request, response);
  await page.goto(site.address() + RAFT);
  await prefetched(page, 'reload');
  expect([...refused]).toEqual([]);
  expect(site.requests.length).toBeLessThan(200);
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await expect(page.getByText('Ready for offline use')).toBeVisible();

  site.answer = (_, response) => answerText(response, 429);
  await page.reload();
  await lab.steps();

  const next = uncachedSite('next');
  const build = page.locator('meta[name=consensus-lab-build]');
  site.answer = (request, response) =>
    request.url!.includes('/assets/') ? answerText(response, 503) : next(request, response);
  await page.reload({ waitUntil: 'commit' });
  await expect(lab.sentence).toBeVisible();
  await expect(build).not.toHaveAttribute('content', 'next');
  site.answer = next;
  await page.reload();
  await expect(build).toHaveAttribute('content', 'next');
});

test('after a redeploy, the old tab keeps working and offers its run in the new version', async ({
  lab,
  page,
  site,
  context,
}) => {
  skipUnlessSampled();
  site.answer = uncachedSite();
  await page.goto(site.address() + RAFT);
  await prefetched(page, 'reload');
  site.answer = uncachedSite('next');
  await lab.steps();
  await page.evaluate(() => window.lab.openDialog({ type: 'docs' }));
  await expect(page.getByRole('alert')).toContainText('The site has a new version');
  const opening = context.waitForEvent('page');
  await page.getByRole('button', { name: 'Continue in a new tab' }).click();
  const next = await opening;
  await new Lab(next).rests(await lab.seq());
  await prefetched(next, 'reload');
  await openSubject(lab, 'paxos');
  await lab.steps();
  await expect(lab.root).toHaveAttribute('data-host', 'workers');

  await page.close();
  await next.reload();
  await prefetched(next, 'reload');
  const kept = await next.evaluate(async () =>
    (await (await caches.open((await caches.keys())[0]!)).keys()).map(({ url }) => url),
  );
  expect(kept.filter((url) => !url.includes('/assets/next/'))).toEqual([site.address()]);
});

test('a drawer that failed to load appears, with its styles, when the server is back', async ({ lab, page, site }) => {
  skipUnlessSampled();
  await saveData(page);
  await page.goto(site.address() + RAFT);
  await lab.steps();
  await site.stop();
  await lab.drawerButton('State').click();
  await expect(page.getByRole('alert')).toContainText('You are offline');
  await expect(page.getByRole('alert')).not.toContainText(/assets|reload/i);
  await lab.steps();
  await site.start();
  await expect(lab.details.getByRole('tabpanel', { name: 'State' })).toBeVisible();
  await expect(page.getByRole('alert')).toHaveCount(0);
  await expect.poll(() => site.requests).toContainEqual(expect.stringMatching(/\/drawers-.*\.css$/));
  expect(site.requests).not.toContainEqual(expect.stringContaining('offline.json'));
});

test('an embed, a live page and a served file register no service worker', async ({ page, site, context }) => {
  skipUnlessSampled();
  await (await context.newPage()).goto(`${site.address()}?embed=1`);
  await (await context.newPage()).goto(`${site.address()}?live`);
  await page.goto(`${site.address()}?file=mine.ts`);
  await prefetched(page, 'tab');
  expect(await countWorkers(page)).toBe(0);
  expect(site.requests.filter((url) => url.endsWith('offline.json'))).toHaveLength(1);
});

test('a link to Paxos shows the loading screen and then Paxos, without Raft or the drawers', async ({
  lab,
  page,
  site,
}) => {
  await saveData(page);
  const files = cachedSite();
  const held = new Promise<() => void>((resolve) => {
    site.answer = (request, response) =>
      request.url!.includes('/paxos-') ? resolve(() => files(request, response)) : files(request, response);
  });
  await page.goto(`${site.address()}#/paxos/choosing-a-value`);
  const release = await held;
  await expect(page.locator('body')).toHaveText(
    'Consensus Lab Watch Raft, Paxos, ZAB and two-phase commit run, and try to break them. Loading…',
    { useInnerText: true },
  );
  site.answer = files;
  release();
  await lab.steps();
  const ofRaft = readLoadReport(SITE_FOLDER).run.files.filter((file) => /\/run-drawers-/.test(file));
  expect(site.requests.filter((url) => /\/drawers-(?!pictures-|links-)/.test(url))).toEqual([]);
  expect(ofRaft).toHaveLength(1);
  expect(site.requests.filter((url) => ofRaft.some((file) => url.endsWith(file)))).toEqual([]);
});

test('the loading screen explains why the lab cannot start', async ({ page, site }) => {
  await page.goto(`${site.address()}missing`);
  await page.setContent(`<iframe sandbox="allow-scripts" src="${site.address()}?embed=1"></iframe>`);
  await expect(page.frameLocator('iframe').locator('#loading')).toContainText('Access-Control-Allow-Origin');
  const files = uncachedSite();
  site.answer = (request, response) =>
    request.url!.includes('/frame-run-drawers-') ? answerText(response, 404) : files(request, response);
  await page.goto(site.address() + RAFT);
  await expect(page.locator('#loading')).toContainText('could not be downloaded');
  await page.goto(`${site.address()}?lang=zh${RAFT}`);
  await expect(page.locator('#loading')).toContainText('下载失败');
  await page.goto(pathToFileURL(`${SITE_FOLDER}/index.html`).href);
  await expect(page.locator('#loading')).toContainText('cannot run this page from a file');
});
