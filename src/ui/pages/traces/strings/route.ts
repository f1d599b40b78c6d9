import { defineStrings } from '#model/language.ts';

export const traceRouteStrings = defineStrings('traceRoute', { title: 'Trace of another program' });
