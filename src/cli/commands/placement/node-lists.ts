/** Reads the node lists that a command is given: typed out, as a count, or in files. */
import { splitList, wholeNumber } from '#cli/arguments.ts';
import { BadInput, type Context } from '#cli/command.ts';
import { textIfPresent } from '#cli/file-text.ts';
import { cli } from '#cli/strings/strings.ts';
import { asBadInput } from '#library/place.ts';
import { splitNodeList, type NodeEntry } from '#placement/node-list.ts';
import { readMembers } from '#placement/nodes.ts';
import type { Member } from '#placement/placement.ts';

export type GivenList = readonly [flag: string, value: string];

export const FILE_NAME = /\.(?:txt|[ct]sv|json|ya?ml|conf|cfg|ini|li?st)$/i;
const MAX_COUNT = 10_000;

/** `keys` is the value of --keys, which may also be stdin. */
export function readNodeLists(
  context: Context,
  given: readonly GivenList[],
  keys: string | undefined,
): readonly (readonly Member[])[] {
  if (keys === '-' && given.some(([, value]) => value === '-')) throw new BadInput(cli.place.wrong.twoInputs);
  // In `--from 1,2 --to 1`, the lone 1 is a name and not a count.
  const names = new Set(given.flatMap(([, value]) => (value.includes(',') ? splitList(value) : [])));
  const read = (flag: string, value: string): readonly NodeEntry[] => {
    if (/[\r\n]/.test(value)) return splitNodeList(value, flag);
    // This is often a shell variable that is not set.
    if (splitList(value).includes('')) throw new BadInput(cli.place.wrong.emptyName(flag));
    if (!value.includes(',') && !names.has(value)) return readWithoutCommas(context, flag, value);
    return splitNodeList(value, flag).flatMap((entry) =>
      FILE_NAME.test(entry.text) ? readFile(context, flag, entry.text)! : entry,
    );
  };
  // A pipe can be read only once, but --to defaults to --from.
  const known = new Map<string, readonly NodeEntry[]>();
  return asBadInput(() =>
    readMembers(given.map(([flag, value]) => known.getOrInsertComputed(value, () => read(flag, value.trim())))),
  );
}

function readWithoutCommas(context: Context, flag: string, value: string): readonly NodeEntry[] {
  if (!/^\d+$/.test(value)) return readFile(context, flag, value) ?? splitNodeList(value, flag);
  const length = wholeNumber(flag, value, 1, MAX_COUNT);
  return Array.from({ length }, (_, index) => ({ text: `n${index + 1}`, source: flag, line: null }));
}

/** Returns null if the word neither is a file nor looks like the name of one. */
function readFile(context: Context, flag: string, path: string): readonly NodeEntry[] | null {
  const text = textIfPresent(context, path);
  if (text === null && FILE_NAME.test(path)) throw new BadInput(cli.place.wrong.noNodeFile(flag, path));
  if (text === null) return null;
  const entries = splitNodeList(`${text}\n`, `${flag}: ${path}`);
  if (entries.length === 0) throw new BadInput(`${flag}: ${path}: ${cli.place.wrong.noNodes}`);
  return entries;
}
