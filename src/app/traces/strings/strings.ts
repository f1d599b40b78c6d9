import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { TraceStrings } from './types.ts';

export const traceStrings: { readonly [language in Language]: TraceStrings } = { en };
