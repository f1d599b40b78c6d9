import type { Language } from '#model/language.ts';
import { en, type TraceStrings } from './en.ts';

export const traceStrings: { readonly [language in Language]: TraceStrings } = { en };
