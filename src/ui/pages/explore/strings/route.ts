import { defineStrings } from '#model/language.ts';

export const searchRouteStrings = defineStrings('searchRoute', { title: 'Explore', label: 'Search for violations' });
