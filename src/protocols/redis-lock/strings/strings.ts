import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { RedisLockStrings } from './types.ts';

export const redisLockStrings: { readonly [language in Language]: RedisLockStrings } = { en: english };
