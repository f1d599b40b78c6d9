import type { Language } from '#model/language.ts';
import { english, type ConsulStrings } from './en.ts';

export const consulStrings: { readonly [language in Language]: ConsulStrings } = { en: english };
