/** Checks and saves the files that commands write. */
import { handoutInFile } from '#app/share/handout-file.ts';
import { BadInput, type Context } from './command.ts';
import { fileProblem } from './file-text.ts';
import { cli } from './strings/strings.ts';

const strings = cli.wrong;

interface OutputFlags {
  readonly save?: string | undefined;
  readonly html?: string | undefined;
}

interface Inputs {
  /** The files that the command uses without reading them itself, such as a program that it starts. */
  readonly others?: readonly string[];
  /** Whether the output keeps everything in an input file with this text, so that it may replace the file. */
  readonly keeps?: { readonly [flag in keyof OutputFlags]?: (text: string) => boolean };
}

/**
 * Throws BadInput if an output cannot be written, or would replace an input or another output. A command calls this
 * after reading its input and before doing its work.
 */
export function checkOutputs(context: Context, flags: OutputFlags, { others = [], keeps = {} }: Inputs = {}): void {
  const written = new Set<string>();
  for (const flag of ['save', 'html'] as const) {
    const path = flags[flag];
    if (path === undefined || path === '-') continue;
    reportingProblems(`--${flag}: ${path}`, () => context.requireWritable?.(path));
    const file = context.identify?.(path) ?? null;
    if (file === null) continue;
    if (written.has(file)) throw new BadInput(strings.sameOutputs(path));
    written.add(file);
    const input = [...context.inputs, ...others].find((one) => context.identify?.(one) === file);
    if (input !== undefined && keeps[flag]?.(context.read(path)) !== true)
      throw new BadInput(strings.replacesInput(flag, path, input));
  }
}

/**
 * Whether a scenario or a run is still whole after the lab has read it, applied the flags in `changes` and written it
 * again. That drops comments in the plan, the second run of a comparison, and any text around the JSON. A flag edits a
 * scenario as the user asked, but it replaces a recording with another run, and `--plan` replaces a whole plan. Only
 * a measured run keeps its duration, and only other runs keep their remarks.
 */
export function survivesRewriting(text: string, changes: readonly string[], isMeasured = false): boolean {
  try {
    const { consensusLab, comparison, measure, plan = [], script = [], length = script.length } = JSON.parse(text);
    if (consensusLab === undefined || comparison !== undefined || (length > 0 && changes.length > 0)) return false;
    if (isMeasured ? handoutInFile(text) !== null : measure !== undefined) return false;
    if (plan.length > 0 && changes.includes('plan')) return false;
    return !plan.some((line: string) => /(?:^|\s)#/.test(line));
  } catch {
    return false;
  }
}

/** Saves to the path that a flag names. Throws BadInput. */
export function saveOutput(context: Context, flag: keyof OutputFlags, path: string, text: string): void {
  reportingProblems(`--${flag}: ${path}`, () => context.save(path, text));
}

/** Saves under a name that the lab has chosen, with a number if it is taken, as in `run-2.lab.json`. Returns the path. */
export function saveUnderFreeName(context: Context, path: string, text: string): string {
  for (let number = 1; ; number++) {
    const candidate = number === 1 ? path : path.replace(/(?:\.lab\.json)?$/, `-${number}$&`);
    try {
      context.save(candidate, text, { mustBeNew: true });
      return candidate;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
}

function reportingProblems(place: string, work: () => void): void {
  try {
    work();
  } catch (error) {
    throw new BadInput(`${place}: ${fileProblem(error, strings.noFolder)}`);
  }
}
