import { defineStrings } from '#model/language.ts';

export const storeRouteStrings = defineStrings('storeRoute', { title: 'Build a store' });
