import type { Language } from '#model/language.ts';
import { english, type ZookeeperStrings } from './en.ts';

export const zookeeperStrings: { readonly [language in Language]: ZookeeperStrings } = { en: english };
