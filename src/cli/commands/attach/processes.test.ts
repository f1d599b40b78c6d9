/**
 * Runs the built command with real processes. Each test waits for what it expects, so none depends on their speed.
 * @module-tag slow
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { builtLab } from '#testing/maelstrom/build.ts';

const folder = mkdtempSync(join(tmpdir(), 'lab-attach-'));
const BUSY = { timeout: 60_000, interval: 20 };
vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

/** A program that starts a child which ignores stdin, logs both process ids, counts its starts on disk, and echoes. */
const PROGRAM = `
const fs = require('node:fs');
const child = require('node:child_process').spawn('sleep', ['600'], { stdio: 'ignore' });
fs.appendFileSync(process.env.LAB_DATA + '/starts', 'x');
console.error('started', fs.statSync(process.env.LAB_DATA + '/starts').size, process.pid, child.pid, process.env.LAB_DATA);
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  if (body.echo === 'die') throw new Error('as you wish');
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo } }));
});`;

let lab: string;
beforeAll(async () => {
  lab = await builtLab(folder);
  writeFileSync(join(folder, 'echo.cjs'), PROGRAM);
  writeFileSync(join(folder, 'plain.txt'), '');
});
afterAll(() => rmSync(folder, { recursive: true }));

function command(...args: readonly string[]) {
  // Without a current build, the command comes from the sources, and then resolves paths from INIT_CWD.
  const child = spawn(process.execPath, [lab, ...args], { cwd: folder, env: { ...process.env, INIT_CWD: folder } });
  const output = { text: '' };
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (piece) => (output.text += piece));
  const ended = once(child, 'close').then(([code]) => ({ code, text: output.text }));
  const type = (line: string) => child.stdin.write(`${line}\n`);
  const says = (text: string) => vi.waitFor(() => expect(output.text).toContain(text), BUSY);
  return { child, ended, type, says };
}

let logs = 0;

/** Attaches one program in the console. `life` returns its process ids and folder for a given start. */
async function attached(...flags: readonly string[]) {
  const name = `logs-${(logs += 1)}`;
  const run = command(
    'attach',
    '--console',
    '-w',
    'echo',
    '--nodes',
    '1',
    '--timeout',
    '100s',
    '--logs',
    name,
    ...flags,
    process.execPath,
    'echo.cjs',
  );
  await run.says('n0 ready');
  const life = (count: number) =>
    vi.waitFor(() => {
      const [, own, child, data] = new RegExp(`started ${count} (\\d+) (\\d+) (.*)`).exec(
        readFileSync(join(folder, name, 'n0.log'), 'utf8'),
      )!;
      return { pids: [own!, child!], data: data! };
    }, BUSY);
  return { ...run, life };
}

function stateOf(pid: string): 'running' | 'stopped' | 'gone' {
  try {
    const letter = /\) (\w)/.exec(readFileSync(`/proc/${pid}/stat`, 'utf8'))![1];
    if (letter === 'Z' || letter === 'X') return 'gone';
    return letter === 'T' ? 'stopped' : 'running';
  } catch {
    return 'gone';
  }
}

const become = (pids: readonly string[], state: ReturnType<typeof stateOf>) =>
  vi.waitFor(() => expect(pids.map(stateOf)).toEqual(pids.map(() => state)), BUSY);

describe.runIf(process.platform === 'linux')('processes, seen in /proc (skipped except on Linux)', () => {
  test('pause, resume, stop, crash and restart affect the process and its children, and files survive a crash', async () => {
    const { type, says, life, child, ended } = await attached('--save', 'run.lab.json');
    const { pids, data } = await life(1);
    for (const [line, state] of [
      ['pause n0', 'stopped'],
      ['resume n0', 'running'],
      ['stop', 'stopped'],
      ['go', 'running'],
      ['crash n0', 'gone'],
    ] as const) {
      type(line);
      await become(pids, state);
    }
    type('restart n0');
    const second = await life(2);
    type('request c1>n0 echo hello');
    await says('c1: ok "hello"');
    child.stdin.end();
    expect((await ended).code).toBe(0);
    await become(second.pids, 'gone');
    expect(existsSync(data)).toBe(false);
    expect(await command('replay', 'run.lab.json').ended).toMatchObject({
      code: 0,
      text: expect.stringContaining('1 ok'),
    });
    expect(readFileSync(join(folder, 'run.lab.json'), 'utf8')).toContain('"program": "node echo.cjs"');
    const again = command('attach', '--console', '--rerun', 'run.lab.json', process.execPath, 'echo.cjs');
    again.child.stdin.end();
    expect((await again.ended).text).toContain('The programs behaved the same up to event');
  });

  test.each(['SIGINT', 'SIGHUP', 'SIGKILL'] as const)(
    '%s of the lab leaves no processes or files, even if the programs were stopped',
    async (signal) => {
      const { type, life, child, ended } = await attached();
      const { pids, data } = await life(1);
      type('stop');
      await become(pids, 'stopped');
      child.kill(signal);
      await ended;
      await become(pids, 'gone');
      await vi.waitFor(() => expect(existsSync(data)).toBe(false), BUSY);
    },
  );

  test('a program can open its standard streams by name', async () => {
    const script = `while read -r line; do echo heard >/dev/stderr
      echo '{"dest":"c0","body":{"type":"init_ok","in_reply_to":1}}' >/dev/stdout; done </dev/stdin`;
    const { says, child, ended } = command(
      'attach',
      '--console',
      '-w',
      'echo',
      '--nodes',
      '1',
      '--log-stderr',
      'sh',
      '-c',
      script,
    );
    await says('n0 ready');
    await says('n0: heard');
    child.stdin.end();
    await ended;
  });

  test('a program that exits is reported as crashed with its last output, and its children are killed', async () => {
    const { type, says, life, child, ended } = await attached();
    const { pids } = await life(1);
    type('request c1>n0 echo die');
    await says('n0: Error: as you wish');
    await says('n0: It exited unexpectedly with code 1.');
    await says('crash n0');
    await become(pids, 'gone');
    child.stdin.end();
    await ended;
  });
});

test.each([
  [
    ['./missing'],
    'missing or the interpreter in its first line was not found; for a program in this folder, write ./missing',
  ],
  [
    ['--bin', 'python3 node.py'],
    "there is no program called 'python3 node.py'; to pass arguments, end the command line with: -- python3 node.py",
  ],
  [['./plain.txt'], 'plain.txt is not executable; use chmod +x, or put its interpreter first on the command line'],
  [
    [process.execPath, '-e', 'console.error("no such module"); process.exit(3)'],
    'n0 exited with code 3 before it replied to init; its last output was: no such module',
  ],
  [['--save', 'no/run.json', 'x'], '--save: no/run.json: no such directory'],
  [['--console', 'x'], '--console cannot be combined with --test'],
])('%j exits with 2 and a one-sentence message', async (args, sentence) => {
  expect(await command('attach', '--test', '--nodes', '1', '--runs', '9', ...args).ended).toEqual({
    code: 2,
    text: `consensus-lab attach: ${sentence}\n`,
  });
});
