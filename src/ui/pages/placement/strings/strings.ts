import type { Language } from '#model/language.ts';
import { en, type PlacementViewStrings } from './en.ts';

export const placementViewStrings: { readonly [language in Language]: PlacementViewStrings } = { en };
