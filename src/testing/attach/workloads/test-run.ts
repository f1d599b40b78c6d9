/** Runs an in-process program as `attach --test` would. Needs fake timers. */
import { vi } from 'vitest';
import type { Context } from '#cli/command.ts';
import { USUAL_NEMESES } from '#cli/commands/attach/faults/random.ts';
import { saveRun } from '#cli/commands/attach/save.ts';
import { Tester, type TestResult } from '#cli/commands/attach/test-runs/test-run.ts';
import { inPlaceSetup, onTestClock, type ProgramCode } from '#testing/attach/in-place.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

/** `flags` is separated by spaces, and `faults` is the value of --faults. */
export async function testRun(code: ProgramCode, flags: string, faults = ''): Promise<TestResult> {
  const words = ['--test', ...flags.split(' '), '--faults', faults];
  const setup = await inPlaceSetup(code, words);
  const nemeses = words.includes('--nemesis') ? setup.nemeses : USUAL_NEMESES;
  const tester = new Tester(setup, 1, () => undefined);
  return onTestClock(tester.run({ seed: setup.scenario.seed, faults: setup.faults, nemeses }));
}

/** Returns the output of a command on `run.lab.json`, or on its export `history.edn` or `history.json`. */
export async function labOn(branch: TestResult['branch'], line: string): ReturnType<typeof commandLine> {
  const files: { [path: string]: string } = {};
  saveRun({ save: (path: string, text: string) => void (files[path] = text) } as Context, branch, 'run.lab.json');
  vi.useRealTimers();
  const [name, format] = /history\.(edn|json)/.exec(line) ?? [];
  if (name !== undefined) files[name] = (await commandLine(`trace run.lab.json --format ${format}`, { files })).out;
  const result = await commandLine(line, { files });
  vi.useFakeTimers();
  return result;
}
