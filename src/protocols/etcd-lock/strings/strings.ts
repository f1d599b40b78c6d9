import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { EtcdStrings } from './types.ts';

export const etcdStrings: { readonly [language in Language]: EtcdStrings } = { en: english };
