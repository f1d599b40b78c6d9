import { translate } from '#model/translation.ts';
import type { homeRouteStrings } from '#ui/pages/subjects/strings/home-route.ts';

export const table = translate<typeof homeRouteStrings>('homeRoute', {
  title: '首页',
});
