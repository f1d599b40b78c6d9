import type { Language } from '#model/language.ts';
import { english, type RaftStrings } from './en.ts';

export const raftStrings: { readonly [language in Language]: Omit<RaftStrings, 'notes'> } = { en: english };
