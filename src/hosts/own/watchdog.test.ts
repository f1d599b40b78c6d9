/** @module-tag slow */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { test } from 'vitest';
import { LAB } from '#testing/command-line/lab-program.ts';
import { ownFile } from '#testing/own-protocols/own-files.ts';

// `run` calls the code in the main thread, and `explore` in a worker. Each has to wait for the deadline.
test.concurrent.for(['run', 'explore'])(
  '%s ends if a built-in function does not return',
  { timeout: 60_000 },
  async (command, { expect, onTestFinished }) => {
    const folder = mkdtempSync(join(tmpdir(), 'lab-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const path = join(folder, 'stuck.ts');
    writeFileSync(path, ownFile('start() { [].indexOf.call({ length: 2 ** 50 }, 1); },'));
    const ended = promisify(execFile)(process.execPath, [...LAB, command, path], {
      timeout: 50_000,
      killSignal: 'SIGKILL',
    });
    await expect(ended).rejects.toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/^consensus-lab: .*more than 8 seconds.*\n$/),
    });
  },
);
