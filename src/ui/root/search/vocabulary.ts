/** A translated page keeps the English vocabulary beside its own, because people mix both in a question. */
import { FIXED_LANGUAGE, inEachLanguage, type Language } from '#model/language.ts';
import { searchStrings, type Kind } from './strings/en.ts';

export const vocabularies = inEachLanguage((language: Language) => {
  const tables = [...new Set([FIXED_LANGUAGE, language])].map((one) => searchStrings[one]);
  const phrases = (lines: readonly (string | undefined)[]): readonly string[] =>
    [...new Set(lines)].flatMap((line) => line?.split(', ') ?? []);
  return {
    stopWords: tables.map(({ stopWords }) => stopWords).join(' '),
    synonyms: tables.flatMap(({ synonyms }) => synonyms),
    definitions: phrases(tables.map(({ intents }) => intents.definition)),
    instructions: phrases(tables.map(({ intents }) => intents.instructions)),
    forManual: phrases(tables.map(({ intents }) => intents.manual)),
    aboutUsage: phrases(tables.map(({ intents }) => intents.usage)),
    keywordsOf: (id: string) => phrases(tables.map(({ keywords }) => keywords[id])),
    namesOf: (kind: Kind) => tables.map(({ kinds }) => kinds[kind]),
  };
});
