import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { ConsulWords } from './types.ts';

export const consulWords: { readonly [language in Language]: ConsulWords } = { en: english };
