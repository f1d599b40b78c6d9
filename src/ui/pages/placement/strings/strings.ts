import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { PlacementViewStrings } from './types.ts';

export const placementViewStrings: { readonly [language in Language]: PlacementViewStrings } = { en };
