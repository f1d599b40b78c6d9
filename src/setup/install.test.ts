/**
 * Tests the installation of dependencies and system packages, with a fake npm and a fake apt-get.
 * @module-tag slow
 */
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, renameSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createProject, start } from '#testing/command-line/fake-project.ts';
import { sample } from '#testing/vitest/sample.ts';
import { root } from './dependencies.mjs';

const FAKE_NPM = '#!/bin/sh\necho npm "$@" >>calls; rm -rf node_modules; cp -R registry node_modules';
const INSTALL = 'node src/setup/install.mjs';

function createFreshClone(): string {
  const folder = createProject();
  writeFileSync(join(folder, 'package-lock.json'), '{"packages":{"node_modules/vite":{}}}');
  cpSync(join(folder, 'package-lock.json'), join(folder, 'node_modules/.package-lock.json'));
  renameSync(join(folder, 'node_modules'), join(folder, 'registry'));
  writeFileSync(join(folder, 'bin/npm'), FAKE_NPM, { mode: 0o755 });
  return folder;
}

describe.skipIf(process.platform === 'win32')('dependencies (skipped on Windows)', () => {
  const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

  const names = sample('scripts', Object.keys(scripts), {
    oneIn: 5,
    always: (name) => ['start', 'test'].includes(name),
  });

  test.each(names)('the script %s refuses a wrong Node, and otherwise installs first', async (name) => {
    const folder = createFreshClone();
    writeFileSync(join(folder, 'script'), `${scripts[name]} ${name === 'pictures' ? 'keep' : ''}`);
    writeFileSync(join(folder, 'old.cjs'), "Object.defineProperty(process.versions, 'node', { value: '22.11.0' })");
    const { ended, read } = start('sh script', { NODE_OPTIONS: '--require ./old.cjs' }, folder);
    const { code, output, errors } = await ended;
    expect(code).not.toBe(0);
    expect(output + errors).toContain('but this is Node 22.11.0');
    expect(read('calls')).toBe('');
    await start('sh script', {}, folder).ended;
    expect(read('calls')).toMatch(/^npm ci .*--include=dev --include=optional/);
  });

  test.each([
    ['a deleted package', 'vite', (path: string) => rmSync(path, { recursive: true })],
    ['a deleted file', 'vite/vite.cjs', (path: string) => rmSync(path)],
    ['a truncated file', 'vite/vite.cjs', (path: string) => truncateSync(path, 10)],
  ])('%s causes one reinstallation', async (_case, path, damage) => {
    const folder = createFreshClone();
    await start(INSTALL, {}, folder).ended;
    damage(join(folder, 'node_modules', path));
    expect(await start(INSTALL, {}, folder).ended).toMatchObject({ code: 0, errors: expect.stringContaining(path) });
    expect(await start(INSTALL, {}, folder).ended).toMatchObject({ code: 0, errors: '' });
  });

  test('a package that npm silently leaves out is reported', async () => {
    const folder = createFreshClone();
    rmSync(join(folder, 'registry/vite'), { recursive: true });
    const { code, errors } = await start(INSTALL, {}, folder).ended;
    expect([code, errors]).toEqual([1, expect.stringContaining('npm ci failed (node_modules/vite is missing)')]);
  });
});

/** The programs of a machine without Firefox. Variables set the user, the offered package and what fails. */
const FAKE_SYSTEM = {
  id: 'echo ${USER_ID:-0}',
  sudo: '[ "$FAIL" != sudo ] && echo sudo >>calls && shift && "$@"',
  'apt-cache': '[ "$2" = "$OFFERED" ] && echo Candidate: 1.0',
  'apt-get': `case "$*" in *' install '*)
    [ "$FAIL" = apt-get ] && echo E: disk full >&2 && exit 100
    cp bin/go bin/firefox
  esac`,
};

test.skipIf(process.platform === 'win32').each([
  [{ OFFERED: 'firefox-esr' }, 0, false, 'Installing firefox-esr\n'],
  [{ OFFERED: 'firefox', USER_ID: '1001' }, 0, true, 'Installing firefox\n'],
  [{ FAIL: 'sudo', USER_ID: '1001' }, 0, false, 'will be skipped: firefox\n'],
  [{ FAIL: 'apt-get' }, 1, false, 'E: disk full\nFAIL  could not install firefox\n'],
])('with %j, installing system packages exits with %i (skipped on Windows)', async (env, code, usesSudo, text) => {
  const folder = createProject();
  const bin = join(folder, 'bin');
  rmSync(join(bin, 'firefox'));
  for (const [name, script] of Object.entries(FAKE_SYSTEM))
    writeFileSync(join(bin, name), `#!/bin/sh\n${script}`, { mode: 0o755 });
  for (const name of ['bash', 'cp', 'env'])
    symlinkSync(execFileSync('sh', ['-c', `command -v ${name}`], { encoding: 'utf8' }).trim(), join(bin, name));
  const { ended, read } = start('.ci/install-packages', { ...env, PATH: bin }, folder);
  expect(await ended).toMatchObject({ code, output: expect.stringContaining(text) });
  expect(read('calls').includes('sudo')).toBe(usesSudo);
});
