import { defineStrings, type Language } from '#model/language.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import { SETTING_KEYS, type SettingNames } from '#model/setting-names.ts';
import { en, type DetailStrings } from './en.ts';
import type { LoadError } from './load-error.ts';

export const shareStrings = defineStrings('share', en);

/** Creates the detail of a load error. */
export function detailed(say: (strings: DetailStrings) => string): Sentence {
  return sentence((language) => say(shareStrings[language].details));
}

/** A load error as a sentence. */
export function explain(loadError: LoadError, language: Language, names = SETTING_KEYS): string {
  const say = shareStrings[language].loadErrors[loadError.kind] as (
    loadError: LoadError,
    names: SettingNames,
  ) => string;
  return say(loadError, names);
}
