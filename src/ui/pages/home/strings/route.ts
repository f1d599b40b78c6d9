import { defineStrings } from '#model/language.ts';

export const homeRouteStrings = defineStrings('homeRoute', { title: 'Protocols', label: 'All protocols' });
