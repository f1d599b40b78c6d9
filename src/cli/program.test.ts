/**
 * Runs the real program in a shell, with pipes, redirections and files that cannot grow.
 * @module-tag slow
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { LAB } from '#testing/command-line/lab-program.ts';

/** In the script, `lab` is the program. */
function inShell(script: string) {
  const cwd = mkdtempSync(join(tmpdir(), 'lab-shell-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const program = [process.execPath, ...LAB].map((word) => `'${word}'`).join(' ');
  const { status, stdout, stderr } = spawnSync(
    'bash',
    ['-o', 'pipefail', '-c', `lab() { ${program} "$@"; }; ${script}`],
    {
      cwd,
      encoding: 'utf8',
      env: { ...process.env, INIT_CWD: cwd },
    },
  );
  const files = Object.fromEntries(readdirSync(cwd).map((name) => [name, readFileSync(join(cwd, name), 'utf8')]));
  return { status, stdout, stderr, files };
}

/** A plan that makes a run's file larger than the limit of 4 KB that `ulimit -f 4` sets. */
const LONG_PLAN = `--plan "$(for i in $(seq 300); do printf '%s' "$i"'ms heal;'; done)" --events 1`;

describe.skipIf(process.platform !== 'linux')('the program (only on Linux)', { timeout: 120_000 }, () => {
  test('a closed stdout keeps the exit code of a violation', () => {
    const result = inShell('lab run raft --scenario figure-8 --off current-term-commit --json | true');
    expect(result).toMatchObject({ status: 1, stderr: '' });
  });

  test('a closed stderr keeps the exit code of a success', () => {
    const { status, files } = inShell('lab run raft --seed 1 --seed 2 --events 1 --json 2>&1 >out | true');
    expect([status, JSON.parse(files['out']!).protocol]).toEqual([0, 'raft']);
  });

  test('a full disk behind stdout is reported in one line', () => {
    expect(inShell('lab --version >/dev/full')).toMatchObject({
      status: 3,
      stderr: 'consensus-lab: could not write to stdout: no space left on the device\n',
    });
  });

  test('output of which only a part fits is reported too', () => {
    const { status, stderr } = inShell(`ulimit -f 4; TSX_DISABLE_CACHE=1 lab run raft ${LONG_PLAN} --save - >out`);
    expect([status, stderr]).toEqual([3, expect.stringContaining('could not write to stdout: EFBIG')]);
  });

  test('a save of which only a part fits leaves the previous file, and nothing else', () => {
    const { status, files } = inShell(
      `echo old >run; ulimit -f 4; TSX_DISABLE_CACHE=1 lab run raft ${LONG_PLAN} --save run`,
    );
    expect([status, files]).toEqual([2, { run: 'old\n' }]);
  });

  test('--save /dev/stdout adds to the file behind >>', () => {
    const { files } = inShell('echo old >log; lab run raft --events 1 --save /dev/stdout >>log');
    expect(files['log']).toMatch(/^old\n\{\n {2}"consensusLab"[^]*\n\}\n[^]*#s=/);
  });

  test('--save writes to a pipe', () => {
    const { stdout } = inShell('lab run raft --events 1 --save /dev/fd/3 3>&1 >/dev/null | cat');
    expect(JSON.parse(stdout)).toMatchObject({ protocol: 'raft', length: 1 });
  });

  test('an output does not replace the file behind stdin, even through a link', () => {
    const { status, stderr, files } = inShell(
      'echo 1s heal >plan; ln -s plan link; lab run raft --plan - --save link <plan',
    );
    expect([status, files['plan']]).toEqual([2, '1s heal\n']);
    expect(stderr).toContain('link is also an input of this command (as stdin)');
  });
});
