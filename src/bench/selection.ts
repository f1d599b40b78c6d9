/** Turns the arguments of `npm run bench` into the parts to run. */
import type { Benchmark, Part } from './parts.ts';

export type Selection =
  | { readonly type: 'run'; readonly mode: keyof Benchmark; readonly parts: readonly Part[] }
  | { readonly type: 'help'; readonly text: string }
  | { readonly type: 'error'; readonly text: string };

const ALL = 'all';
const HELP_FLAGS = ['--list', '--help', '-h'];

/** Selected parts keep the order of `parts`, whatever the order of the arguments. */
export function selectParts(args: readonly string[], parts: readonly Part[]): Selection {
  if (args.length === 0) return { type: 'run', mode: 'summary', parts };
  if (args.some((arg) => HELP_FLAGS.includes(arg))) return { type: 'help', text: formatHelp(parts) };
  const names = [...parts.map(({ name }) => name), ALL];
  const unknown = args.find((arg) => !names.includes(arg));
  if (unknown !== undefined)
    return { type: 'error', text: `Unknown benchmark "${unknown}". Valid names: ${names.join(', ')}.` };
  return { type: 'run', mode: 'full', parts: parts.filter(({ name }) => args.includes(ALL) || args.includes(name)) };
}

function formatHelp(parts: readonly Part[]): string {
  const width = Math.max(...parts.map(({ name }) => name.length));
  return [
    'Usage:',
    '  npm run bench                  run a short summary of every part',
    '  npm run bench -- NAME [NAME…]  run the named parts in full',
    `  npm run bench -- ${ALL}           run every part in full`,
    '  npm run bench -- --list        show this list',
    '',
    'Parts:',
    ...parts.map(({ name, description }) => `  ${name.padEnd(width)}  ${description}`),
  ].join('\n');
}
