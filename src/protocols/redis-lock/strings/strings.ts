import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { RedisLockWords } from './types.ts';

export const redisLockWords: { readonly [language in Language]: RedisLockWords } = { en: english };
