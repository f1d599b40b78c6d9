/** The words of a command line as people write them: in any letter case, and with what was meant where a name is wrong. */
import { parseArgs, type ParseArgsConfig } from 'node:util';
import { matchName } from '#base/names.ts';
import { withSuggestion, readText } from '#library/input.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, Setting } from '#model/protocol.ts';
import { parseMillis } from '#model/text.ts';
import { BadInput, type Context } from './command.ts';
import { cli } from './strings/strings.ts';

type Options = NonNullable<ParseArgsConfig['options']>;

/** `values` by flag, and `positionals`. */
export type Parsed<O extends Options> = ReturnType<
  typeof parseArgs<{ readonly options: O; readonly allowPositionals: true; readonly strict: true }>
>;

/** The flags and the other words of a command line. */
export function parseFlags<const O extends Options>(args: readonly string[], options: O): Parsed<O> {
  return parseArgs({ args: flagged(args, options), options, allowPositionals: true, strict: true });
}

/** Every flag as it is declared, with `=` before its value: a value may begin with `-`, as in --seed -3. */
function flagged(argv: readonly string[], options: Options): string[] {
  const known = Object.keys(options).map((name) => `--${name}`);
  const args: string[] = [];
  for (let at = 0; at < argv.length; at += 1) {
    const word = argv[at]!;
    if (word === '--') return [...args, ...argv.slice(at)];
    if (!/^-./.test(word)) {
      args.push(word);
      continue;
    }
    const [typed = '', value] = word.split(/=(.*)/s);
    const flag = matchName(typed, known);
    if (!known.includes(flag)) throw new BadInput(withSuggestion(cli.wrong.unknownOption(typed, known), typed, known));
    if (options[flag.slice(2)]!.type === 'boolean') {
      if (value !== undefined) throw new BadInput(cli.wrong.needlessValue(flag, value));
      args.push(flag);
      continue;
    }
    if (value === undefined) at += 1;
    const its = value ?? argv[at];
    if (its === undefined || (value === undefined && its.startsWith('--'))) throw new BadInput(cli.wrong.noValue(flag));
    args.push(`${flag}=${its}`);
  }
  return args;
}

/** The one word that the command needs, and no more. */
export function singleArgument(positionals: readonly string[], what: string): string {
  const [word, ...rest] = positionals;
  if (word === undefined) throw new BadInput(cli.wrong.missing(what));
  if (rest.length > 0) throw new BadInput(cli.wrong.tooMuch(rest[0]!, what));
  return word;
}

export function wholeNumber(flag: string, text: string, least?: number, most?: number): number;
export function wholeNumber(flag: string, text: string | undefined, least?: number, most?: number): number | undefined;
export function wholeNumber(
  flag: string,
  text: string | undefined,
  least = -Infinity,
  most = Infinity,
): number | undefined {
  if (text === undefined) return undefined;
  const number = /^-?\d{1,15}$/.test(text) ? Number(text) : Number.NaN;
  if (!(number >= least && number <= most)) throw new BadInput(cli.wrong.notWhole(flag, text, least, most));
  return number;
}

/** Virtual ms. A number without a unit is taken for ms, with a warning: seconds may have been meant. */
export function time(context: Context, flag: string, text: string): Millis {
  const at = readText(() => parseMillis(text), flag);
  if (/^[\d.]+$/.test(text)) context.warn(cli.wrong.noUnit(flag, text));
  return at;
}

/** A text with commas in between. */
export function splitList(text: string): readonly string[] {
  return text.split(',').map((item) => item.trim());
}

/** The rules of --off, which may be given again or have commas in between. */
export function rulesIn({ rules }: ProtocolPlugin, off: readonly string[] = []): readonly string[] {
  const known = rules.map(({ id }) => id);
  return off.flatMap(splitList).map((name) => matchName(name, known));
}

/** The settings of --set, by their own keys; their values are checked by the plugin. */
export function settingsIn(
  settings: readonly Setting[],
  set: readonly string[] = [],
): { readonly [key: string]: string } {
  const known = settings.map(({ key }) => key);
  return Object.fromEntries(
    set.map((text) => {
      const equals = text.indexOf('=');
      if (equals < 1) throw new BadInput(cli.wrong.noSetting(text));
      const key = matchName(text.slice(0, equals).trim(), known);
      const setting = settings.find((one) => one.key === key);
      const value = text.slice(equals + 1);
      return [key, setting?.kind === 'choice' ? matchName(value, setting.options) : value] as const;
    }),
  );
}
