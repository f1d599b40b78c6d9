/** The texts of the common claims in every language. */
import type { ClaimId } from '#app/claims/claims.ts';
import type { Language } from '#model/language.ts';
import { en, type ClaimTexts } from './en.ts';

export const claimStrings: { readonly [language in Language]: { readonly [id in ClaimId]: ClaimTexts } } = { en };
