import { defineStrings } from '#model/language.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import type { SettingNames } from '#model/setting-names.ts';
import { en } from './en.ts';

export const balancingStrings = defineStrings('balancing', en);

/** Selects a text from the table. */
export type Phrase = (strings: typeof en, names: SettingNames) => string;

export function localize(phrase: Phrase): Sentence {
  return sentence((language, names) => phrase(balancingStrings[language], names));
}
