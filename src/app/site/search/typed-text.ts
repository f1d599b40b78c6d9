/** Compares a question with titles and phrases as it was typed, without stemming or synonyms. */
import { toHalfWidth } from '#base/half-width.ts';
import { countWords, isUnspaced } from '#base/prose.ts';

/** Lower case and half-width. People leave out the spaces in Chinese text, so they are removed. */
export function asTyped(text: string): string {
  const plain = toHalfWidth(text).trim().toLowerCase();
  return isUnspaced(plain) ? plain.replaceAll(' ', '') : plain;
}

/** Up to three Chinese characters count as one word. */
export function hasSeveralWords(typed: string): boolean {
  return isUnspaced(typed) ? countWords(typed) > 2 : typed.includes(' ');
}

export function hasWord(typed: string, word: string): boolean {
  return isUnspaced(word) ? typed.includes(word) : typed.split(/[\s:]+/).includes(word);
}

/** Whether the question starts with the phrase, or ends with it if the phrase begins with “…”. */
export function isPhrasedAs(typed: string, phrase: string): boolean {
  if (phrase.startsWith('…')) return typed.replace(/[?.!呢啊呀]+$/, '').endsWith(phrase.slice(1));
  return isUnspaced(phrase) ? typed.startsWith(phrase) : `${typed} `.startsWith(`${phrase} `);
}
