import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { difference, root } from './dependencies.mjs';
import { findNodeProblem, satisfies } from './node-version.mjs';

const elsewhere = process.platform === 'win32' ? 'linux' : 'win32';

test.each([
  ['nothing is installed', { a: { version: '1' } }, null, 'none are installed'],
  ['all is installed', { '': {}, a: { version: '1' } }, { a: { version: '1' } }, null],
  ['one is missing', { a: { version: '1' } }, {}, 'a is missing'],
  ['one is old', { a: { version: '2' } }, { a: { version: '1' } }, 'a is stale'],
  [
    'one has other contents',
    { a: { version: '1', integrity: 'x' } },
    { a: { version: '1', integrity: 'y' } },
    'a is stale',
  ],
  ['another platform is left out', { a: { optional: true, os: [elsewhere] } }, {}, null],
  ['another platform is there', { a: { os: [elsewhere] } }, { a: { os: [elsewhere] } }, 'a is for another platform'],
])('dependencies: %s', (_case, wanted, installed, why) => {
  expect(difference(wanted, installed)).toBe(why);
});

test.each([
  [{ os: ['linux'], cpu: ['x64'] }, 'a is missing'],
  [{ os: ['linux'], cpu: ['x64'], libc: ['glibc'] }, 'a is missing'],
  [{ os: ['linux'], cpu: ['x64'], libc: ['musl'] }, null],
  [{ os: ['linux'], cpu: ['arm64'] }, null],
  [{ cpu: ['wasm32'] }, null],
  [{}, null],
])('an optional package is required only if it is native to the platform: %j', (fields, why) => {
  expect(difference({ a: { optional: true, ...fields } }, {}, { os: 'linux', cpu: 'x64', libc: 'glibc' })).toBe(why);
});

test.each(['12.22.9', '18.20.8', '20.20.2', '24.0.0', '25.9.0'])('Node %s is refused', (version) => {
  expect(findNodeProblem(version)).toContain(`but this is Node ${version}`);
});

test.each(['26.0.0', '28.0.0'])('the lab and its dependencies accept Node %s', (version) => {
  expect(findNodeProblem(version)).toBeNull();
  const { packages } = JSON.parse(readFileSync(join(root, 'node_modules/.package-lock.json'), 'utf8'));
  const refusing = Object.keys(packages).filter((path) => !satisfies(version, packages[path].engines?.node ?? '>=0'));
  expect(refusing).toEqual([]);
});

test('a Node that cannot run TypeScript gets a message about what the sources need', { tags: 'slow' }, () => {
  const command = ['--no-strip-types', 'src/setup/run.mjs', 'src/cli/main.ts', 'help'];
  const { status, stderr } = spawnSync(process.execPath, command, { cwd: root, encoding: 'utf8' });
  expect([status, stderr]).toEqual([2, expect.stringMatching(/^.* need a Node that runs TypeScript.*nodejs.org.\n$/)]);
});

/** Runs findBrowser with these fake executables first on the path. Each exits with the given code. */
function found(scripts: Record<string, number>, environment: NodeJS.ProcessEnv): string {
  const folder = mkdtempSync(join(tmpdir(), 'browsers-'));
  for (const [name, code] of Object.entries(scripts)) {
    writeFileSync(join(folder, name), `#!/bin/sh\nexit ${code}\n`);
    chmodSync(join(folder, name), 0o755);
  }
  const ask =
    "import('./src/setup/browser.mjs').then((setup) => setup.findBrowser()).catch((error) => error.message).then(console.log)";
  return execFileSync(process.execPath, ['-e', ask], {
    cwd: root,
    encoding: 'utf8',
    env: {
      PATH: [folder, dirname(process.execPath)].join(delimiter),
      PLAYWRIGHT_BROWSERS_PATH: join(folder, 'none'),
      ...environment,
    },
  })
    .trim()
    .replace(folder, '');
}

test.skipIf(process.platform === 'win32')(
  'a browser that fails to start is ignored (skipped on Windows)',
  { tags: 'slow' },
  () => {
    expect(found({ chromium: 1, 'google-chrome': 0 }, {})).toBe('/google-chrome');
  },
);

test('CHROMIUM_PATH comes first and must exist', () => {
  expect(found({ chromium: 0 }, { CHROMIUM_PATH: process.execPath })).toBe(process.execPath);
  expect(found({ chromium: 0 }, { CHROMIUM_PATH: '/no/such' })).toBe(
    'CHROMIUM_PATH names /no/such, which does not exist',
  );
});
