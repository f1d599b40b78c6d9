/** What a command of the lab is, and how it fails: bad input is one line, and never a stack. */
import { pluginNamed } from '#app/plugins/plugins.ts';
import { matchName } from '#base/names.ts';
import { badInputOf } from '#library/input.ts';
import type { ProtocolPlugin, PluginSource } from '#model/plugin.ts';

/** Ends the program with code 2. */
export { BadInput } from '#library/bad-input.ts';

/** undecided: neither yes nor no, since a budget ended first. */
export const EXIT = { ok: 0, broken: 1, badInput: 2, failure: 3, undecided: 4 } as const;

/** What the command line may touch; tests bring their own. */
export interface Environment {
  readonly plugins: readonly PluginSource[];
  /** Where the user stands; absent: the working directory. */
  readonly folder?: string;
  /** To stdout, as it is. */
  write(text: string): void;
  /** To stderr, a line. */
  log(line: string): void;
  /** `-` is stdin. Throws the error of the file system. */
  read(path: string): string;
  save(path: string, text: string): void;
}

/** The same for a command. */
export interface Context extends Environment {
  /** To stderr, a line that begins with the command's name. */
  warn(line: string): void;
}

export interface Command {
  readonly usage: string;
  readonly about: string;
  readonly options: readonly (readonly [flag: string, about: string])[];
  /** Returns the exit code; throws BadInput. */
  run(args: readonly string[], context: Context): Promise<number>;
}

/** The plugin of that name; BadInput says which there are. `others`: what may stand there too. */
export async function pluginOf(
  { plugins }: Context,
  name: string,
  others: readonly string[] = [],
): Promise<ProtocolPlugin> {
  const known = plugins.map((source) => source.name);
  const found = await pluginNamed(plugins, matchName(name, known));
  if (!('kind' in found)) return found;
  throw badInputOf(found.kind === 'unknown-protocol' ? { ...found, known: [...known, ...others] } : found);
}

/** The one of that name, or all of them, in their order. */
export function pluginsOf(context: Context, name: string | undefined): Promise<readonly ProtocolPlugin[]> {
  return Promise.all(name === undefined ? context.plugins.map(({ load }) => load()) : [pluginOf(context, name)]);
}

export function writeJson(context: Context, value: unknown): void {
  context.write(`${JSON.stringify(value, null, 2)}\n`);
}

/** The same for `head` with one more field, a list that may be longer than any text: it is written item by item. */
export function writeJsonList(context: Context, head: object, field: string, items: Iterable<unknown>): void {
  const empty = JSON.stringify({ ...head, [field]: [] }, null, 2);
  context.write(empty.slice(0, -']\n}'.length));
  let isFirst = true;
  for (const item of items) {
    context.write(`${isFirst ? '' : ','}\n${JSON.stringify(item, null, 2).replace(/^/gm, '    ')}`);
    isFirst = false;
  }
  context.write(isFirst ? ']\n}\n' : '\n  ]\n}\n');
}

/** One line of a listing: columns padded to the widest of each. */
export function table(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  return rows
    .map(
      (row) =>
        `${row.map((cell, column) => (column === row.length - 1 ? cell : cell.padEnd(widths[column]!))).join('  ')}\n`,
    )
    .join('');
}
