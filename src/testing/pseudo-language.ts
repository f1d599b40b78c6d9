/**
 * A made-up language, for tests in the browser: each text of each string table stands between ⟦ and ⟧, so that a text that is
 * in no string table is the one without. Import it before anything that speaks.
 */
import { LANGUAGES, type Language } from '#model/language.ts';

/** As Android calls English with marks. */
export const MARKED = 'en-XA' as Language;

const translations = import.meta.glob<{ readonly [name: string]: unknown }>(
  ['/src/**/strings/{strings,errors,notes,group,guides,guides-intro}.ts', '!/src/cli/**'],
  { eager: true },
);

/** What string tables were given to put into sentences. */
export const textsGiven = new Set<string>();

(LANGUAGES as unknown as Language[]).push(MARKED);
for (const module of Object.values(translations)) {
  for (const list of Object.values(module)) {
    if (typeof list === 'object' && list !== null && 'en' in list) Object.assign(list, { [MARKED]: marked(list.en) });
  }
}

/** The same with each text between marks, also those that its functions make. */
function marked(said: unknown): unknown {
  if (typeof said === 'string') return /\p{L}/u.test(said) ? `⟦${said}⟧` : said;
  if (typeof said === 'function')
    return (...params: readonly unknown[]) => {
      for (const term of params.flat()) if (typeof term === 'string') textsGiven.add(term);
      return marked(Reflect.apply(said, null, params));
    };
  if (typeof said !== 'object' || said === null) return said;
  if (Array.isArray(said)) return said.map(marked);
  return Object.fromEntries(Object.entries(said).map(([name, part]) => [name, marked(part)]));
}

/** What of a text stands outside all marks; '' if it has no letters there. */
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
