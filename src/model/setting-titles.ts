import { withLabel } from '#base/prose.ts';
import type { Language } from './language.ts';
import type { ProtocolPlugin } from './plugin.ts';
import type { Plain } from './protocol.ts';
import type { SettingNames } from './setting-names.ts';
import { modelStrings } from './strings/strings.ts';

/** Refers to settings and their values in the words of the page's forms. */
export function settingTitles({ protocol, strings }: ProtocolPlugin, language: Language): SettingNames {
  const { settings, values } = strings[language];
  const titleOf = (key: string): string => settings[key]?.title ?? key;
  const textOf = (key: string, value: Plain): string => {
    const setting = protocol.settings.find((one) => one.key === key);
    if (typeof value === 'boolean') return modelStrings[language].switch[value ? 'on' : 'off'];
    if (setting?.kind === 'number') return setting.unit === 'ms' ? `${String(value)} ms` : String(value);
    return values[String(value)] ?? String(value);
  };
  const name = (key: string): string => `“${titleOf(key)}”`;
  return { name, quoted: name, entry: (key, value) => `“${withLabel(titleOf(key), textOf(key, value))}”` };
}
