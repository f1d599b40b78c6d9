import { defineStrings } from '#model/language.ts';

export const learnRouteStrings = defineStrings('learnRoute', {
  title: 'Learn',
  label: 'Learn: lessons and challenges',
});
