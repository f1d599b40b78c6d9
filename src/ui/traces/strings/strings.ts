import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { TraceViewWords } from './types.ts';

export const traceViewWords: { readonly [language in Language]: TraceViewWords } = { en };
