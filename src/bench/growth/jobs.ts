/** Turns a command line or a call of the library into work that can be timed. The product is loaded only when a case runs. */
import { pathToFileURL } from 'node:url';
import type * as Library from '#library/index.ts';

export type Files = { [path: string]: string };

/** The work that is timed. It throws if the result is not the expected one, so that a refusal cannot pass for speed. */
export type Job = () => Promise<void>;

export interface Case {
  /** The usual size, in the case's own unit, such as lines of a plan. */
  readonly size: number;
  /** Builds the input, which is not timed. */
  readonly prepare: (size: number) => Promise<Job>;
}

/** Runs a command in this process, with its files in memory. */
export async function command(line: string, files: Files = {}, expectedCode = 0): Promise<Job> {
  const { commandLine } = await import('#testing/command-line/command-line.ts');
  const { plugins } = await import('#protocols/index.ts');
  return async () => {
    const { code, out, err } = await commandLine(line, { plugins, files });
    if (code !== expectedCode) throw new Error(`${line} exited with ${code}: ${(err || out).slice(0, 300)}`);
  };
}

/** Returns the files with those that the command saves. */
export async function filesAfter(line: string, files: Files = {}, expectedCode = 0): Promise<Files> {
  const job = await command(line, files, expectedCode);
  await job();
  return files;
}

/** The library finds its protocols through the bundler, so it has to be built. */
export function loadLibrary(): Promise<typeof Library> {
  return import(pathToFileURL('lib/library/index.js').href);
}

/** `isOk` is the expected value of the field `ok`, if the result has such a flag. */
export async function library(call: (lab: typeof Library) => unknown, isOk = true): Promise<Job> {
  const lab = await loadLibrary();
  return async () => {
    const { ok } = (await call(lab)) as { readonly ok?: unknown };
    if (ok === !isOk) throw new Error(`expected ok to be ${isOk}`);
  };
}
