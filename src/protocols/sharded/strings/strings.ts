import type { Language } from '#model/language.ts';
import { english, type ShardedStrings } from './en.ts';

export const shardedStrings: { readonly [language in Language]: ShardedStrings } = { en: english };
