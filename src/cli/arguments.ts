/** Converts the values of flags and positional arguments, and rejects bad ones. */
import { matchName, matchSettingName } from '#base/names.ts';
import { knownRules, readText } from '#library/input.ts';
import { nearestValue, splitAssignment, unquote } from '#model/setting-value.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, Setting } from '#model/protocol.ts';
import { parseMillis } from '#model/text.ts';
import { inProductUnits } from '#model/typed-settings.ts';
import { BadInput, type Context } from './command.ts';
import { cli } from './strings/strings.ts';

/** Returns the only positional argument. `what` names it in errors. */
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

/**
 * Parses a virtual time. A number without a unit is read as ms, with a warning because the user may have meant seconds.
 */
export function time(context: Context, flag: string, text: string): Millis {
  const at = readText(() => parseMillis(text), flag);
  if (at !== 0 && /^[\d.]+$/.test(text)) context.warn(cli.wrong.noUnit(flag, text));
  return at;
}

/** Splits a comma-separated list. */
export function splitList(text: string): readonly string[] {
  return text.split(',').map((item) => item.trim());
}

/** The rules named by --off or --on, which are repeatable and take comma-separated lists. Throws BadInput for an unknown one. */
export function rulesIn(plugin: ProtocolPlugin, lists: readonly string[] = []): readonly string[] {
  const known = plugin.rules.map(({ id }) => id);
  const rules = lists.flatMap(splitList).map((name) => matchName(name, known));
  knownRules(plugin, rules);
  return rules;
}

/** The start of a statement that changes an option of a database, which users paste along with the option. */
const STATEMENT =
  /^\s*(?:alter\s+system\s+set|config\s+set|set(?:\s+(?:global|persist))?)\s+(?:@@(?:global|persist)\.)?/i;

/** Parses the --set flags and normalises their keys. The plugin validates the values. */
export function settingsIn(
  settings: readonly Setting[],
  set: readonly string[] = [],
): { readonly [key: string]: string } {
  const known = settings.flatMap(({ key, also = [] }) => [key, ...also]);
  const given = Object.fromEntries(
    set.map((text) => {
      const [name, typed] = splitAssignment(text.replace(STATEMENT, '')) ?? [unquote(text)];
      const key = matchSettingName(name, known);
      const setting = settings.find((one) => one.key === key || one.also?.includes(key));
      // In my.cnf, a name without a value switches the option on.
      const value = typed ?? (setting?.kind === 'choice' && setting.options.includes('ON') ? 'ON' : undefined);
      if (value === undefined) throw new BadInput(cli.wrong.noSetting(text));
      return [key, setting?.kind === 'choice' ? matchName(value, setting.options) : value] as const;
    }),
  );
  return inProductUnits(settings, given) as typeof given;
}

/** Warns about the values of --set flags that the lab does not model. */
export function warnOfSettings(context: Context, settings: readonly Setting[], set: readonly string[] = []): void {
  for (const [name, value] of Object.entries(settingsIn(settings, set))) {
    const setting = settings.find(({ key, also }) => key === name || also?.includes(name));
    if (setting === undefined) continue;
    const [text, nearest] = [unquote(value), nearestValue(setting, value)];
    if (nearest !== undefined) context.warn(cli.wrong.nearestValue(name, text, String(nearest)));
  }
}
