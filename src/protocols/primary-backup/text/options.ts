/** Reads an option that is part of a command, such as `w=majority`, and checks it against the preset. */
import { matchSettingName } from '#base/names.ts';
import type { Env, Plain, Setting } from '#model/protocol.ts';
import { settingValue, unquote, withoutTrailer } from '#model/setting-value.ts';
import { SettingError } from '#protocols/shared/kit/node/setting-error.ts';
import { SETTING_KEYS } from '#model/setting-names.ts';
import type { SettingProblems } from '#protocols/primary-backup/node/options.ts';
import { policyOf, requireOption } from '#protocols/primary-backup/node/presets.ts';
import { OPTIONS } from '#protocols/primary-backup/node/settings.ts';
import { primaryBackupError } from '#protocols/primary-backup/strings/errors.ts';

export type Cluster = Pick<Env, 'servers' | 'config'>;

export function optionNamed(name: string): Setting | undefined {
  const options: readonly Setting[] = OPTIONS;
  const wanted = matchSettingName(
    name,
    options.flatMap(({ key, also = [] }) => [key, ...also]),
  );
  return options.find(({ key, also }) => key === wanted || also?.includes(wanted));
}

export function parseValue(option: Setting, typed: string): Plain {
  const text = unquote(typed);
  // A standby's name with a hyphen needs its double quotes.
  const value = settingValue(
    option,
    option.kind === 'text' && /^"[^"]*-/.test(typed.trim()) ? withoutTrailer(typed) : text,
  );
  if (value === undefined) throw primaryBackupError((strings) => strings.badValue(option, text));
  return value;
}

/** Throws a `TextError` if an option belongs to another product or is impossible in this cluster. */
export function checkOptions({ servers, config }: Cluster, options: Env['config']): void {
  withMessages(() => {
    for (const key of Object.keys(options)) requireOption(config, key);
    policyOf({ servers, config: { ...config, ...options } });
  });
}

/** Turns a `SettingError` into a `TextError`. */
export function withMessages<T>(compute: () => T): T {
  try {
    return compute();
  } catch (error) {
    if (!(error instanceof SettingError)) throw error;
    const [problem, params] = [error.problem as keyof SettingProblems, [...error.params, SETTING_KEYS]];
    throw primaryBackupError((strings) => (strings[problem] as (...params: readonly unknown[]) => string)(...params));
  }
}
