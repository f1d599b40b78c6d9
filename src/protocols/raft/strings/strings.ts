import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { RaftWords } from './types.ts';

export const raftWords: { readonly [language in Language]: Omit<RaftWords, 'notes'> } = { en: english };
