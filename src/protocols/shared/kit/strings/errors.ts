import type { Language, Localized } from '#model/language.ts';
import { sentence, TextError } from '#model/sentence.ts';
import type { SettingNames } from '#model/setting-names.ts';

/** Returns a function that creates a `TextError` from a text in the given table. */
export function errorMaker<C>(table: Localized<C>) {
  return (say: (strings: C, language: Language, names: SettingNames) => string): TextError =>
    new TextError(sentence((language, names) => say(table[language], language, names)));
}
