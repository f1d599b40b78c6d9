// Browser tests of the built site, which e2e/site.ts serves. Tests tagged `@smoke` are part of `npm test`.
import { defineConfig, devices } from '@playwright/test';
import { browserArguments, findBrowser } from './src/setup/browser.mjs';
import { isMemoryShort } from './src/setup/memory.mjs';

const workers = isMemoryShort() ? 1 : 2;
const executablePath = findBrowser();
/** Set by the global setup before the worker processes load this file. */
const baseURL = process.env['LAB_URL'];

export default defineConfig({
  testDir: 'e2e',
  outputDir: 'node_modules/.cache/e2e',
  globalSetup: './e2e/site.ts',
  fullyParallel: true,
  forbidOnly: true,
  retries: 0,
  workers,
  timeout: 60_000,
  expect: { timeout: 15_000 },
  // Running every case takes more than twice as long as the sample.
  globalTimeout: ((process.env['LAB_CASES'] === 'all' ? 240 : 120) / workers) * 60_000,
  reporter: [
    ['list'],
    [
      'json',
      { outputFile: process.env['PLAYWRIGHT_JSON_OUTPUT_FILE'] ?? 'node_modules/.cache/reports/playwright.json' },
    ],
  ],
  use: {
    ...devices['Desktop Chrome'],
    ...(baseURL === undefined ? {} : { baseURL }),
    locale: 'en-US', // The page follows the browser's language.
    trace: 'off',
    // The pages of one browser share a process, like tabs that open each other. See e2e/browsers.ts.
    launchOptions: {
      args: [...browserArguments, '--process-per-site', '--host-resolver-rules=MAP lab.test 127.0.0.1'],
      ...(executablePath === null ? {} : { executablePath }),
    },
  },
  projects: [{ name: 'chromium' }],
});
