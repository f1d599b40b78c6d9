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
  if (args.length === 0) return { type: 'run', mode: 'summary', parts: parts.filter(({ onlyByName }) => !onlyByName) };
  if (args.some((arg) => HELP_FLAGS.includes(arg))) return { type: 'help', text: formatHelp(parts) };
  const selected = parts.filter(({ name, onlyByName }) => args.includes(name) || (args.includes(ALL) && !onlyByName));
  const names = [...parts.map(({ name }) => name), ALL, ...selected.flatMap(({ cases = [] }) => cases)];
  const unknown = args.find((arg) => !names.some((name) => isNamed(name, arg)));
  if (unknown !== undefined)
    return { type: 'error', text: `Unknown benchmark "${unknown}". Valid names: ${names.join(', ')}.` };
  return { type: 'run', mode: 'full', parts: selected.map((part) => withNamedCases(part, args)) };
}

/** An argument that ends in a slash names all cases that begin with it. */
function isNamed(name: string, arg: string): boolean {
  return arg.endsWith('/') ? name.startsWith(arg) : name === arg;
}

function withNamedCases(part: Part, args: readonly string[]): Part {
  const cases = part.cases?.filter((name) => args.some((arg) => isNamed(name, arg))) ?? [];
  return cases.length === 0 ? part : { ...part, cases };
}

function formatHelp(parts: readonly Part[]): string {
  const width = Math.max(...parts.map(({ name }) => name.length));
  return [
    'Usage:',
    '  npm run bench                  run a short summary of every part',
    '  npm run bench -- NAME [NAME…]  run the named parts in full',
    `  npm run bench -- ${ALL}           run every part in full`,
    '  npm run bench -- bugs BUG      measure one bug, named by its correction',
    '  npm run bench -- growth CASE   measure one case, such as run/raft/keys, or a group, such as run/raft/',
    '  npm run bench -- --list        show this list',
    '',
    'Parts:',
    ...parts.map(({ name, description }) => `  ${name.padEnd(width)}  ${description}`),
  ].join('\n');
}
