import { defineStrings } from '#model/language.ts';

export const placementRouteStrings = defineStrings('placementRoute', { title: 'Key placement' });
