import type { Language } from '#model/language.ts';
import { english, type RedisLockStrings } from './en.ts';

export const redisLockStrings: { readonly [language in Language]: RedisLockStrings } = { en: english };
