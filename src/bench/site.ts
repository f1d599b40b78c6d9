/** Serves the built page and opens it in Chromium. The page exposes its lab as `window.lab`. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { chromium, type Browser, type Page } from 'playwright';
import type { Lab } from '#app/lab.ts';
import { browserArguments, ensureBrowser } from '#setup/browser.mjs';

declare global {
  interface Window {
    readonly lab: Lab;
  }
}

async function findFreePort(): Promise<number> {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  return port;
}

const PORT = await findFreePort();
export const SITE = `http://127.0.0.1:${PORT}/`;

export type InPage = <T>(measure: (page: Page) => Promise<T>) => Promise<T>;

export async function withSite<R>(measureAll: (inPage: InPage, browser: Browser) => Promise<R>): Promise<R> {
  const executablePath = ensureBrowser();
  const server = spawn(
    process.execPath,
    ['node_modules/vite/bin/vite.js', 'preview', '--host', '127.0.0.1', '--port', String(PORT), '--strictPort'],
    { stdio: ['ignore', 'pipe', 'inherit'] },
  );
  await once(server.stdout, 'data');
  const browser = await chromium.launch({ args: browserArguments, executablePath });
  try {
    // Only one page is open at a time, because a run in another page would compete for the processor.
    const inPage = async <T>(measure: (page: Page) => Promise<T>): Promise<T> => {
      const context = await browser.newContext({ locale: 'en-US', viewport: { width: 1440, height: 900 } });
      const page = await context.newPage();
      // Skip the introduction and the scenario guides, which wait for user input. The Timeline is open.
      await page.addInitScript(() => {
        localStorage.setItem('consensus-lab.opening', 'seen');
        localStorage.setItem('consensus-lab.preferences', JSON.stringify({ guides: false, view: 'lab' }));
      });
      // Prefetching would compete with what is measured.
      await page.addInitScript("Object.defineProperty(navigator, 'connection', { value: { saveData: true } })");
      const measured = await measure(page);
      await context.close();
      return measured;
    };
    return await measureAll(inPage, browser);
  } finally {
    await browser.close();
    server.kill();
  }
}
