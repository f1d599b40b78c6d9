import { translate } from '#model/translation.ts';
import type { subjectRouteStrings } from '#ui/pages/subjects/strings/route.ts';

export const table = translate<typeof subjectRouteStrings>('subjectRoute', {
  title: '找不到页面',
});
