import { defineStrings } from '#model/language.ts';

export const locksRouteStrings = defineStrings('locksRoute', { title: 'Lock services under the same faults' });
