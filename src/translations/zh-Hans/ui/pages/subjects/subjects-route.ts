import { translate } from '#model/translation.ts';
import type { subjectsRouteStrings } from '#ui/pages/subjects/strings/route.ts';

export const table = translate<typeof subjectsRouteStrings>('subjectsRoute', {
  title: '专题',
});
