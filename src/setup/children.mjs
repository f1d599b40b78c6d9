// Starts the child processes of the scripts in this folder. SIGINT, SIGTERM or SIGHUP ends the script together with
// everything that it started, and so does the end of the npm process that runs the script.
import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { createInterface } from 'node:readline';
import { root } from './dependencies.mjs';
import { heapFlags } from './memory.mjs';
import { endProcessTrees, findProcess, isRunning } from './process-tree.mjs';

/** @type {NodeJS.Signals[]} */
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];
const NPM_POLL_MS = 200;

/**
 * @typedef {object} Options
 * @property {string} [name] What to call the script if it is killed.
 * @property {NodeJS.ProcessEnv} [env] Added to the environment of this process.
 * @property {boolean} [capture] Collects the output instead of printing it.
 * @property {(line: string) => void} [onLine] Receives each line of the captured stdout as it arrives.
 */
/** @typedef {{ ok: boolean, stdout: string, stderr: string }} Result */

/** @type {Set<number>} */
const running = new Set();
let watching = false;
let stopping = false;

/**
 * Runs a script with this Node. After a signal the promise never settles, so the caller cannot start its next step.
 * @param {string[]} args
 * @param {Options} [options]
 * @returns {Promise<Result>}
 */
export function runNode(args, { name = args.join(' '), env = {}, capture = false, onLine } = {}) {
  watchForStop();
  return new Promise((resolve, reject) => {
    if (stopping) return;
    const output = capture ? 'pipe' : 'inherit';
    const child = spawn(process.execPath, [...heapFlags(), ...args], {
      cwd: root,
      stdio: ['ignore', output, output],
      // Each tool chooses its own NODE_ENV. An inherited value would select the wrong build of React.
      env: { ...process.env, NODE_ENV: undefined, ...env },
      // Keeps Ctrl-C from ending the child before `stop` has found the child's own children.
      detached: capture && process.platform !== 'win32',
    });
    child.on('error', reject);
    const { pid } = child;
    if (pid === undefined) return;
    running.add(pid);
    let [stdout, stderr] = ['', ''];
    child.stdout?.setEncoding('utf8').on('data', (text) => (stdout += text));
    child.stderr?.setEncoding('utf8').on('data', (text) => (stderr += text));
    if (onLine && child.stdout) createInterface(child.stdout).on('line', onLine);
    child.on('exit', () => running.delete(pid));
    child.on('close', (code, signal) => {
      if (stopping) return;
      // Ctrl-C reaches a child that shares the terminal, and needs no explanation.
      if (signal !== null && signal !== 'SIGINT') {
        const notice = `${name} was killed by ${signal}. ${explainSignal(signal)}\n`;
        if (capture) stderr += notice;
        else process.stderr.write(notice);
      }
      resolve({ ok: code === 0, stdout, stderr });
    });
  });
}

/** The system sends SIGKILL when it runs out of memory, and Node aborts when its heap is full. @param {NodeJS.Signals} signal */
function explainSignal(signal) {
  if (signal === 'SIGKILL' || signal === 'SIGABRT')
    return 'It probably ran out of memory. Make 2 GB available, and set LAB_MEMORY_MB=2048 to run one step at a time.';
  return SIGNALS.includes(signal) ? 'Another program probably stopped it.' : 'It probably crashed.';
}

function watchForStop() {
  if (watching) return;
  watching = true;
  for (const signal of SIGNALS) process.on(signal, () => void stop(signal));
  // The reader of the output has gone, as in `npm test | head`.
  process.stdout.on('error', () => void stop('SIGPIPE'));
  watchNpm();
}

/** npm does not forward SIGHUP, and the shell between npm and this script may not forward any signal. */
function watchNpm() {
  const parent = findProcess(process.ppid);
  if (parent === undefined) return;
  const throughShell = findProcess(parent.parent)?.name.startsWith('npm') === true;
  if (!throughShell && !parent.name.startsWith('npm')) return;
  setInterval(() => {
    if (!isRunning(parent.pid) || (throughShell && !isRunning(parent.parent))) void stop('SIGHUP');
  }, NPM_POLL_MS).unref();
}

/** @param {NodeJS.Signals} signal */
async function stop(signal) {
  if (stopping) return;
  stopping = true;
  await endProcessTrees([...running]);
  process.exit(128 + constants.signals[signal]);
}
