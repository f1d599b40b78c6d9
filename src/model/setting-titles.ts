import { withLabel } from '#base/prose.ts';
import type { Language } from './language.ts';
import type { ProtocolPlugin } from './plugin.ts';
import type { Params, Plain } from './protocol.ts';
import { sentenceIn, type Sentence } from './sentence.ts';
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

/** A sentence about this subject, as the page shows it. */
export function sentenceOnPage(text: Sentence, language: Language, plugin: ProtocolPlugin): string {
  return sentenceIn(text, language, settingTitles(plugin, language));
}

/** A note's parameters, as the page shows them. A node's reason for rejecting a command may refer to a setting. */
export function paramsOnPage(params: Params, language: Language, plugin: ProtocolPlugin): Params {
  const why = params['why'];
  if (!Object.hasOwn(Object(why) as object, 'en')) return params;
  return { ...params, why: { en: sentenceOnPage(why as Sentence, language, plugin) } };
}
