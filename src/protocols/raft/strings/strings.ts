import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { RaftStrings } from './types.ts';

export const raftStrings: { readonly [language in Language]: Omit<RaftStrings, 'notes'> } = { en: english };
