import type { Language } from '#model/language.ts';
import { english, type EtcdStrings } from './en.ts';

export const etcdStrings: { readonly [language in Language]: EtcdStrings } = { en: english };
