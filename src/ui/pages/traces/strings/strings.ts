import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { TraceViewStrings } from './types.ts';

export const traceViewStrings: { readonly [language in Language]: TraceViewStrings } = { en };
