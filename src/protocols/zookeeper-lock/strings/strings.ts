import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { ZookeeperWords } from './types.ts';

export const zookeeperWords: { readonly [language in Language]: ZookeeperWords } = { en: english };
