/** Tests what the page shows and requests while files are still on their way. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { encodeLink } from '#app/share/codec.ts';
import { recordTrips } from '#bench/lock-step.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import { sample } from '#testing/sample.ts';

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

/** Opens an address while its entry script is held back. Returns what is requested before and after that arrives. */
async function listRequests(page: Page, address: string): Promise<{ early: string[]; late: string[] }> {
  const files = new Set<string>();
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.addInitScript("Object.defineProperty(navigator, 'connection', { value: { saveData: true } })");
  await page.route(/\/assets\/.*\.(js|css)$/, async (route) => {
    const file = route.request().url().replace(/.*\/assets\//, '/');
    files.add(file);
    if (file.startsWith('/index-')) await released;
    await route.continue();
  });
  await page.goto(`./${address}`, { waitUntil: 'commit' });
  await expect.poll(() => [...files]).toEqual(including('node.worker'));
  await page.evaluate(() => fetch('favicon.svg')); // Earlier requests have been seen when this one is answered.
  const early = [...files];
  release();
  await expect(page.locator('html[data-host=workers]:not([data-loading]) [data-fitted], html[data-host=workers]:not([data-loading]) [data-part=picture]').first()).toBeVisible();
  return { early, late: [...files].slice(early.length) };
}

for (const { name, load } of sample('preloaded subjects', plugins, { oneIn: 5 }))
  test(`index.html requests all that the first scenario of ${name} needs`, async ({ page }) => {
    const { late } = await listRequests(page, `#/${name}/${openingScenario(await load()).id}`);
    expect(late, 'Update src/tools/site/preload-rules.ts').toEqual([]);
  });

test('index.html requests the subject of a shared link, its Timeline and the stored language', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('consensus-lab.preferences', '{"language":"zh-Hans"}'));
  const ring = await plugins.find(({ name }) => name === 'ring')!.load();
  const trace = { version: 1 as const, scenario: openingScenario(ring).scenario, script: [], length: 12 };
  const { fragment } = await encodeLink(ring, { trace, position: 12, checksum: null });
  const { early, late } = await listRequests(page, `#${fragment}`);
  expect(early).toEqual(including('ring', 'RingArrangement', 'drawers', 'node-entry', 'zh-Hans/ring'));
  expect(late).toEqual([]);
  expect(early.filter((file) => /\/(zh-Hans-)?run-drawers-/.test(file)), 'Raft is not needed').toEqual([]);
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
