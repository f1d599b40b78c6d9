/** A temporary project with the real scripts of src/setup and .ci, whose tools are small fakes. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { TOP_LEVEL_INPUTS } from '#setup/build-id.mjs';
import { root } from '#setup/dependencies.mjs';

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
 * Logs its call and writes what the real tool would. The tool named by FAIL fails, and the one named by KILL is killed.
 * The tool named by HANG reports a failure and never ends. It starts a process in a group of its own that ignores
 * signals, like a stuck browser.
 */
const FAKE_TOOL = `
const fs = require('node:fs');
const [name, args] = [require('node:path').basename(__filename, '.cjs'), process.argv.slice(2).join(' ')];
const fails = process.env.FAIL === name;
fs.appendFileSync('calls', name + ' ' + args + '\\n');
if (process.env.LAB_CASES === 'all') fs.appendFileSync('all-cases', name + '\\n');
if (process.env.NODE_ENV) throw new Error('inherited NODE_ENV');
if (process.env.KILL === name) process.kill(process.pid, 'SIGKILL');
if (process.env.HANG === name) {
  import('../../src/setup/failures.mjs').then(({ reportFailure }) => reportFailure('a test', [{ message: 'its error' }]));
  const stuck = "for (const s of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(s, () => {});" +
    "require('fs').appendFileSync('pids', process.ppid + ' ' + process.pid + ' '); setTimeout(() => {}, 60000)";
  require('node:child_process').spawn(process.execPath, ['-e', stuck], { detached: true, stdio: 'ignore' });
} else if (name === 'vite' && args.includes('--ssr')) {
  fs.mkdirSync('lib', { recursive: true });
} else if (name === 'vite' && args.startsWith('build')) {
  fs.rmSync('dist', { recursive: true, force: true });
  fs.mkdirSync('dist');
  fs.writeFileSync(process.env.LAB_DEFER_TEMPLATE ? 'dist/web-page-deferred.json' : 'dist/web-page.txt', '');
  const id = require('../../src/setup/build-id.mjs').buildId();
  if (!fails) require('../../src/setup/site-stamp.mjs').stampSite(id).writeBundle({});
  const size = (screen) => ({ kilobytes: screen === process.env.LARGE ? Number(process.env.KB) : 100, translations: {} });
  const report = Object.fromEntries(['run', 'drawers'].map((screen) => [screen, size(screen)]));
  fs.writeFileSync('dist/load-sizes.json', JSON.stringify(report));
} else if (name === 'vitest') {
  const assertionResults = ['passed', 'passed', 'skipped'].map((status) => ({ status, duration: 100, tags: args.includes('=slow') ? ['slow'] : [] }));
  fs.writeFileSync(args.split(/--outputFile.json=| --shard/)[1], JSON.stringify({ testResults: [{ name: 'a', assertionResults }] }));
} else if (name === 'playwright') {
  const stats = { expected: 5, unexpected: 0, flaky: 0, skipped: 0 };
  const suites = [{ file: 'slow.spec.ts', specs: [{ tests: [{ results: [{ duration: 2500 }] }] }] }];
  fs.writeFileSync(process.env.PLAYWRIGHT_JSON_OUTPUT_FILE, JSON.stringify({ stats, suites }));
}
if (name !== 'vite' && name !== 'tsc') console.log('details from ' + name);
process.exitCode = fails ? 1 : 0;
`;

/** Stands in for the program that packs the templates, and runs any other program as usual. */
const FAKE_PACKER = `
import { appendFileSync, renameSync } from 'node:fs';
if (process.argv[2] === 'src/tools/web-page/main.ts') {
  renameSync('dist/web-page-deferred.json', 'dist/web-page.txt');
  appendFileSync('packed', 'templates');
} else await import('./run-program.mjs');
`;

export function createProject(): string {
  const folder = mkdtempSync(join(tmpdir(), 'lab-runner-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: 0o755 });
  };
  for (const path of ['src/setup', 'package.json', '.ci'])
    cpSync(join(root, path), join(folder, path), { recursive: true });
  for (const path of [...TOP_LEVEL_INPUTS, 'public/icon', 'docs/README.md']) write(path, '');
  for (const path of ['package-lock.json', 'node_modules/.package-lock.json']) write(path, '{"packages":{}}');
  cpSync(join(root, 'src/setup/run.mjs'), join(folder, 'src/setup/run-program.mjs'));
  write('src/setup/run.mjs', FAKE_PACKER);
  write('src/protocols/index.ts', '');
  write('e2e/quick.spec.ts', '@smoke');
  write('e2e/slow.spec.ts', '');
  // With these programs and a Chinese font, .ci/run installs nothing.
  for (const name of ['go', 'python3', 'firefox', 'WebKitWebDriver', 'Xvfb', 'rsvg-convert']) write(`bin/${name}`, '');
  write('bin/fc-list', '#!/bin/sh\necho Noto Sans CJK SC');
  for (const [name, packageName] of Object.entries(TOOLS)) {
    write(`node_modules/${packageName}/package.json`, JSON.stringify({ bin: `${name}.cjs` }));
    write(`node_modules/${packageName}/${name}.cjs`, FAKE_TOOL);
  }
  return folder;
}

interface Started {
  readonly pid: number;
  readonly ended: Promise<{ code: number; output: string; errors: string; lastLine: string | undefined }>;
  /** Returns the output so far. */
  readonly printed: () => string;
  /** Returns a file of the project, or an empty string if it is missing. */
  readonly read: (name: string) => string;
}

export function start(command: string, env: NodeJS.ProcessEnv = {}, folder: string = createProject()): Started {
  const [program = '', ...args] = command.split(' ');
  const child = spawn(program, args, {
    cwd: folder,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      PATH: [join(folder, 'bin'), process.env['PATH']].join(delimiter),
      HOME: folder,
      CHROMIUM_PATH: process.execPath,
      npm_config_update_notifier: 'false',
      ...env,
    },
  });
  let [output, errors] = ['', ''];
  child.stderr.on('data', (text) => (errors += text));
  child.stdout.on('data', (text) => (output += text));
  const ended = once(child, 'close').then(([code]) => ({
    code,
    output,
    errors,
    lastLine: output.trimEnd().split('\n').at(-1),
  }));
  const read = (name: string) => (existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8') : '');
  return { pid: child.pid!, ended, printed: () => output, read };
}
