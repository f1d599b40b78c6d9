import type { Language } from '#model/language.ts';
import { en, type TraceViewStrings } from './en.ts';

export const traceViewStrings: { readonly [language in Language]: TraceViewStrings } = { en };
