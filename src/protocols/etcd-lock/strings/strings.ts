import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { EtcdWords } from './types.ts';

export const etcdWords: { readonly [language in Language]: EtcdWords } = { en: english };
