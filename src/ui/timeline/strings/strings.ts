import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { TimelineWords } from './types.ts';

export const timelineWords: { readonly [language in Language]: TimelineWords } = { en };
