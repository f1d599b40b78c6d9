import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { ShardedStrings } from './types.ts';

export const shardedStrings: { readonly [language in Language]: ShardedStrings } = { en: english };
