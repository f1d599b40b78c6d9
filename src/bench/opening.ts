/** The time from opening an address with an empty cache to its first picture, and to the answer to the first press. */
import { readFileSync } from 'node:fs';
import type { RequestListener } from 'node:http';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { chromium, type Browser } from 'playwright';
import { addressOf, filesIn, listen } from '#cli/site.ts';
import { browserArguments, ensureBrowser } from '#setup/browser.mjs';
import { linkTo } from '#testing/app/run-links.ts';
import { medianOf, timing, type Result } from './figures.ts';

interface Connection {
  readonly megabits: number;
  readonly latencyMs: number;
}

const FAST: Connection = { megabits: 20, latencyMs: 30 };
const SLOW: Connection = { megabits: 1.6, latencyMs: 150 };

const COMPRESSED_TYPES: Record<string, string> = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' };

interface Times {
  readonly pictureMs: number;
  readonly answerMs: number;
}

export const full = (): AsyncIterable<Result> => measure('dist', [FAST, SLOW], 5);

export const summary = (): AsyncIterable<Result> => measure('dist', [FAST], 1);

async function* measure(site: string, connections: readonly Connection[], repeats: number): AsyncIterable<Result> {
  const addresses = {
    'a first visit': '',
    'a Raft story': '#/raft/new-leader',
    'a shared link': await linkTo({ length: 385 }),
    'the sharded store': '#/sharded/two-groups',
  };
  const server = await listen(serveCompressed(site), 0);
  const browser = await chromium.launch({ args: browserArguments, executablePath: ensureBrowser() });
  try {
    // The server compresses each file when it is first requested.
    for (const address of Object.values(addresses)) await open(browser, addressOf(server) + address, FAST);
    for (const connection of connections)
      for (const [name, address] of Object.entries(addresses)) {
        const visits: Times[] = [];
        while (visits.length < repeats) visits.push(await open(browser, addressOf(server) + address, connection));
        const title = `${name} at ${connection.megabits} Mbit/s`;
        yield timing(`${title}, to the picture`, medianOf(visits.map(({ pictureMs }) => pictureMs)) / 1000, 's');
        yield timing(`${title}, to the first answer`, medianOf(visits.map(({ answerMs }) => answerMs)) / 1000, 's');
      }
  } finally {
    await browser.close();
    server.close().closeAllConnections();
  }
}

/** Serves the site over HTTP/1.1, with its code compressed as a web host would send it. */
function serveCompressed(site: string): RequestListener {
  const files = filesIn(site);
  const compressed = new Map<string, Buffer>();
  return (request, response) => {
    const path = request.url === '/' ? '/index.html' : request.url!;
    const type = COMPRESSED_TYPES[extname(path)];
    if (type === undefined) return files(request, response, path);
    if (!compressed.has(path)) compressed.set(path, gzipSync(readFileSync(join(site, path))));
    response.writeHead(200, { 'content-type': type, 'content-encoding': 'gzip', 'cache-control': 'max-age=600' });
    response.end(compressed.get(path));
  };
}

async function open(browser: Browser, url: string, { megabits, latencyMs }: Connection): Promise<Times> {
  const viewport = { width: 1366, height: 768 };
  const context = await browser.newContext({ locale: 'en-US', viewport, serviceWorkers: 'block' });
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: latencyMs,
    downloadThroughput: (megabits * 1e6) / 8,
    uploadThroughput: -1,
  });
  await page.addInitScript(`globalThis.times = (${String(timeOpening)})()`);
  await page.goto(url, { waitUntil: 'commit' });
  const times = await page.evaluate<Times>('times');
  await context.close();
  return times;
}

/** Runs in the page. It presses Next round as soon as the servers have been painted, and reads no layout. */
async function timeOpening(): Promise<Times> {
  const waitForPaint = async (isShown: () => boolean): Promise<number> => {
    do await new Promise(requestAnimationFrame);
    while (!isShown());
    await new Promise((resolve) => setTimeout(resolve));
    return performance.now();
  };
  const has = (selector: string): boolean => document.querySelector(selector) !== null;
  const next = '[data-next]:not([aria-disabled=true])';
  const pictureMs = await waitForPaint(() => has('[data-key^="node "]') && !has('#loading'));
  if (!has(next)) await waitForPaint(() => has(next));
  const { time } = window.lab.store.getState();
  document.querySelector<HTMLElement>(next)!.click();
  return { pictureMs, answerMs: await waitForPaint(() => window.lab.store.getState().time > time) };
}
