import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { TraceWords } from './types.ts';

export const traceWords: { readonly [language in Language]: TraceWords } = { en };
