/** Flag declarations. The parser, the types of parsed values, the usage line and the help all derive from them. */
import { parseArgs } from 'node:util';
import { matchName } from '#base/names.ts';
import { BadInput } from '#library/bad-input.ts';
import { strings, withSuggestion } from '#library/input.ts';
import { isInlinePlan, PLAN_VALUE } from './inline-plan.ts';
import { cli } from './strings/strings.ts';
import { suggestFlag } from './synonyms.ts';

export interface Flag {
  /** The help text. By convention, the default value comes last, as `(default: 5)`. */
  readonly about: string;
  /** The placeholder for the flag's value, such as `FILE`. A flag without one is a switch. */
  readonly value?: string;
  /** The flag may be given several times, and is parsed as a list. */
  readonly repeatable?: true;
  /** Shows the flag in the usage line: as `[--a]`, as `--a`, or in the brackets of the previous flag as `[--a | --b]`. */
  readonly usage?: 'optional' | 'required' | 'alternative';
  /** Replaces the placeholder in the usage line. */
  readonly example?: string;
  /** A one-letter form, without the dash. */
  readonly short?: string;
  /** Other accepted names, without the dashes. The help does not list them. */
  readonly aliases?: readonly string[];
}

/** A flag without a row in the help, usually because the text of another flag describes it. */
export type HiddenFlag = Pick<Flag, 'value' | 'repeatable' | 'short' | 'aliases'> & { readonly hidden: true };

/** A command's flags by name, without the dashes, in the order in which the help lists them. */
export type FlagTable = { readonly [name: string]: Flag | HiddenFlag };

/** The parsed flags. A flag that was not given is absent. */
export type FlagValues<Table extends FlagTable> = {
  readonly [name in keyof Table]?: Table[name] extends { readonly value: string }
    ? Table[name] extends { readonly repeatable: true }
      ? readonly string[]
      : string
    : boolean;
};

export interface ParsedArgs<Table extends FlagTable> {
  readonly flags: FlagValues<Table>;
  readonly positionals: readonly string[];
  /** Warnings about the values that a repeated flag has replaced. */
  readonly warnings: readonly string[];
}

export const JSON_FLAG = { about: 'prints one JSON document' } as const satisfies Flag;

export const OFF_FLAG = {
  value: 'RULE',
  repeatable: true,
  usage: 'optional',
  about: 'switches a rule off (see: rules); repeatable',
} as const satisfies Flag;

export const ON_FLAG = {
  value: 'RULE',
  repeatable: true,
  about: 'switches on a rule that is off in the scenario; repeatable',
} as const satisfies Flag;

export const SET_FLAG = {
  value: 'key=value',
  repeatable: true,
  usage: 'optional',
  about: 'changes a setting (see: settings); repeatable',
} as const satisfies Flag;

/** Accepts the same flags without listing them in the help or the usage line. */
export function hideFlags<Table extends FlagTable>(table: Table): { [name in keyof Table]: Table[name] & HiddenFlag } {
  const entries = Object.entries(table).map(([name, flag]) => [name, { ...flag, hidden: true }]);
  return Object.fromEntries(entries);
}

/** Parses the arguments that follow the command's name. Throws BadInput. */
export function parseFlags<Table extends FlagTable>(args: readonly string[], table: Table): ParsedArgs<Table> {
  const options = Object.fromEntries(
    Object.entries(table).map(([name, { value, repeatable = false }]) => [
      name,
      { type: value === undefined ? 'boolean' : 'string', multiple: repeatable } as const,
    ]),
  );
  const { values, positionals, tokens } = parseArgs({
    args: normalize(args, table),
    options,
    allowPositionals: true,
    tokens: true,
  });
  const warnings: string[] = [];
  for (const name of Object.keys(values)) {
    const given = tokens.flatMap((token) =>
      token.kind === 'option' && token.name === name ? (token.value ?? []) : [],
    );
    const joined = joinValues(`--${name}`, table[name]!, given);
    if (joined === null) warnings.push(...findReplacedValues(`--${name}`, table[name]!, given));
    else values[name] = joined;
  }
  return { flags: values as FlagValues<Table>, positionals, warnings };
}

/** The values of a repeated flag add up if it takes a list or a plan. Returns null for other flags. */
function joinValues(
  flag: string,
  { value = '', repeatable }: FlagTable[string],
  given: readonly string[],
): string | null {
  if (repeatable || given.length < 2) return null;
  const distinct = [...new Set(given)];
  if (value === PLAN_VALUE) {
    if (given.every(isInlinePlan)) return given.join('\n');
    if (given.some(isInlinePlan)) throw new BadInput(cli.wrong.fileAndLines(flag));
    if (distinct.length > 1) throw new BadInput(cli.wrong.severalFiles(flag));
  }
  if (value === 'SCRIPT') return distinct.join('; ');
  // `--servers` takes either a count or a list.
  if (value.startsWith('N |') && given.some((text) => /^\d+$/.test(text))) return null;
  return /,…$|^(?:LIST|KINDS|NAMES)$/.test(value) ? distinct.join(',') : null;
}

/** The last value of a flag wins, and so does the last value of each setting. */
function findReplacedValues(
  flag: string,
  { value, repeatable }: FlagTable[string],
  given: readonly string[],
): readonly string[] {
  const isSetting = value === SET_FLAG.value;
  if (repeatable && !isSetting) return [];
  const keyOf = (text: string): string =>
    isSetting
      ? text
          .split('=')[0]!
          .toLowerCase()
          .replace(/[-_\s]/g, '')
      : '';
  return [...new Set(given.map(keyOf))].flatMap((key) => {
    const all = given.filter((text) => keyOf(text) === key);
    const kept = all.at(-1)!;
    const dropped = [...new Set(all)].filter((text) => text !== kept);
    return dropped.length === 0 ? [] : cli.ignored.repeated(flag, kept, dropped);
  });
}

/** Blogs and word processors turn `--` into a dash. This restores it if the word names one of the flags. */
export function withPlainDashes(arg: string, table: FlagTable): string {
  const [, name, rest = ''] = /^[\u2010-\u2015\u2212][-\u2010-\u2015\u2212]?([a-z][\w-]*)(=.*)?$/is.exec(arg) ?? [];
  const flag = name === undefined ? undefined : (findFlag(`--${name}`, table) ?? findFlag(`-${name}`, table));
  return flag === undefined ? arg : `--${flag}${rest}`;
}

/** Returns the declared name of a flag that was typed with its dashes, in any letter case or by an alias. */
export function findFlag(typed: string, table: FlagTable): string | undefined {
  const spellings = new Map(
    Object.entries(table).flatMap(([name, { short, aliases = [] }]) =>
      [...[name, ...aliases].map((long) => `--${long}`), ...(short === undefined ? [] : [`-${short}`])].map(
        (spelling) => [spelling, name] as const,
      ),
    ),
  );
  return spellings.get(matchName(typed, [...spellings.keys()]));
}

/** Rewrites each flag as `--name` or `--name=value`, so that a value may begin with a dash, as in `--seed -3`. */
function normalize(argv: readonly string[], table: FlagTable): string[] {
  const args: string[] = [];
  for (let at = 0; at < argv.length; at += 1) {
    const arg = withPlainDashes(argv[at]!, table);
    if (arg === '--') return [...args, ...argv.slice(at)];
    if (!/^-./.test(arg)) {
      args.push(arg);
      continue;
    }
    const [typed = '', inline] = arg.split(/=(.*)/s);
    const name = findFlag(typed, table);
    if (name === undefined) refuseFlag(typed, Object.keys(table));
    const flag = `--${name}`;
    if (table[name]!.value === undefined) {
      if (inline !== undefined) throw new BadInput(cli.wrong.needlessValue(flag, inline));
      args.push(flag);
      continue;
    }
    if (inline === undefined) at += 1;
    const value = inline ?? argv[at];
    if (value === undefined || (inline === undefined && value.startsWith('--')))
      throw new BadInput(cli.wrong.noValue(flag));
    args.push(`${flag}=${value}`);
  }
  return args;
}

function refuseFlag(typed: string, names: readonly string[]): never {
  // Commands with --rate generate their own load.
  if (typed === '--traffic' && names.includes('plan') && !names.includes('rate'))
    throw new BadInput(cli.wrong.trafficOption);
  const known = names.map((name) => `--${name}`);
  const text = cli.wrong.unknownOption(typed, known);
  const meant = suggestFlag(typed, names);
  throw new BadInput(
    meant === undefined ? withSuggestion(text, typed, known) : `${text}; ${strings.didYouMean(`--${meant}`)}`,
  );
}

/** The rows of a command's help, such as `--plan FILE` with its description. */
export function describeFlags(table: FlagTable): readonly { readonly flag: string; readonly about: string }[] {
  return listedFlags(table).map(([name, { short, value, about }]) => ({
    flag: `${short === undefined ? '' : `-${short}, `}${withValue(name, value)}`,
    about,
  }));
}

/** The flags of a usage line, such as `[--until 10s | --events N]` and `[--off RULE]…`. */
export function usageOfFlags(table: FlagTable): readonly string[] {
  const parts: string[] = [];
  for (const [name, { usage, value, example = value, repeatable }] of listedFlags(table)) {
    if (usage === undefined) continue;
    const text = withValue(name, example);
    // A list such as `KIND,…` already shows that there may be several values.
    const ellipsis = repeatable === true && !text.endsWith('…') ? '…' : '';
    if (usage === 'alternative') parts.push(`${parts.pop()!.slice(0, -1)} | ${text}]${ellipsis}`);
    else parts.push(`${usage === 'optional' ? `[${text}]` : text}${ellipsis}`);
  }
  return parts;
}

function listedFlags(table: FlagTable): readonly (readonly [name: string, flag: Flag])[] {
  return Object.entries(table).flatMap(([name, flag]) => ('hidden' in flag ? [] : [[name, flag] as const]));
}

function withValue(name: string, value: string | undefined): string {
  return value === undefined ? `--${name}` : `--${name} ${value}`;
}
