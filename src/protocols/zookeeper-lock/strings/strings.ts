import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { ZookeeperStrings } from './types.ts';

export const zookeeperStrings: { readonly [language in Language]: ZookeeperStrings } = { en: english };
