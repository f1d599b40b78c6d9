import { defineStrings } from '#model/language.ts';

export const rulesRouteStrings = defineStrings('rulesRoute', {
  title: 'Rule lab',
  label: 'Rule lab: every switch, and what breaks without it',
});
