import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { PanelWords } from './types.ts';

export const panelWords: { readonly [language in Language]: PanelWords } = { en };
