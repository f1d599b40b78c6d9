import type { Language } from '#model/language.ts';
import { en, type TimelineStrings } from './en.ts';

export const timelineStrings: { readonly [language in Language]: TimelineStrings } = { en };
