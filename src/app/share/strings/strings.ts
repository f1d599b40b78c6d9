import { defineStrings, type Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import { SETTING_KEYS, type SettingNames } from '#model/setting-names.ts';
import { settingTitles } from '#model/setting-titles.ts';
import { en, type DetailStrings } from './en.ts';
import type { LoadError } from './load-error.ts';

export const shareStrings = defineStrings('share', en);

/** Creates the detail of a load error. */
export function detailed(say: (strings: DetailStrings, names: SettingNames) => string): Sentence {
  return sentence((language, names) => say(shareStrings[language].details, names));
}

/** A load error as a sentence. With `plugin`, it refers to settings by their titles on the page. */
export function explain(loadError: LoadError, language: Language, plugin: ProtocolPlugin | null = null): string {
  const say = shareStrings[language].loadErrors[loadError.kind] as (
    loadError: LoadError,
    names: SettingNames,
  ) => string;
  return say(loadError, plugin === null ? SETTING_KEYS : settingTitles(plugin, language));
}
