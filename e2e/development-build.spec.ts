/** React reports duplicate keys and similar faults only in its development build. `lab` fails on any such warning. */
import { execFileSync } from 'node:child_process';
import type { Server } from 'node:http';
import { join } from 'node:path';
import { addressOf, filesIn, listen } from '#cli/site.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import { root } from '#setup/dependencies.mjs';
import { sample } from '#testing/vitest/sample.ts';
import { expect, test } from './lab.ts';

const FOLDER = join(root, 'node_modules/.cache/development-site');
const BUILD_TIMEOUT_MS = 600_000;

// One worker runs all these tests, so that the site is built once.
test.describe.configure({ mode: 'serial' });
test.use({ contextOptions: { reducedMotion: 'reduce' } });

let server: Server | undefined;

test.beforeAll(async () => {
  test.setTimeout(BUILD_TIMEOUT_MS);
  const build = ['node_modules/vite/bin/vite.js', 'build', '--outDir', FOLDER, '--logLevel', 'error'];
  const env = { ...process.env, NODE_ENV: 'development', LAB_DEFER_TEMPLATE: '1' };
  execFileSync(process.execPath, build, { cwd: root, env, timeout: BUILD_TIMEOUT_MS });
  const files = filesIn(FOLDER);
  server = await listen((request, response) => files(request, response, request.url!), 0);
});

test.afterAll(() => server?.close().closeAllConnections());

const subjects = sample('development build', plugins, { oneIn: 200, always: ({ name }) => name === 'two-phase' });

for (const { name, load } of subjects)
  test(`${name}: rounds, a crash, the drawers and the search cause no warning`, async ({ lab, page }) => {
    // Only the development build recommends these tools.
    const greeting = page.waitForEvent('console', (message) => message.text().includes('React DevTools'));
    await page.goto(`${addressOf(server!)}#/${name}/${openingScenario(await load()).id}`);
    await greeting;
    await lab.settles();
    for (let round = 0; round < 4 && (await lab.canGoOn()); round++) await lab.goOn();
    await page.evaluate(() =>
      window.lab.choose({ type: 'crash', node: window.lab.store.getState().branch.scenario.servers[0]! }),
    );
    for (const drawer of ['Timeline', 'State', 'Clients', 'Checks'] as const) await lab.openTab(drawer);
    await lab.details.getByRole('tab', { name: 'Network' }).click();
    await expect(lab.network.getByRole('heading')).toBeVisible();
    await lab.press('Control+k');
    const results = page.locator('[data-result-id]');
    await expect(results.first()).toBeVisible();
    await page.keyboard.insertText('qqqq');
    await expect(results).toHaveCount(0);
  });
