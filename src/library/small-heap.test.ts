/**
 * Fills real heaps in child processes. If the guard is late, V8 aborts them.
 * @module-tag slow
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';

const MESSAGE = 'this input needs more memory than Node allows';
const SMALL_HEAP = '--max-old-space-size=48';

const folder = mkdtempSync(join(tmpdir(), 'small-heap-'));
afterAll(() => rmSync(folder, { recursive: true }));

function writeFile(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

function importOf(path: string): string {
  return `await import(${JSON.stringify(pathToFileURL(resolve('src', path)))})`;
}

function runNode(parameters: readonly string[], options = '') {
  const env = { ...process.env, NODE_OPTIONS: options };
  const { status, stdout, stderr } = spawnSync(process.execPath, parameters, {
    encoding: 'utf8',
    env,
    timeout: 60_000,
    killSignal: 'SIGKILL',
  });
  return { status, output: (stdout + stderr).trim() };
}

const FILL_AND_REPORT = `
  const { requireMemory } = ${importOf('library/memory.ts')};
  const { runInNewContext } = await import('node:vm');
  try {
    // The pause keeps the growth between two measurements as small as in real work.
    const pause = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 0.02);
    for (const kept = []; ; pause(), requireMemory(0)) kept.push(Array(1000).fill(0));
  } catch (error) {
    console.log(error.name, runInNewContext('typeof gc'));
  }`;

test.each([
  [[SMALL_HEAP], '', 'undefined'],
  [[], SMALL_HEAP, 'undefined'],
  [['--max_old_space_size=48', '--max-semi-space-size=128'], '--max-old-space-size=4000', 'undefined'],
  [[SMALL_HEAP, '--expose-gc'], '', 'function'],
])('with the flags %j and NODE_OPTIONS=%j, work stops in time, and the type of gc stays %s', (flags, options, type) => {
  const result = runNode([...flags, writeFile('fill.mjs', FILL_AND_REPORT)], options);
  expect(result).toEqual({ status: 0, output: `BadInput ${type}` });
});

test.each([
  ['is stopped by the guard', 'guardBytes(100e6);'],
  ['fills its heap without asking the guard', 'const kept = []; setInterval(() => kept.push(Array(1e5).fill(0)));'],
])('a worker that %s says that it needs more memory', (_, work) => {
  const worker = writeFile('worker.mjs', `const { guardBytes } = ${importOf('base/memory-guard.ts')}; ${work}`);
  const main = `
    const { workerThread } = ${importOf('library/thread.ts')};
    const worker = workerThread(${JSON.stringify(relative('src', worker))});
    worker.onerror = ({ message }) => console.log(message);`;
  const result = runNode([SMALL_HEAP, writeFile('main.mjs', main)]);
  expect(result).toEqual({ status: 0, output: expect.stringContaining(MESSAGE) });
});

const runLab = (...parameters: readonly string[]) =>
  runNode([SMALL_HEAP, 'src/setup/run.mjs', 'src/cli/main.ts', ...parameters]);

test('check refuses a history that fits while it is parsed, but not afterwards', () => {
  const events = Array.from({ length: 2 * 60_000 }, (_, index) => {
    return `{:process 0 :type :${index % 2 === 0 ? 'invoke' : 'ok'} :f :write :value ${index >> 1}}`;
  });
  const result = runLab('check', writeFile('history.edn', events.join('\n')));
  expect(result).toEqual({ status: 2, output: expect.stringContaining(MESSAGE) });
});

test('explore --liveness stops before its graph fills the heap', () => {
  const result = runLab('explore', 'raft', '--liveness', '--crashes', '1', '--drops', '1', '--states', '1000000');
  expect(result).toEqual({ status: 2, output: expect.stringContaining(MESSAGE) });
});
