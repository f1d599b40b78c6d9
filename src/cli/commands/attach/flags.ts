/** The words of `attach`: which are the lab's, and which the program's. */
import { matchName } from '#base/names.ts';
import { getOwn } from '#base/own.ts';
import { parseFlags, type Parsed } from '#cli/arguments.ts';

const OPTIONS = {
  workload: { type: 'string' },
  nodes: { type: 'string' },
  clients: { type: 'string' },
  rate: { type: 'string' },
  'time-limit': { type: 'string' },
  latency: { type: 'string' },
  topology: { type: 'string' },
  'consistency-model': { type: 'string' },
  availability: { type: 'string' },
  timeout: { type: 'string' },
  settle: { type: 'string' },
  seed: { type: 'string' },
  faults: { type: 'string' },
  logs: { type: 'string' },
  save: { type: 'string' },
  rerun: { type: 'string' },
  at: { type: 'string' },
  port: { type: 'string' },
  open: { type: 'boolean' },
  console: { type: 'boolean' },
  test: { type: 'boolean' },
  runs: { type: 'string' },
  nemesis: { type: 'string' },
  jobs: { type: 'string' },
  'no-shrink': { type: 'boolean' },
  json: { type: 'boolean' },
  bin: { type: 'string' },
} as const;

export type Flags = Parsed<typeof OPTIONS>['values'];

/** Maelstrom's names, so that its command lines work. */
const ALIASES: { readonly [flag: string]: string } = {
  '-w': '--workload',
  '--node-count': '--nodes',
  '--concurrency': '--clients',
  '--consistency-models': '--consistency-model',
  '--test-count': '--runs',
};

/** The lab's flags may stand before and after the program; other words after its name, and all after `--`, are its own. */
export function splitArgs(args: readonly string[]): { readonly flags: Flags; readonly command: readonly string[] } {
  const known = Object.keys(OPTIONS).map((name) => `--${name}`);
  const own: string[] = [];
  const command: string[] = [];
  for (let at = 0; at < args.length; at += 1) {
    const word = args[at]!;
    if (word === '--') {
      command.push(...args.slice(at + 1));
      break;
    }
    const [typed = '', value] = word.split(/=(.*)/s);
    const flag = getOwn(ALIASES, typed.toLowerCase()) ?? matchName(typed, known);
    if (!word.startsWith('-') || (command.length > 0 && !known.includes(flag))) {
      command.push(word);
      continue;
    }
    own.push(value === undefined ? flag : `${flag}=${value}`);
    const takesValue = getOwn(OPTIONS, flag.slice(2))?.type === 'string';
    if (takesValue && value === undefined && at + 1 < args.length) own.push(args[(at += 1)]!);
  }
  const { values: flags } = parseFlags(own, OPTIONS);
  return { flags, command: flags.bin === undefined ? command : [asFile(flags.bin), ...command] };
}

/** To Maelstrom `--bin echo.py` is a file of this folder, not a command on the PATH. */
function asFile(path: string): string {
  return /^[^/\\]+$/.test(path) ? `./${path}` : path;
}
