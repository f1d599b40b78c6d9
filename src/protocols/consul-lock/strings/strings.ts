import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { ConsulStrings } from './types.ts';

export const consulStrings: { readonly [language in Language]: ConsulStrings } = { en: english };
