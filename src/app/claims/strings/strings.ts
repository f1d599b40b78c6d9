import type { ClaimId } from '#app/claims/claims.ts';
import { defineStrings } from '#model/language.ts';
import { en, type ClaimTexts } from './en.ts';

export const claimStrings = defineStrings<'claim', Record<ClaimId, ClaimTexts>>('claim', en);
