import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { PlacementViewWords } from './types.ts';

export const placementViewWords: { readonly [language in Language]: PlacementViewWords } = { en };
