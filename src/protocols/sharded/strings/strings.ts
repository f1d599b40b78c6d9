import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { ShardedWords } from './types.ts';

export const shardedWords: { readonly [language in Language]: ShardedWords } = { en: english };
