/**
 * Runs the real scripts, through npm and .ci/run, in a temporary project whose tools are small fakes.
 * @module-tag slow
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { root } from './dependencies.mjs';
import { findProcess } from './process-tree.mjs';

const WAIT = { timeout: 20_000, interval: 20 };

const TOOLS = {
  knip: 'knip',
  oxlint: 'oxlint',
  oxfmt: 'oxfmt',
  playwright: '@playwright/test',
  tsc: 'typescript',
  vite: 'vite',
  vitest: 'vitest',
};

/**
 * Logs its call and writes what the real tool would. The tool named by FAIL fails. The tool named by HANG never ends,
 * and starts a process in a group of its own that ignores signals, like a stuck browser.
 */
const FAKE_TOOL = `
const fs = require('node:fs');
const [name, args] = [require('node:path').basename(__filename, '.cjs'), process.argv.slice(2).join(' ')];
const fails = process.env.FAIL === name;
fs.appendFileSync('calls', name + ' ' + args + '\\n');
if (process.env.HANG === name) {
  const stuck = "for (const s of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(s, () => {});" +
    "require('fs').appendFileSync('pids', process.ppid + ' ' + process.pid + ' '); setTimeout(() => {}, 60000)";
  require('node:child_process').spawn(process.execPath, ['-e', stuck], { detached: true, stdio: 'ignore' });
} else if (name === 'vite') {
  for (const folder of ['dist/assets', 'lib']) fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync('dist/index.html', '');
  const size = (screen) => ({ kilobytes: screen === process.env.LARGE ? Number(process.env.KB) : 100, translations: {} });
  const report = Object.fromEntries(['intro', 'run', 'drawers'].map((screen) => [screen, size(screen)]));
  fs.writeFileSync('dist/load-sizes.json', JSON.stringify(report));
} else if (name === 'vitest') {
  const assertionResults = ['passed', 'passed', 'skipped'].map((status) => ({ status, tags: args.includes('=slow') ? ['slow'] : [] }));
  fs.writeFileSync(args.split('--outputFile.json=')[1], JSON.stringify({ testResults: [{ name: 'a', assertionResults }] }));
} else if (name === 'playwright') {
  const stats = { expected: 5, unexpected: 0, flaky: 0, skipped: 0 };
  fs.writeFileSync(process.env.PLAYWRIGHT_JSON_OUTPUT_FILE, JSON.stringify({ stats }));
}
if (name !== 'vite' && name !== 'tsc') console.log('details from ' + name);
process.exitCode = fails ? 1 : 0;
`;

function createProject(): string {
  const folder = mkdtempSync(join(tmpdir(), 'lab-runner-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: 0o755 });
  };
  for (const path of ['src/setup', 'package.json', '.ci'])
    cpSync(join(root, path), join(folder, path), { recursive: true });
  for (const path of ['package-lock.json', 'node_modules/.package-lock.json']) write(path, '{"packages":{}}');
  write('src/protocols/index.ts', '');
  // With Go and a Chinese font, .ci/run installs nothing.
  write('bin/fc-list', '#!/bin/sh\necho Noto Sans CJK SC');
  for (const path of ['vite.config.ts', 'index.html', 'public/icon', 'docs/README.md', 'bin/go']) write(path, '');
  for (const [name, packageName] of Object.entries(TOOLS)) {
    write(`node_modules/${packageName}/package.json`, JSON.stringify({ bin: `${name}.cjs` }));
    write(`node_modules/${packageName}/${name}.cjs`, FAKE_TOOL);
  }
  return folder;
}

function start(command: string, env: NodeJS.ProcessEnv = {}) {
  const folder = createProject();
  const [program = '', ...args] = command.split(' ');
  const child = spawn(program, args, {
    cwd: folder,
    detached: true,
    stdio: ['ignore', 'pipe', 'ignore'],
    env: {
      PATH: [join(folder, 'bin'), process.env['PATH']].join(delimiter),
      HOME: folder,
      CHROMIUM_PATH: process.execPath,
      npm_config_update_notifier: 'false',
      ...env,
    },
  });
  let output = '';
  child.stdout.on('data', (text) => (output += text));
  const ended = once(child, 'close').then(([code]) => ({
    code,
    output,
    lastLine: output.trimEnd().split('\n').at(-1),
  }));
  const read = (name: string) => (existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8') : '');
  return { pid: child.pid!, ended, read };
}

describe.skipIf(process.platform === 'win32')('the test runner (skipped on Windows, which has no signals)', () => {
  test('.ci/run runs both tiers, builds once and ends with the sum', async () => {
    const { ended, read } = start('.ci/run');
    const { code, output, lastLine } = await ended;
    expect([code, lastLine]).toEqual([0, '16 passed, 0 failed, 3 skipped']);
    expect(output).toMatch(/^7 passed, 0 failed, 1 skipped$[^]*^9 passed, 0 failed, 2 skipped$/m);
    expect(output).not.toContain('details');
    expect(read('calls').match(/--tags-filter=\S+|--project=browser|--grep\S* @smoke|--ssr/g)).toEqual([
      '--ssr',
      '--tags-filter=!slow',
      '--grep @smoke',
      '--tags-filter=slow',
      '--project=browser',
      '--grep-invert @smoke',
    ]);
  });

  test('.ci/run prints the output of a failed stage and still runs the slow tier', async () => {
    const { code, output, lastLine } = await start('.ci/run', { FAIL: 'oxlint' }).ended;
    expect([code, lastLine]).toEqual([1, '16 passed, 1 failed, 3 skipped']);
    expect(output).toContain('details from oxlint');
    expect(output).toContain('FAILED: lint');
  });

  test('the slow tier builds if there is no build, and a failed build fails it', async () => {
    const { code, output, lastLine } = await start('npm run test:slow', { FAIL: 'vite' }).ended;
    expect([code, lastLine]).toEqual([1, '4 passed, 1 failed, 2 skipped']);
    expect(output).toContain('FAILED: build');
  });

  test.each([
    ['intro', '230', 0, 'introduction 230.0 of 230 KB'],
    ['intro', '230.1', 1, 'introduction 230.1 of 230 KB'],
    ['run', '450.1', 1, 'run screen 450.1 of 450 KB'],
  ])('a build whose %s screen has %s KB exits with %i', async (screen, kilobytes, expectedCode, text) => {
    const { code, output } = await start('npm run build', { LARGE: screen, KB: kilobytes }).ended;
    expect([code, output.includes('over the limit')]).toEqual([expectedCode, expectedCode === 1]);
    expect(output).toContain(text);
  });

  // A terminal sends Ctrl-C to the whole process group; `kill` sends its signal to one process.
  test.each([
    ['npm test', 'SIGTERM', 'process', 'vitest'],
    ['npm test', 'SIGHUP', 'process', 'vitest'],
    ['npm test', 'SIGINT', 'group', 'vitest'],
    ['npm run test:slow', 'SIGTERM', 'group', 'vitest'],
    ['npm run check', 'SIGTERM', 'process', 'vitest'],
    ['npm run build', 'SIGINT', 'group', 'tsc'],
    ['.ci/run', 'SIGTERM', 'process', 'vitest'],
    ['.ci/run', 'SIGHUP', 'process', 'vitest'],
    ['.ci/run', 'SIGINT', 'group', 'vitest'],
  ])('%s ends with all its descendants on %s to the %s', async (command, signal, target, hangingTool) => {
    const { pid, ended, read } = start(command, { HANG: hangingTool });
    await vi.waitFor(() => expect(read('pids')).not.toBe(''), WAIT);
    const pids = read('pids').trim().split(' ').map(Number);
    expect(pids.filter((other) => findProcess(other))).toHaveLength(2);
    process.kill(target === 'group' ? -pid : pid, signal);
    expect((await ended).code).not.toBe(0);
    await vi.waitFor(() => expect(pids.filter((other) => findProcess(other))).toEqual([]), WAIT);
    expect(read('calls').match(new RegExp(`^(${hangingTool}|playwright) `, 'gm'))).toHaveLength(1);
  });
});
