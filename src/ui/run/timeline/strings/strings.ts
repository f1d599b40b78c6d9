import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { TimelineStrings } from './types.ts';

export const timelineStrings: { readonly [language in Language]: TimelineStrings } = { en };
