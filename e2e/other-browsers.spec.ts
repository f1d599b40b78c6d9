/** Tests the page and a link to each protocol and a load test in Firefox and WebKit, if they are installed. */
import { expect, test } from '@playwright/test';
import { encodeLoadTest } from '#app/load/load-link.ts';
import { encodeLink } from '#app/share/codec.ts';
import balancer from '#protocols/balancer/index.ts';
import { plugins } from '#protocols/index.ts';
import store from '#protocols/store/index.ts';
import { reportOf, smallLoadTest, smallStoreTest } from '#testing/load-tests.ts';
import { findOthers, type OtherBrowser } from './other-browsers.ts';

/** The number of events to replay from each protocol's first scenario. */
const LENGTH = 12;

let browser: OtherBrowser | null = null;
test.afterEach(async () => {
  await browser?.close();
  browser = null;
});

const attribute = (name: string) => browser!.evaluate(`document.documentElement.dataset.${name} ?? null`);

for (const { name, launch, needs } of findOthers())
  test(`${name}: the introduction runs, and a link to each protocol replays completely`, async ({ baseURL }) => {
    test.skip(launch === null, `${name} is not here: it takes ${needs}`);
    test.setTimeout(180_000); // The test starts a browser and opens ten pages.
    browser = await launch!();
    await browser.open(baseURL!);
    await expect.poll(() => attribute('seq').then(Number)).toBeGreaterThan(0);
    expect(await attribute('host')).toBe('workers');
    // The lock services share their code, so only the first is tested.
    const firstService = plugins.find(({ family }) => family === 'locks');
    for (const { load } of plugins.filter((one) => one.family !== 'locks' || one === firstService)) {
      const plugin = await load();
      const { fragment } = await encodeLink(plugin, {
        trace: { version: 1, scenario: plugin.scenarios[0]!.scenario, script: [], length: LENGTH },
        position: LENGTH,
        checksum: null,
      });
      await browser.open(`${baseURL!}favicon.svg`); // Forces a full page load.
      await browser.open(`${baseURL!}#${fragment}`);
      await expect.poll(() => attribute('protocol')).toBe(plugin.protocol.name);
      await expect.poll(() => attribute('seq')).toBe(String(LENGTH));
      expect(await browser.evaluate(`document.querySelector('[role=alert]')?.textContent ?? ''`)).toBe('');
    }
  });

for (const { name, launch, needs } of findOthers())
  test(`${name}: load tests of the balancer and the store give the same numbers as in Node`, async ({ baseURL }) => {
    test.skip(launch === null, `${name} is not here: it takes ${needs}`);
    // These settings need logarithms and exponentials, which JavaScript engines round differently.
    const spec = smallLoadTest({
      settings: { serviceDistribution: 'lognormal', algorithm: 'peak-ewma', keyDistribution: 'zipf' },
    });
    browser = await launch!();
    await browser.open(`${baseURL!}#/load?${await encodeLoadTest(balancer, spec)}`);
    const checksum = () => browser!.evaluate(`document.querySelector('[data-checksum]')?.textContent ?? null`);
    await expect.poll(checksum, { timeout: 15_000 }).toBe(reportOf(spec).checksum);
    await browser.open(`${baseURL!}#/store?${await encodeLoadTest(store, smallStoreTest())}`);
    await expect.poll(checksum, { timeout: 15_000 }).toBe(reportOf(smallStoreTest()).checksum);
  });
