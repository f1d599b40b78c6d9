/** Translates the captions that a guide has already shown, by finding them in the guide. */
import type { Guide } from '#model/story/guide.ts';
import type { GuideDisplay } from './guide-state.ts';

/** Converts a text of one guide, with its placeholders filled in, to the same text of the other guide. */
export function translatorBetween(from: Guide, to: Guide): (text: string) => string {
  const pairs = pairTexts(from, to);
  const templates = pairs
    .filter(([template]) => template.includes('{'))
    .map(([template, translated]) => ({ ...patternOf(template), translated }));
  return (text) => {
    const same = pairs.find(([template]) => template === text);
    if (same !== undefined) return same[1];
    for (const { pattern, words, translated } of templates) {
      const names = pattern.exec(text)?.slice(1);
      if (names !== undefined)
        return translated.replaceAll(PLACEHOLDER, (whole, word: string) => names[words.indexOf(word)] ?? whole);
    }
    return text;
  };
}

export function translateDisplay<T extends GuideDisplay>(shown: T, translate: (text: string) => string): T {
  const { say, hint, question } = shown;
  return {
    ...shown,
    say: translate(say),
    hint: translate(hint),
    question: question && { ask: translate(question.ask), options: question.options.map((text) => translate(text)) },
  };
}

const PLACEHOLDER = /\{(\w+)\}/g;
/** What `withNames` puts in the place of a placeholder: the names of nodes, or the placeholder if it names none. */
const NAMES = String.raw`([\w.,{}-]+?)`;

function patternOf(template: string): { readonly pattern: RegExp; readonly words: readonly string[] } {
  const parts = template.split(PLACEHOLDER);
  const source = parts.map((part, i) => (i % 2 === 1 ? NAMES : part.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&')));
  return { pattern: new RegExp(`^${source.join('')}$`), words: parts.filter((_, i) => i % 2 === 1) };
}

/** The texts at the same places of two values. */
function pairTexts(from: unknown, to: unknown): readonly (readonly [string, string])[] {
  if (typeof from === 'string') return typeof to === 'string' && from !== '' ? [[from, to]] : [];
  if (typeof from !== 'object' || typeof to !== 'object' || from === null || to === null) return [];
  return Object.entries(from).flatMap(([key, value]) => pairTexts(value, (to as Record<string, unknown>)[key]));
}
