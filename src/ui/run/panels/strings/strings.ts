import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { PanelStrings } from './types.ts';

export const panelStrings: { readonly [language in Language]: PanelStrings } = { en };
