/** Tests what the page shows and requests while files are still on their way. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { encodeLink } from '#app/share/codec.ts';
import { recordTrips } from '#bench/lock-step.ts';
import { SITE_FOLDER } from '#cli/site.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import { linkTo } from '#testing/app/run-links.ts';
import { sample } from '#testing/vitest/sample.ts';

/** Never answers the matching assets. Returns the list of those that have been requested. */
async function hold(page: Page, isHeld: (file: string) => boolean): Promise<readonly string[]> {
  const held: string[] = [];
  await page.route('**/assets/**', async (route) => {
    const file = route
      .request()
      .url()
      .replace(/.*\/assets\//, 'assets/');
    if (isHeld(file)) held.push(file);
    else await route.continue();
  });
  return held;
}

const including = (...names: string[]): unknown =>
  expect.arrayContaining(names.map((name) => expect.stringContaining(`/${name}-`)));

test('index.html alone paints the loading screen and requests the frame', async ({ page }) => {
  const held = await hold(page, () => true);
  await page.goto('./?lang=zh', { waitUntil: 'commit' });
  await expect(page.locator('#loading')).toContainText('两阶段提交');
  await expect.poll(() => page.evaluate(() => performance.getEntriesByName('first-contentful-paint').length)).toBe(1);
  await expect.poll(() => held).toEqual(including('frame-run-drawers', 'global'));
});

/**
 * Opens an address while its entry script is held back. Returns the files that are requested meanwhile, and those that the
 * page itself has to ask for later.
 */
async function listRequests(page: Page, address: string): Promise<{ early: string[]; late: string[] }> {
  const types = new Map<string, string>();
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.addInitScript("Object.defineProperty(navigator, 'connection', { value: { saveData: true } })");
  await page.route(/\/assets\/.*\.(js|css)$/, async (route, request) => {
    const file = request.url().replace(/.*\/assets\//, '/');
    if (!types.has(file)) types.set(file, request.resourceType());
    if (file.startsWith('/index-')) await released;
    await route.continue();
  });
  await page.goto(`./${address}`, { waitUntil: 'commit' });
  const preloads = page.locator('link[fetchpriority]');
  await preloads.first().waitFor({ state: 'attached' });
  const listPreloads = () => preloads.evaluateAll((links) => links.map((link) => link.getAttribute('href')!));
  const early = await listPreloads();
  release();
  await expect(page.locator('html[data-host=workers]:not([data-loading]) [data-part=picture]')).toBeVisible();
  // Style sheets and the workers' scripts are preloaded with `fetch`.
  const known = [
    readFileSync(join(SITE_FOLDER, 'index.html'), 'utf8').split('</head>')[0],
    ...(await listPreloads()),
  ].join();
  const late = [...types].filter(([file, type]) => type !== 'fetch' && !known.includes(file)).map(([file]) => file);
  return { early, late };
}

for (const { name, load } of sample('preloaded subjects', plugins, { oneIn: 5 }))
  test(`index.html requests all that the first scenario of ${name} needs`, async ({ page }) => {
    const { early, late } = await listRequests(page, `#/${name}/${openingScenario(await load()).id}`);
    expect(early).toEqual(including(name === 'raft' ? 'run-drawers' : name));
    expect(late, 'Update src/tools/site/preload-rules.ts').toEqual([]);
  });

test('the code for links is requested when the pointer first moves, before any action', async ({ page }) => {
  await page.addInitScript(() => void Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await page.goto('./#/raft/election-and-write');
  await expect(page.locator('html[data-host=workers]:not([data-loading]) [data-part=picture]')).toBeVisible();
  expect(requested).not.toEqual(including('drawers-links'));
  await page.mouse.move(200, 200);
  await expect.poll(() => requested).toEqual(including('drawers-links'));
});

test('index.html requests the subject of a shared link, its Timeline and the stored language', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('consensus-lab.preferences', '{"language":"zh-Hans"}'));
  const ring = await plugins.find(({ name }) => name === 'ring')!.load();
  const trace = { version: 1 as const, scenario: openingScenario(ring).scenario, script: [], length: 12 };
  const { fragment } = await encodeLink(ring, { trace, position: 12, checksum: null });
  const { early, late } = await listRequests(page, `#${fragment}`);
  expect(early).toEqual(including('ring', 'RingArrangement', 'zh-Hans/ring'));
  expect(late).toEqual([]);
  expect(
    early.filter((file) => /\/(zh-Hans-)?run-drawers-/.test(file)),
    'Raft is not needed',
  ).toEqual([]);
});

for (const [address, script] of [
  ['#/', 'Home'],
  ['#/chubby', 'chubby'],
  ['#/load', 'balancer'],
])
  test(`${address} says that it is loading until ${script} arrives`, async ({ page }) => {
    await hold(page, (file) => file.startsWith(`assets/${script}-`));
    await page.goto(`./${address}`, { waitUntil: 'commit' });
    await expect(page.getByRole('banner')).toBeVisible();
    await expect(page.locator('#root').getByRole('paragraph').filter({ hasText: 'Loading…' })).toBeVisible();
  });

test('a long replay shows its progress, and no other scenario', async ({ page }) => {
  await page.addInitScript(() => {
    const record = (): void => {
      const { dataset } = document.documentElement;
      if (document.querySelector('#root progress')) dataset['sawProgress'] = '';
      if (document.querySelector('[data-key^="node "]')) dataset['firstShown'] ??= dataset['seq'];
    };
    new MutationObserver(record).observe(document, { childList: true, subtree: true });
  });
  await page.goto(`./${await linkTo({ length: 50_000, open: 'none' })}`);
  await expect(page.locator('html[data-saw-progress][data-first-shown="50000"]')).toBeVisible();
});

test('the bench counts a chain of imports, and notices a blank page', async ({ browser }, { outputDir }) => {
  test.skip(process.platform !== 'linux' || process.env['LAB_CASES'] !== 'all', 'Only test:full runs it, on Linux.');
  const site = {
    'index.html': '<p>Loading</p><script type="module" src="a.js"></script>',
    'a.js': 'document.body.textContent = ""; import("./b.js"); import("./c.js");',
    'b.js': 'document.body.textContent = "Ready"; new Worker("d.js");',
    'c.js': '',
    'd.js': '',
  };
  mkdirSync(outputDir, { recursive: true });
  for (const [name, text] of Object.entries(site)) writeFileSync(join(outputDir, name), text);
  const trips = await recordTrips(browser, outputDir, '', 'en');
  expect(trips.map(({ files }) => files.toSorted().join())).toEqual(['index.html', 'a.js', 'b.js,c.js', 'd.js']);
  expect(trips.slice(1).map(({ isBlank }) => isBlank)).toEqual([true, false, false]);
});
