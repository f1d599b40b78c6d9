/** The words of the cards of common claims in every language. */
import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ClaimCardWords } from './types.ts';

export const claimCardWords: { readonly [language in Language]: ClaimCardWords } = { en };
