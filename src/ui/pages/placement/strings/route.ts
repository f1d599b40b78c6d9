import { defineStrings } from '#model/language.ts';

export const placementRouteStrings = defineStrings('placementRoute', {
  title: 'Placement',
  label: 'Placement: hash rings, slots and ranges',
});
