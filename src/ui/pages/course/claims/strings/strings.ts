/** The words of the cards of common claims in every language. */
import type { Language } from '#model/language.ts';
import { en, type ClaimCardStrings } from './en.ts';

export const claimCardStrings: { readonly [language in Language]: ClaimCardStrings } = { en };
