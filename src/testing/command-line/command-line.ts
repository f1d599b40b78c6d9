/** Runs the command line in this process and returns its output, error output and exit code. */
import { normalize } from 'node:path';
import type { Environment as Context } from '#cli/command.ts';
import { lab } from '#cli/lab.ts';

interface Surroundings {
  readonly plugins?: Context['plugins'];
  /** File contents by path. Saved files are added here. */
  readonly files?: { [path: string]: string };
  /** The working directory of commands that use the real disk. */
  readonly folder?: string | undefined;
  readonly publicUrl?: string;
  /** Makes printing fail, as on a full disk. */
  readonly full?: boolean;
  /** Stands for Ctrl-C. */
  readonly interrupt?: AbortSignal;
}

/** `line` holds the arguments. In a single string, put double quotes around any that contain spaces. */
export async function commandLine(
  line: string | readonly string[],
  { plugins = [], files = {}, folder = '.', full = false, publicUrl, interrupt }: Surroundings = {},
): Promise<{ readonly code: number; readonly out: string; readonly err: string }> {
  const [out, err]: [string[], string[]] = [[], []];
  const code = await lab(typeof line === 'string' ? splitArguments(line) : [...line], {
    plugins,
    folder,
    publicUrl,
    ...(interrupt && { catchInterrupt: () => interrupt }),
    write(text) {
      if (full) throw new Error('no space left on device');
      out.push(text);
    },
    log: (text) => void err.push(text),
    read(path) {
      if (files[path] === undefined) throw Object.assign(new Error(path), { code: 'ENOENT' });
      return files[path];
    },
    list(folder) {
      const inside = Object.keys(files).filter((path) => path.startsWith(`${folder}/`));
      return inside.length === 0 ? null : inside.map((path) => path.slice(folder.length + 1));
    },
    identify: normalize,
    save(path, text, options) {
      if (options?.mustBeNew === true && path in files) throw Object.assign(new Error(path), { code: 'EEXIST' });
      files[path] = text;
    },
  });
  return { code, out: out.join(''), err: err.join('\n') };
}

/** Splits at spaces, except inside double quotes. */
export function splitArguments(line: string): string[] {
  return [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
}
