/**
 * A pseudo-language for browser tests. It wraps every text of every string table in ⟦ and ⟧, so a text without these marks
 * is one that cannot be translated.
 */
import type { Language, Translation } from '#model/language.ts';

/** Android's tag for its English pseudo-locale. */
export const MARKED = 'en-XA' as Language;

/** The strings that were passed to the functions of string tables. */
export const textsGiven = new Set<string>();

export const markedTranslation: Translation = {
  load: async () => {},
  translate: (_name, english) => markTexts(english, (text) => `⟦${text}⟧`),
};

/** Returns a copy in which every text is marked, including the texts that functions return. */
export function markTexts(value: unknown, mark: (text: string) => string): unknown {
  if (typeof value === 'string') return /\p{L}/u.test(value) ? mark(value) : value;
  if (typeof value === 'function')
    return (...params: readonly unknown[]) => {
      for (const param of params.flat()) if (typeof param === 'string') textsGiven.add(param);
      return markTexts(Reflect.apply(value, null, params), mark);
    };
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((part) => markTexts(part, mark));
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, markTexts(part, mark)]));
}

/** The part of a text that is outside all marks, or '' if that part has no letters. */
export function textOutsideMarks(text: string): string {
  let depth = 0;
  let rest = '';
  for (const character of text) {
    if (character === '⟦') depth += 1;
    else if (character === '⟧') depth -= 1;
    else if (depth === 0) rest += character;
  }
  return /\p{L}/u.test(rest) ? rest.trim() : '';
}
