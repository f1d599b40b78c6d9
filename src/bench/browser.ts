/** The size, start-up time and responsiveness of the built page in Chromium. */
import { existsSync, readFileSync } from 'node:fs';
import type { Page } from 'playwright';
import { encodeLink } from '#app/share/codec.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { checkLoadSizes, FIRST_LOAD_LIMIT_KB, readLoadReport } from '#setup/load-sizes.mjs';
import { busyCluster, loadProtocol } from './cluster.ts';
import { figure, timing, type Figure } from './figures.ts';
import { SITE, withSite, type InPage } from './site.ts';

/** A log published with ShiViz. It is not in this repository, and its figure is omitted when the file is absent. */
const FOREIGN = '../shared/histories/traces/shiviz/tsviz_shared_var_4_threads.log';

export async function full(): Promise<readonly Figure[]> {
  const plugin = await loadProtocol('raft');
  return withSite(async (inPage) => [
    ...(await headlineFigures(inPage, plugin)),
    timing('panning 10,000 events, 95th percentile of frames', await inPage((page) => panning(page, plugin)), 'ms'),
    timing(
      'longest task while two workers model check Raft (0: none over 50 ms)',
      await inPage((page) => searching(page, 'Every schedule')),
      'ms',
    ),
    timing(
      'longest task while random tests run (0: none over 50 ms)',
      await inPage((page) => searching(page, 'Random tests')),
      'ms',
    ),
    ...(await inPage(foreignTrace)),
    ...(await inPage(placing)),
  ]);
}

export async function summary(): Promise<readonly Figure[]> {
  const plugin = await loadProtocol('raft');
  return withSite((inPage) => headlineFigures(inPage, plugin));
}

async function headlineFigures(inPage: InPage, plugin: ProtocolPlugin): Promise<readonly Figure[]> {
  const { firstLoad } = checkLoadSizes(readLoadReport('dist'));
  return [
    figure('JavaScript of the first load, gzip', firstLoad, 'KB', FIRST_LOAD_LIMIT_KB, 'at most'),
    ...(await inPage(flatOut)),
    ...(await inPage((page) => seeks(page, plugin))),
    timing('a link of 10,000 events, opened', await inPage((page) => opening(page, plugin)), 'ms'),
  ];
}

/** Measures events per second with one worker per node, and the longest task that blocks the page. */
async function flatOut(page: Page): Promise<readonly Figure[]> {
  await page.goto(SITE);
  await page.locator('html[data-host=workers]').waitFor();
  await page.waitForFunction(() => Number(document.documentElement.dataset['seq']) > 10);
  const longest = await page.evaluate(async () => {
    const tasks: number[] = [0];
    new PerformanceObserver((list) => tasks.push(...list.getEntries().map(({ duration }) => duration))).observe({
      type: 'longtask',
    });
    for (const speed of [1 / 200, 1 / 20, 1 / 2, 2, 20]) {
      window.lab.setSpeed(speed);
      await new Promise((resolve) => {
        setTimeout(resolve, 1_000);
      });
    }
    return Math.max(...tasks);
  });
  const rate = await page.evaluate(async () => {
    const { lab } = window;
    lab.setSpeed(Infinity);
    const [from, start] = [lab.store.getState().length, performance.now()];
    await new Promise((resolve) => {
      setTimeout(resolve, 6_000);
    });
    return ((lab.store.getState().length - from) / (performance.now() - start)) * 1000;
  });
  const flat = await page.evaluate(async () => {
    const tasks: number[] = [0];
    new PerformanceObserver((list) => tasks.push(...list.getEntries().map(({ duration }) => duration))).observe({
      type: 'longtask',
    });
    await new Promise((resolve) => {
      setTimeout(resolve, 3_000);
    });
    return Math.max(...tasks);
  });
  return [
    timing('live run at full speed, one worker per node', rate, 'events/s'),
    timing('longest task while playing at five speeds (0: none over 50 ms)', longest, 'ms'),
    timing('longest task while playing at full speed (0: none over 50 ms)', flat, 'ms'),
  ];
}

async function openRun(page: Page, plugin: ProtocolPlugin, length: number): Promise<number> {
  const trace = { version: 1 as const, scenario: busyCluster(plugin.protocol.name, 7), script: [], length };
  const { fragment } = await encodeLink(plugin, { trace, position: length, checksum: null });
  await page.goto(SITE);
  await page.waitForFunction(() => Number(document.documentElement.dataset['seq']) > 5);
  await page.evaluate(() => window.lab.pause());
  return page.evaluate(
    async ([hash, last]) => {
      const start = performance.now();
      location.hash = hash;
      await new Promise<void>((resolve) => {
        const look = (): void =>
          document.documentElement.dataset['seq'] === String(last) ? resolve() : void requestAnimationFrame(look);
        look();
      });
      return performance.now() - start;
    },
    [fragment, length] as const,
  );
}

async function opening(page: Page, plugin: ProtocolPlugin): Promise<number> {
  return openRun(page, plugin, 10_000);
}

async function seeks(page: Page, plugin: ProtocolPlugin): Promise<readonly Figure[]> {
  await openRun(page, plugin, 50_000);
  await page.waitForTimeout(3_000); // The timeline loads a long run over several frames.
  const times = await page.evaluate(async () => {
    const painted = () =>
      new Promise<void>((resolve) => {
        requestAnimationFrame(() => {
          const { port1, port2 } = new MessageChannel();
          port1.addEventListener('message', () => resolve());
          port1.start();
          port2.postMessage(0);
        });
      });
    const times: number[] = [];
    for (let i = 0; i < 40; i++) {
      const target = (i * 7_919) % 50_000;
      await painted();
      const start = performance.now();
      window.lab.seek(target);
      while (document.documentElement.dataset['seq'] !== String(target)) await Promise.resolve();
      await painted();
      times.push(performance.now() - start);
    }
    return times.sort((a, b) => a - b);
  });
  const share = (part: number): number => times[Math.floor((times.length - 1) * part)]!;
  return [
    timing('seek among 50,000 events and redraw, median of 40', share(0.5), 'ms'),
    timing('the same, 95th percentile', share(0.95), 'ms'),
    timing('the same, slowest', share(1), 'ms'),
  ];
}

/** Drags a timeline of 10,000 events for two seconds. */
async function panning(page: Page, plugin: ProtocolPlugin): Promise<number> {
  await openRun(page, plugin, 10_000);
  const box = (await page.getByRole('region', { name: 'Timeline' }).boundingBox())!;
  const [y, left, width] = [box.y + box.height / 2, box.x + 150, box.width - 300];
  await page.evaluate(() => {
    const frames: number[] = [];
    let last = performance.now();
    const look = (now: number): void => {
      frames.push(now - last);
      last = now;
      requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
    Object.assign(window, { frames });
  });
  await page.mouse.move(left + width / 2, y);
  await page.mouse.down();
  const start = Date.now();
  for (let i = 0; Date.now() - start < 2_000; i++)
    await page.mouse.move(left + width / 2 + Math.sin(i / 15) * (width / 2), y);
  await page.mouse.up();
  return page.evaluate(() => {
    const { frames } = window as unknown as { frames: number[] };
    frames.splice(0, 3);
    // The browser's clock has a resolution of 0.1 ms.
    return Math.round(frames.sort((a, b) => a - b)[Math.floor(frames.length * 0.95)]! * 10) / 10;
  });
}

/** Returns the longest task that blocks the page during the first eight seconds of a long search. */
async function searching(page: Page, kind: 'Every schedule' | 'Random tests'): Promise<number> {
  await page.goto(`${SITE}#search`);
  await page.getByRole('combobox', { name: 'Method' }).selectOption(kind);
  if (kind === 'Every schedule') for (const bound of ['Crashes', 'Timeouts']) await page.getByLabel(bound).fill('3');
  await page.waitForTimeout(1_000);
  await page.evaluate(() => {
    const tasks: number[] = [0];
    new PerformanceObserver((list) => tasks.push(...list.getEntries().map(({ duration }) => duration))).observe({
      type: 'longtask',
    });
    Object.assign(window, { tasks });
  });
  await page.getByRole('main').getByRole('button', { name: 'Search', exact: true }).click();
  await page.waitForTimeout(8_000);
  await page.getByRole('button', { name: 'Stop', exact: true }).click();
  return page.evaluate(() => Math.max(...(window as unknown as { readonly tasks: readonly number[] }).tasks));
}

/** Measures the time to draw one frame while panning another program's log of 5,000 events. */
async function foreignTrace(page: Page): Promise<readonly Figure[]> {
  if (!existsSync(FOREIGN)) return [];
  await page.goto(`${SITE}#trace`);
  const data = await page.evaluateHandle(
    ([title, content]) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([content!], title!));
      return transfer;
    },
    ['threads.log', readFileSync(FOREIGN, 'utf8')],
  );
  await page.locator('header').first().dispatchEvent('drop', { dataTransfer: data });
  const dialog = page.getByRole('main');
  await dialog.getByRole('img', { name: /5,000 events/ }).waitFor();
  await page.evaluate(() => {
    const frames: number[] = [];
    Object.assign(window, { frames });
    new PerformanceObserver((list) =>
      frames.push(...list.getEntriesByName('trace').map(({ duration }) => duration)),
    ).observe({ entryTypes: ['measure'] });
  });
  const box = (await dialog.getByRole('img').boundingBox())!;
  await dialog.getByRole('button', { name: 'Show all (F)' }).click();
  await page.mouse.move(box.x + 0.8 * box.width, box.y + 200);
  await page.mouse.down();
  await page.mouse.move(box.x + 0.2 * box.width, box.y + 200, { steps: 60 });
  await page.mouse.up();
  const frames = await page.evaluate(() =>
    (window as unknown as { readonly frames: readonly number[] }).frames.toSorted((a, b) => a - b),
  );
  return [
    timing('drawing an imported trace of 5,000 events, median', frames[Math.floor(frames.length / 2)] ?? NaN, 'ms'),
  ];
}

/** Adds a node to a ring of 1,000 nodes and 100,000 keys, shown beside rendezvous hashing, which scores every node per key. */
async function placing(page: Page): Promise<readonly Figure[]> {
  await page.goto(`${SITE}#placement`);
  await page.getByRole('combobox', { name: 'Compare with' }).selectOption('Rendezvous');
  await page.getByRole('button', { name: 'Servers', exact: true }).click();
  await page.getByRole('spinbutton', { name: 'Servers', exact: true }).fill('1000');
  await page.getByRole('button', { name: 'Replace servers' }).click();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'All settings' }).click();
  await page.getByRole('spinbutton', { name: 'Count' }).fill('100000');
  await page
    .getByRole('region', { name: 'Rendezvous' })
    .getByRole('img', { name: /1,000 servers, 100,000 distinct keys/ })
    .waitFor({ timeout: 60_000 });
  await page.waitForTimeout(2_000);
  await page.evaluate(() => {
    const [tasks, frames]: [number[], number[]] = [[0], []];
    Object.assign(window, { tasks, frames });
    new PerformanceObserver((list) => tasks.push(...list.getEntries().map(({ duration }) => duration))).observe({
      type: 'longtask',
    });
    new PerformanceObserver((list) =>
      frames.push(...list.getEntriesByName('placement').map(({ duration }) => duration)),
    ).observe({ entryTypes: ['measure'] });
  });
  await page.getByRole('button', { name: 'Add a server', exact: true }).click();
  await page
    .getByRole('region', { name: 'Rendezvous' })
    .getByRole('img', { name: /1,001 servers/ })
    .waitFor({ timeout: 60_000 });
  await page.waitForTimeout(3_000);
  const { tasks, frames } = await page.evaluate(() => {
    const seen = window as unknown as { readonly tasks: readonly number[]; readonly frames: readonly number[] };
    return { tasks: [...seen.tasks], frames: [...seen.frames] };
  });
  const sorted = frames.toSorted((a, b) => a - b);
  return [
    timing(
      'placement, 1,000 nodes and 100,000 keys: frame time while keys move, median',
      sorted[Math.floor(sorted.length / 2)] ?? NaN,
      'ms',
    ),
    timing('longest task when a node joins (0: none over 50 ms)', Math.max(...tasks), 'ms'),
  ];
}
