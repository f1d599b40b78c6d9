/** Tests the page and a link to each protocol and a load test in Firefox and WebKit, if they are installed. */
import { expect, test } from '@playwright/test';
import { encodeLoadTest } from '#app/tool-pages/load/load-link.ts';
import { encodeLink } from '#app/share/codec.ts';
import balancer from '#protocols/balancer/index.ts';
import { plugins } from '#protocols/index.ts';
import store from '#protocols/store/index.ts';
import { reportOf, smallLoadTest, smallStoreTest } from '#testing/app/load-tests.ts';
import { sample } from '#testing/vitest/sample.ts';
import { button, click } from './other-browser-input.ts';
import { findOthers, type OtherBrowser } from './other-browsers.ts';
import { cachedSite, OwnSite } from './own-site.ts';

/** The number of events to replay from each protocol's first scenario. */
const LENGTH = 12;

let started: OtherBrowser | null = null;
test.afterEach(async () => {
  await started?.close();
  started = null;
});

// The lock services share their code, so only the first is tested.
const firstService = plugins.find(({ family }) => family === 'locks');
const SUBJECTS = plugins.filter((one) => one.family !== 'locks' || one === firstService);

const attribute = (browser: OtherBrowser, name: string) =>
  browser.evaluate(`document.documentElement.dataset.${name} ?? null`);

/** The first use of a menu repeats its event once the code has loaded. */
async function expectMenusToOpen(browser: OtherBrowser): Promise<void> {
  const menus = () => browser.evaluate(`[...document.querySelectorAll('[role=menu]')].map((menu) => menu.textContent)`);
  await browser.evaluate(`document.querySelector('header [aria-label=Menu]').click()`);
  await expect.poll(menus).toContainEqual(expect.stringContaining('Docs'));
  const event = `new MouseEvent('contextmenu', { bubbles: true, clientX: 200, clientY: 200 })`;
  await browser.evaluate(`document.querySelector('[data-key="node n1"]').dispatchEvent(${event})`);
  await expect.poll(menus).toContainEqual(expect.stringContaining('Crash'));
}

async function expectLinksToReplay(browser: OtherBrowser, site: string, subjects: typeof plugins): Promise<void> {
  for (const { load } of subjects) {
    const plugin = await load();
    const { fragment } = await encodeLink(plugin, {
      trace: { version: 1, scenario: plugin.scenarios[0]!.scenario, script: [], length: LENGTH },
      position: LENGTH,
      checksum: null,
    });
    await browser.open(`${site}favicon.svg`); // Forces a full page load.
    await browser.open(`${site}#${fragment}`);
    await expect.poll(() => attribute(browser, 'protocol')).toBe(plugin.protocol.name);
    await expect.poll(() => attribute(browser, 'seq')).toBe(String(LENGTH));
    expect(await browser.evaluate(`document.querySelector('[role=alert]')?.textContent ?? ''`)).toBe('');
  }
}

async function expectLoadTestsToMatchNode(browser: OtherBrowser, site: string): Promise<void> {
  // These settings need logarithms and exponentials, which JavaScript engines round differently.
  const spec = smallLoadTest({
    settings: { serviceDistribution: 'lognormal', algorithm: 'peak-ewma', keyDistribution: 'zipf' },
  });
  await browser.open(`${site}#/load?${await encodeLoadTest(balancer, spec)}`);
  const checksum = () => browser.evaluate(`document.querySelector('[data-checksum]')?.dataset.checksum ?? null`);
  await expect.poll(checksum, { timeout: 15_000 }).toBe(reportOf(spec).checksum);
  await browser.open(`${site}#/store?${await encodeLoadTest(store, smallStoreTest())}`);
  await expect.poll(checksum, { timeout: 15_000 }).toBe(reportOf(smallStoreTest()).checksum);
}

for (const { name, launch, needs } of findOthers())
  test(`${name}: the introduction runs, links replay, and load tests give the same numbers as in Node`, async ({
    baseURL,
  }) => {
    test.skip(launch === null, `${name} is not here: it takes ${needs}`);
    test.setTimeout(180_000); // The test starts a browser and opens a page per subject.
    const browser = await launch!();
    started = browser;
    await browser.open(baseURL!);
    await expect.poll(() => attribute(browser, 'seq').then(Number)).toBeGreaterThan(0);
    await expect.poll(() => attribute(browser, 'host')).toBe('workers');
    await expectMenusToOpen(browser);
    await expectLinksToReplay(browser, baseURL!, sample(`links in ${name}`, SUBJECTS, { oneIn: 15 }));
    await expectLoadTestsToMatchNode(browser, baseURL!);
  });

test('WebKit: one reload recovers from a failed download', async () => {
  const { launch, needs } = findOthers().find(({ name }) => name === 'WebKit')!;
  test.skip(launch === null, `WebKit is not here: it takes ${needs}`);
  const browser = await launch!();
  started = browser;
  const site = new OwnSite();
  const serve = cachedSite();
  site.answer = (request, response) =>
    request.url!.includes('/assets/react-') ? response.writeHead(503).end() : serve(request, response);
  await site.start();
  try {
    await browser.open(`${site.address()}#/paxos/choosing-a-value`);
    await expect.poll(() => browser.evaluate('document.body.innerText')).toContain('reload the page');
    site.answer = serve;
    await browser.reload();
    await expect.poll(() => attribute(browser, 'protocol')).toBe('paxos');
  } finally {
    await site.stop();
  }
});

const MENU = `document.querySelector('header [aria-label=Menu]')`;

/** Opens a story while the server answers 503 for the files that match, until the returned function is called. */
async function openDuringOutage(browser: OtherBrowser, site: OwnSite, files: RegExp): Promise<() => void> {
  const serve = cachedSite();
  site.answer = (request, response) =>
    files.test(request.url!) ? response.writeHead(503).end() : serve(request, response);
  await site.start();
  await browser.open(`${site.address()}#/raft/new-leader`);
  await expect.poll(() => attribute(browser, 'host')).toBe('workers');
  return () => void (site.answer = serve);
}

for (const { name, launch, needs } of findOthers())
  test.describe(name, () => {
    test.skip(launch === null, `${name} is not here: it takes ${needs}`);
    let site: OwnSite;
    let browser: OtherBrowser;
    test.beforeEach(async () => {
      test.setTimeout(180_000); // The test starts a browser.
      site = new OwnSite();
      browser = await launch!();
      started = browser;
    });
    test.afterEach(() => site.stop());

    test('an outage before the first click harms neither the menus nor the offline copy', async () => {
      const endOutage = await openDuringOutage(browser, site, /assets\/(menus|prefetch)-/);
      await browser.evaluate(`${MENU}.focus()`);
      await browser.evaluate(`${MENU}.dispatchEvent(new PointerEvent('pointerover', { bubbles: true }))`);
      await expect.poll(() => site.requests).toContainEqual(expect.stringContaining('assets/prefetch-'));
      endOutage();
      await expectMenusToOpen(browser);
      await expect.poll(() => attribute(browser, 'offline'), { timeout: 90_000 }).not.toBeNull();
    });

    test('after a menu has failed to load, the run continues in a new tab', async () => {
      const endOutage = await openDuringOutage(browser, site, /assets\/menus-/);
      await browser.evaluate(`void lab.choose({ type: 'crash', node: 'n2' })`);
      await click(browser, MENU);
      const alert = () => browser.evaluate(`document.querySelector('[role=alert]')?.textContent ?? ''`);
      await expect.poll(alert).toContain('Continue in a new tab to load the missing part');
      endOutage();
      await click(browser, button('Continue in a new tab'));
      await expect.poll(() => browser.switchToNewTab()).toBe(true);
      await expect
        .poll(() => browser.evaluate(`document.querySelector('[data-key="node n2"]')?.ariaLabel`))
        .toContain('down');
      await expectMenusToOpen(browser);
    });

    test('the first "Open a file…" shows the chooser during the click', async ({ baseURL }) => {
      await browser.open(`${baseURL!}#/raft/new-leader`);
      await expect.poll(() => attribute(browser, 'host')).toBe('workers');
      // WebDriver cannot see or close a native dialog.
      await browser.evaluate(`void (HTMLInputElement.prototype.click = function () {
        document.documentElement.dataset.chooser = this.type + ' during ' + window.event?.type;
      })`);
      await click(browser, MENU);
      await click(browser, button('Open a file'));
      await expect.poll(() => attribute(browser, 'chooser')).toBe('file during click');
    });
  });
