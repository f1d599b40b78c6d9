import type { Language } from '#model/language.ts';
import { en, type PanelStrings } from './en.ts';

export const panelStrings: { readonly [language in Language]: PanelStrings } = { en };
