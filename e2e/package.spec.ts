// Tests the package as users get it. It is packed once and installed offline in an empty folder.
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, test } from '@playwright/test';
import { TOP_LEVEL_INPUTS } from '#setup/build-id.mjs';
import { root } from '#setup/dependencies.mjs';
import { sample } from '#testing/vitest/sample.ts';
import { skipUnlessSampled } from './sampled.ts';

// The tests run in order, because they share the installation.
test.describe.configure({ mode: 'default' });

const folder = mkdtempSync(join(tmpdir(), 'consensus lab '));
const project = join(folder, 'my project');
const servers: ChildProcess[] = [];
/** Playwright sets FORCE_COLOR, and Node prints a warning if NO_COLOR is set too. */
const env = { ...process.env, FORCE_COLOR: undefined };

interface Ended {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

function ended(program: string, words: readonly string[], cwd: string): Promise<Ended> {
  return new Promise((resolve) => {
    const child = execFile(program, words, { cwd, env, maxBuffer: 1e8 }, (_error, out, err) =>
      resolve({ code: child.exitCode ?? -1, out, err }),
    );
  });
}

/** Runs npm offline, which works because the package has no dependencies. */
async function npm(cwd: string, ...words: string[]): Promise<string> {
  const settings = ['--offline', '--no-audit', '--no-fund', `--cache=${join(folder, 'cache')}`];
  const { code, out, err } = await ended('npm', [...words, ...settings], cwd);
  expect(code, err).toBe(0);
  return out;
}

const installed = (name = project) => join(name, 'node_modules/.bin/consensus-lab');
const lab = (...words: string[]) => ended(installed(), words, project);

/** Starts the server and returns the address that it prints. */
async function started(...words: string[]): Promise<string> {
  const server = spawn(installed(), words, { cwd: project, stdio: ['ignore', 'pipe', 'inherit'] });
  servers.push(server);
  for await (const line of createInterface(server.stdout)) return line;
  throw new Error('it ended without an address');
}

function status(url: string, path: string, headers: Record<string, string> = {}, method = 'GET'): Promise<number> {
  const { hostname, port } = new URL(url);
  return new Promise((resolve, reject) => {
    request({ hostname, port, path, headers, method }, (response) => {
      response.resume();
      resolve(response.statusCode!);
    })
      .on('error', reject)
      .end();
  });
}

test.beforeAll(async () => {
  mkdirSync(project);
  // The site and the programs are built already.
  await npm(root, 'pack', '--ignore-scripts', `--pack-destination=${folder}`);
  const packed = readdirSync(folder).find((name) => name.endsWith('.tgz'))!;
  await npm(project, 'install', join(folder, packed));
});

test.afterAll(() => {
  for (const server of servers) server.kill();
  rmSync(folder, { recursive: true, force: true });
});

test('the package contains only the built code, the manual, the licences and the sources that the README names', () => {
  const inside = join(project, 'node_modules/consensus-lab');
  expect(readdirSync(inside).toSorted()).toEqual([
    'CONTRIBUTING.md',
    'LICENSE',
    'README.md',
    'dist',
    'docs',
    'lib',
    'package.json',
    'src',
  ]);
  const sources = readdirSync(join(inside, 'src'), { recursive: true, encoding: 'utf8' });
  expect(sources.filter((path) => /\.test\.|testdata/.test(path) || !/^(kernel|protocols)/.test(path))).toEqual([]);
  expect(readdirSync(join(project, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['consensus-lab']);
  expect(readFileSync(join(inside, 'dist/licenses.md'), 'utf8')).toMatch(
    /## @fontsource-variable\/inter - [^]*## react - /,
  );
});

test('the links and the picture of the README resolve in the installed package', () => {
  const inside = join(project, 'node_modules/consensus-lab');
  const files = [...readFileSync(join(inside, 'README.md'), 'utf8').matchAll(/(?:\]\(|src=")(?!https?:|#)([^)#"]+)/g)];
  expect(files.length).toBeGreaterThan(10);
  expect(files.map(([, file]) => file!).filter((file) => !existsSync(join(inside, file)))).toEqual([]);
});

test('the installed command says which Node it needs', async () => {
  const oldNode = "data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '20.20.2' })";
  const { code, err } = await ended(process.execPath, ['--import', oldNode, installed(), '--version'], project);
  expect(err).toContain('needs Node >=26, but this is Node 20.20.2');
  expect(code).toBe(2);
});

test('the installed commands give the same results as those of a checkout', async () => {
  const words = ['run', 'raft', '--seed', '3', '--until', '2s', '--json'];
  const [ours, theirs] = [
    await ended(process.execPath, ['src/setup/run.mjs', 'src/cli/main.ts', ...words], root),
    await ended('npx', ['--no', 'consensus-lab', ...words], project),
  ];
  expect(theirs).toEqual(ours);
  expect(JSON.parse(theirs.out)).toMatchObject({ protocol: 'raft', events: expect.any(Number) });
  writeFileSync(join(project, 'plan.txt'), '1s heal\n2s crash n9\n');
  expect(await lab('run', 'raft', '--plan', 'plan.txt')).toMatchObject({ code: 2, out: '' });
});

test('a sweep of the store gives the same results in the package’s threads as in one thread', async () => {
  skipUnlessSampled();
  const words = ['store', '--users', '5', '--for', '1s', '--sweep', 'shards=1,2', '--json', '--workers'];
  const threaded = await lab(...words, '2');
  expect(threaded).toEqual({ ...(await lab(...words, '1')), code: 0, err: '' });
});

test('the library’s examples run and type-check against the package', async () => {
  const page = readFileSync(join(root, 'docs/library.md'), 'utf8');
  const examples = [...page.matchAll(/```ts\n([^]*?)```/g)].map(([, code]) => code!);
  expect(examples.length).toBeGreaterThan(4);
  for (const [at, code] of examples.entries()) {
    writeFileSync(join(project, `example-${at}.mjs`), code);
    writeFileSync(join(project, `example-${at}.mts`), code);
  }
  for (const [at, code] of sample('library examples', [...examples.entries()], {
    oneIn: 3,
    name: ([, text]) => text,
  })) {
    expect(await ended(process.execPath, [`example-${at}.mjs`], project), code).toEqual({ code: 0, out: '', err: '' });
  }
  writeFileSync(join(project, 'wrong.mts'), "import { run } from 'consensus-lab';\nrun('raft', { server: 3 });\n");
  const files = [...examples.map((_, at) => `example-${at}.mts`), 'wrong.mts'];
  const settings = [
    '--noEmit',
    '--pretty',
    'false',
    '--strict',
    '--module',
    'nodenext',
    '--target',
    'es2023',
    '--types',
    'node',
  ];
  const types = ['--typeRoots', join(root, 'node_modules/@types')];
  const compiler = join(root, 'node_modules/typescript/bin/tsc');
  const { out } = await ended(process.execPath, [compiler, ...settings, ...types, ...files], project);
  expect(out.trim().split('\n')).toEqual([expect.stringMatching(/^wrong\.mts\(2,15\): error TS2\d+: .*'server'/)]);
});

test('the installed fuzz and explore commands can use worker threads', async () => {
  const fuzzed = await lab('fuzz', 'paxos', '--seeds', '4', '--workers', '2', '--json');
  expect([fuzzed.code, fuzzed.err, JSON.parse(fuzzed.out).runs]).toEqual([0, '', 4]);
  const explored = await lab('explore', '2pc', '--json');
  expect([explored.code, explored.err, JSON.parse(explored.out).complete]).toEqual([0, '', true]);
});

/** The lines of a recipe for many machines that a shell runs: first a shard's, and then the merge's if it has one. */
function commandsOf(heading: string): readonly string[] {
  const section = readFileSync(join(root, 'docs/random-tests.md'), 'utf8').split(`### ${heading}`)[1]!;
  const [, language, code] = /```(\w+)\n([^]*?)```/.exec(section)!;
  if (language === 'sh') return [code!];
  const scalars = code!.matchAll(/run: (.* fuzz .*)|>-\n(( +).*\n(?:\3.*\n)*)/g);
  return Array.from(scalars, ([, line, folded]) => line ?? folded!.replaceAll(/\s+/g, ' '));
}

/** Runs a recipe's command as the first and only shard, with `job` instead of its protocol and duration. */
function runRecipe(command: string, cwd: string, job = ''): Promise<Ended> {
  const script = command
    .replaceAll('${{ matrix.shard }}', '1')
    .replaceAll('/results/', './')
    .replace(/raft --minutes \d+/, job)
    .replace(/(?<=--shard \S+\/)\d+/, '1');
  const scheduler = ['SLURM_CPUS_PER_TASK=1', 'SLURM_ARRAY_TASK_ID=1', 'JOB_COMPLETION_INDEX=0'];
  const offline = ['npm_config_offline=true', `npm_config_cache=${join(folder, 'cache')}`];
  return ended('env', [...scheduler, ...offline, 'sh', '-c', script], cwd);
}

for (const heading of ['A CI matrix', 'A Slurm array', 'A Kubernetes indexed job']) {
  const [shard, merge] = [commandsOf(heading)[0]!, commandsOf('A CI matrix')[1]!];

  test(`the recipe “${heading}” writes a report, and leaves a violation to the merge`, async () => {
    expect(await runRecipe(shard, project, 'paxos --seeds 1')).toMatchObject({ code: 0 });
    expect(readFileSync(join(project, 'shard-1.json'), 'utf8')).toMatch(/"runs": ?1,/);
    const broken = 'paxos --off record-promise --seeds 12 --no-shrink';
    expect(await runRecipe(shard, project, broken)).toMatchObject({ code: 0 });
    expect(await runRecipe(merge, project)).toMatchObject({ code: 1, out: expect.stringContaining('is violated') });
  });

  test(`the recipe “${heading}” fails if it tests nothing`, async () => {
    const withoutPackage = mkdtempSync(join(folder, 'empty'));
    expect(await runRecipe(shard, withoutPackage, 'paxos --seeds 1')).toMatchObject({ code: 1 });
    expect(await runRecipe(shard, project, 'paxos --seeds 0')).toMatchObject({ code: 1 });
  });
}

test('the installed package writes, type-checks and tests a user’s protocol', async () => {
  skipUnlessSampled();
  expect(await lab('new', 'mine.mts', '--from', 'primary-backup')).toMatchObject({ code: 0, err: '' });
  const compiler = join(root, 'node_modules/typescript/bin/tsc');
  const settings = ['--noEmit', '--strict', '--module', 'nodenext', '--target', 'es2023'];
  expect(await ended(process.execPath, [compiler, ...settings, 'mine.mts'], project)).toMatchObject({
    code: 0,
    out: '',
  });
  const verified = await lab('verify', 'mine.mts', '--json');
  expect([verified.code, verified.err, JSON.parse(verified.out).failed]).toEqual([0, '', 0]);
  const fuzzed = await lab('fuzz', 'mine.mts', '--seeds', '4', '--workers', '2', '--json');
  expect([fuzzed.code, fuzzed.err, JSON.parse(fuzzed.out).runs]).toEqual([0, '', 4]);
  const explored = await lab('explore', 'mine.mts', '--states', '300', '--workers', '2', '--json');
  expect([explored.code, explored.err, JSON.parse(explored.out).end]).toEqual([4, '', 'states']);
});

test('the library imports none of Node’s modules, so that it can be bundled for a browser', () => {
  const files = new Set([join(project, 'node_modules/consensus-lab/lib/library/index.js')]);
  const others: string[] = [];
  for (const file of files)
    for (const [, path] of readFileSync(file, 'utf8').matchAll(
      /(?:^(?:import|export) (?:.* from )?|\bimport\()"([^"]+)"/gm,
    )) {
      if (/^\..*\.js$/.test(path!)) files.add(join(file, '..', path!));
      else others.push(path!);
    }
  expect(files.size).toBeGreaterThan(10);
  expect(others.filter((path) => path.startsWith('node:'))).toEqual([]);
});

test('the installed command serves a working page', async ({ page }) => {
  const address = await started();
  expect(address).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/$/);
  await page.goto(address);
  await expect(page.locator('[data-host]').first()).toHaveAttribute('data-host', 'workers');
});

test('the library also runs in a browser', async ({ page }) => {
  const address = await started();
  const inside = join(project, 'node_modules/consensus-lab');
  await page.route('**/lib/**', (route) =>
    route.fulfill({ path: join(inside, new URL(route.request().url()).pathname) }),
  );
  await page.goto(address);
  const code = `import('${address}lib/library/index.js').then(({ run }) => run('raft', { until: 1000 }).reason)`;
  expect(await page.evaluate(code)).toBe('passed');
});

test('the server serves only its own files, and only to this machine', async () => {
  const address = await started('--port', '0');
  expect(await status(address, '/')).toBe(200);
  expect(await status(address, '/favicon.svg?a=b')).toBe(200);
  expect(await status(address, '/', { host: 'localhost:80' })).toBe(200);
  expect(await status(address, '/', { host: 'lab.example' })).toBe(403);
  expect(await status(address, '/', {}, 'POST')).toBe(405);
  for (const path of ['/../package.json', '/%2e%2e/package.json', '/assets', '//', '/assets/../../package.json'])
    expect(await status(address, path), path).toBe(404);
});

test('a port that is in use is reported', async () => {
  const { port } = new URL(await started('serve'));
  const { code, out, err } = await lab('--port', port);
  expect([code, out]).toEqual([2, '']);
  expect(err).toContain(`port ${port} is already in use`);
  expect(new URL(await started('serve')).port).not.toBe(port);
});

test('the package can be installed from a Git repository', async () => {
  skipUnlessSampled();
  test.slow(); // npm installs twice: in a clone, and then from it.
  // Include the build output so that `prepare` finds it up to date. The build tools would need a registry.
  const repository = join(folder, 'repository');
  for (const name of ['src', 'public', 'docs', 'dist', 'lib', ...TOP_LEVEL_INPUTS])
    cpSync(join(root, name), join(repository, name), {
      recursive: true,
      filter: (path) => !/testdata|\.test\.tsx?$/.test(path),
    });
  const { devDependencies: _, ...description } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  writeFileSync(join(repository, 'package.json'), JSON.stringify(description));
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.com'];
  for (const words of [
    ['init', '-q'],
    ['add', '.'],
    [...author, 'commit', '-qm', 'all'],
  ])
    expect(await ended('git', words, repository)).toMatchObject({ code: 0 });
  const other = join(folder, 'other project');
  mkdirSync(other);
  await npm(other, 'install', '--allow-git=root', `git+file://${repository}`);
  expect(await ended(installed(other), ['schemes'], other)).toMatchObject({ code: 0, err: '' });
});
