/** Finds the entries of the node lists that a command is given: typed out, as a count, or in files. */
import { splitLines } from '#base/lines.ts';
import { guardPieces } from '#base/memory-guard.ts';
import { splitList, wholeNumber } from '#cli/arguments.ts';
import { BadInput, type Context } from '#cli/command.ts';
import { textIfPresent } from '#cli/file-text.ts';
import { cli } from '#cli/strings/strings.ts';

export type GivenList = readonly [flag: string, value: string];
export type NodeList = readonly [flag: string, entries: readonly string[]];

export const FILE_NAME = /\.(?:txt|[ct]sv|json|ya?ml|conf|cfg|ini|li?st)$/i;
const MAX_COUNT = 10_000;
const NODE_BYTES = 2_000;

/** `keys` is the value of --keys, which may also be stdin. */
export function readNodeLists(
  context: Context,
  given: readonly GivenList[],
  keys: string | undefined,
): readonly NodeList[] {
  if (keys === '-' && given.some(([, value]) => value === '-')) throw new BadInput(cli.place.wrong.twoInputs);
  // In `--from 1,2 --to 1`, the lone 1 is a name and not a count.
  const names = new Set(given.flatMap(([, value]) => (value.includes(',') ? splitList(value) : [])));
  const read = (flag: string, value: string): readonly string[] => {
    if (/[\r\n]/.test(value)) return entriesOfLines(value);
    if (!value.includes(',') && !names.has(value)) return readWithoutCommas(context, flag, value);
    return splitList(value).flatMap((entry) => (FILE_NAME.test(entry) ? readFile(context, flag, entry)! : entry));
  };
  // A pipe can be read only once, but --to defaults to --from.
  const known = new Map<string, readonly string[]>();
  return given.map(([flag, value]) => {
    if (!known.has(value)) known.set(value, read(flag, value.trim()));
    return [flag, known.get(value)!];
  });
}

function readWithoutCommas(context: Context, flag: string, value: string): readonly string[] {
  if (/^\d+$/.test(value))
    return Array.from({ length: wholeNumber(flag, value, 1, MAX_COUNT) }, (_, index) => `n${index + 1}`);
  const inFile = readFile(context, flag, value);
  if (inFile !== null) return inFile;
  // A single weight at the end keeps a name with spaces whole.
  if (/^[^=]*=[\d.]+$/.test(value)) return [value];
  return value.split(/\s*;\s*|\s+/);
}

/** Returns null if the word neither is a file nor looks like the name of one. */
function readFile(context: Context, flag: string, path: string): readonly string[] | null {
  const text = textIfPresent(context, path);
  if (text === null && FILE_NAME.test(path)) throw new BadInput(cli.place.wrong.noNodeFile(flag, path));
  if (text === null) return null;
  const entries = entriesOfLines(text);
  if (entries.length === 0) throw new BadInput(`${flag}: ${path}: ${cli.place.wrong.noNodes}`);
  return entries;
}

function entriesOfLines(text: string): readonly string[] {
  guardPieces(text, '\r\n,', NODE_BYTES);
  return splitLines(text)
    .filter((line) => !line.trimStart().startsWith('#'))
    .flatMap(splitList)
    .filter((entry) => entry !== '');
}
