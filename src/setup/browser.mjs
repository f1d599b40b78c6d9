// Finds or installs a Chromium for the tests. It tries CHROMIUM_PATH, then Playwright's browser, then the system's, and
// only then downloads one. A browser must respond to `--version`, because some distributions ship a stub.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { delimiter, join } from 'node:path';
import { root } from './dependencies.mjs';

/** Flags that headless Chromium needs in a container with no display, sound or network. */
export const browserArguments = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** The headless shell comes first because it makes the browser tests about 20% faster. */
const systemNames = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'microsoft-edge',
];
const systemPaths = [
  '/usr/bin/chromium',
  '/snap/bin/chromium',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
];

/** Returns the executable to use, or null. Throws if CHROMIUM_PATH does not exist. */
export function findBrowser() {
  const named = process.env['CHROMIUM_PATH'];
  if (named) {
    if (existsSync(named)) return named;
    throw new Error(`CHROMIUM_PATH names ${named}, which does not exist`);
  }
  const onPath = (process.env['PATH'] ?? '')
    .split(delimiter)
    .flatMap((folder) => systemNames.map((name) => join(folder, name)));
  return [playwrightsOwn(), ...onPath, ...systemPaths].find((path) => path !== null && answers(path)) ?? null;
}

export const NO_BROWSER =
  'No Chromium was found or could be installed: install one, or set CHROMIUM_PATH to its executable';

/** Returns the executable to use, installing one if there is none. Returns null if that fails. */
export function findOrInstallBrowser() {
  return findBrowser() ?? download() ?? installWithApt();
}

/** Like `findOrInstallBrowser`, for commands that can do nothing without a browser. */
export function ensureBrowser() {
  const path = findOrInstallBrowser();
  if (path === null) throw new Error(NO_BROWSER);
  return path;
}

function playwrightsOwn() {
  try {
    return createRequire(import.meta.url)('playwright').chromium.executablePath();
  } catch {
    return null;
  }
}

/** @param {string} path */
function answers(path) {
  return (
    existsSync(path) &&
    (process.platform === 'win32' || spawnSync(path, ['--version'], { timeout: 20_000 }).status === 0)
  );
}

function download() {
  console.error('No Chromium found. Trying Playwright’s download …');
  spawnSync(process.execPath, [join(root, 'node_modules/playwright/cli.js'), 'install', 'chromium'], {
    cwd: root,
    stdio: ['ignore', 2, 2],
    timeout: 300_000,
    env: { PLAYWRIGHT_DOWNLOAD_CONNECTION_TIMEOUT: '10000', ...process.env },
  });
  return findBrowser();
}

function installWithApt() {
  if (process.getuid?.() !== 0 || !existsSync('/usr/bin/apt-get')) return null;
  console.error('Trying apt-get install chromium-headless-shell …');
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  for (const parameters of [['update'], ['install', '--yes', '--no-install-recommends', 'chromium-headless-shell']]) {
    spawnSync('apt-get', ['--quiet', ...parameters], { stdio: ['ignore', 2, 2], env });
  }
  return findBrowser();
}
