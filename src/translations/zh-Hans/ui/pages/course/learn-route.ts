import type { learnRouteStrings } from '#ui/pages/course/strings/route.ts';
import { translate } from '#model/translation.ts';

export const table = translate<typeof learnRouteStrings>('learnRoute', {
  title: '学习',
  label: '学习：课程与挑战',
});
