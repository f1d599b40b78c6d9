/** The texts of the common claims in every language. */
import type { ClaimId } from '#app/claims/claims.ts';
import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ClaimTexts } from './types.ts';

export const claimStrings: { readonly [language in Language]: { readonly [id in ClaimId]: ClaimTexts } } = { en };
